#include "traces/commands/prove/proof.h"

#include <algorithm>
#include <array>

#include "system/text/text.h"
#include "traces/fuzz/reports.h"
#include "traces/terminal/paper.h"

namespace commands {
namespace {

struct ScopePart {
  const char* label;
  const char* member;
  std::vector<std::string> runs::Scope::* lines;
};
constexpr std::array kScopeParts{ScopePart{"Checked", "checked", &runs::Scope::checked},
                                 ScopePart{"Real code", "real", &runs::Scope::real},
                                 ScopePart{"Modelled", "modelled", &runs::Scope::modelled},
                                 ScopePart{"Assumed", "assumed", &runs::Scope::assumed},
                                 ScopePart{"Left out", "left_out", &runs::Scope::left_out}};

bool is_incomplete(int code) {
  return code == terminal::kInconclusive || code == terminal::kInterrupted ||
         code == terminal::kInternalError;
}

const char* verdict_word(int code) {
  return code == terminal::kHolds         ? "holds"
         : is_incomplete(code)            ? "incomplete"
         : code == terminal::kUnsupported ? "not supported"
                                          : "does not hold";
}

const char* verdict_word(const search::Proof& proof) {
  return proof.is_skipped ? "skipped" : verdict_word(proof.code);
}

std::string with_commas(std::uint64_t number) {
  std::string digits = std::to_string(number);
  for (std::size_t end = digits.size(); end > 3; end -= 3) {
    digits.insert(end - 3, ",");
  }
  return digits;
}

std::string labelled(const char* label, const std::string& text) {
  constexpr std::size_t kIndent = 15;
  return fmt::format(
      "{:{}}{}\n", label, kIndent,
      terminal::wrapped(terminal::harmless(text), terminal::paper_width(), kIndent, kIndent));
}

std::string scope_text(const runs::Scope& scope) {
  std::string text;
  for (const ScopePart& part : kScopeParts) {
    const char* label = part.label;
    const std::vector<std::string>& lines = scope.*part.lines;
    if (part.lines == &runs::Scope::left_out) {
      text += lines.empty() ? "" : labelled(label, fmt::format("{}", fmt::join(lines, ", ")));
      continue;
    }
    for (const std::string& line : lines) {
      text += labelled(std::exchange(label, ""), line);
    }
  }
  return text;
}

std::string counts_of(const search::Proof& proof) {
  std::string text;
  for (const auto& [name, count] : proof.counts) {
    text += fmt::format("{}{} {}", text.empty() ? "" : ", ", name, with_commas(count));
  }
  return text;
}

std::string joint_scope_text(const Proofs& proofs, const std::string& title) {
  std::vector<search::Proof> own = proofs.all;
  std::erase_if(own, [&](const search::Proof& proof) { return proof.title != title; });
  runs::Scope joint;
  for (const search::Proof& proof : own) {
    for (const ScopePart& part : kScopeParts) {
      for (const std::string& line : proof.scope.*part.lines) {
        if (std::ranges::count(joint.*part.lines, line) == 0) {
          (joint.*part.lines).push_back(line);
        }
      }
    }
  }
  std::vector<std::string> in_some;
  for (const std::string& name : std::exchange(joint.left_out, {})) {
    const bool is_in_none = std::ranges::all_of(own, [&](const search::Proof& proof) {
      return std::ranges::count(proof.scope.left_out, name) != 0;
    });
    (is_in_none ? joint.left_out : in_some).push_back(name);
  }
  return scope_text(joint) +
         (in_some.empty() ? ""
                          : labelled("Only in some", fmt::format("of these searches: {}",
                                                                 fmt::join(in_some, ", "))));
}

}  // namespace

traces::Conclusion Proofs::conclusion() const {
  // The search of faults says nothing about interleavings, so it does not make up for them.
  const auto skipped = std::ranges::find_if(all, &search::Proof::is_skipped);
  const auto is_searched = [&](const search::Proof& it) {
    return it.title == skipped->title && !it.is_skipped;
  };
  const bool is_all_skipped =
      skipped != all.end() && shard.empty() && std::ranges::none_of(all, is_searched);
  int code = is_all_skipped ? terminal::kInconclusive : terminal::kHolds;
  for (const search::Proof& proof : all) {
    code = code == terminal::kHolds ? proof.code : terminal::worse(code, proof.code);
  }
  return traces::decide(code, blind_spots(), accepted);
}

traces::BlindSpots Proofs::blind_spots() const {
  traces::BlindSpots spots;
  for (const search::Proof& proof : all) {
    traces::add(spots, proof.blind_spots);
  }
  return spots;
}

std::string line_of(const search::Proof& proof, bool is_first) {
  const std::string memory =
      proof.memory_bytes == 0 ? ""
                              : fmt::format(", {} MB", with_commas(proof.memory_bytes / 1'000'000));
  return (is_first ? "\nSearch: " + proof.title + "\n" : "") +
         labelled(verdict_word(proof), proof.bounds) +
         (proof.counts.empty() ? ""
                               : labelled("", fmt::format("{}; {:.1f} s{}", counts_of(proof),
                                                          proof.wall_s, memory))) +
         (proof.message.empty() ? "" : labelled("", proof.message));
}

std::string conclusion_of(const Proofs& proofs) {
  std::string text;
  std::string title;
  for (const search::Proof& proof : proofs.all) {
    if (std::exchange(title, proof.title) != proof.title) {
      const std::string scope = joint_scope_text(proofs, title);
      text += scope.empty() ? "" : "\nScope: " + title + "\n" + scope;
    }
  }
  for (const search::Proof& proof : proofs.all) {
    text += proof.explanation.empty() ? "" : "\n" + proof.explanation;
  }
  if (proofs.all.empty()) {
    return "Shard " + proofs.shard +
           " has nothing to search: a search of orders is not divided, and there are fewer than "
           "shards\n";
  }
  return text + "\n" +
         rows_of(proofs.conclusion(),
                 proofs.shard.empty()
                     ? "PROVED within the bounds and the scope above"
                     : "PASS in shard " + proofs.shard + "; a proof needs all shards");
}

faults::Json to_json(const Proofs& proofs) {
  const auto search = [&](const search::Proof& proof) {
    faults::Json json{{"search", proof.title},
                      {"bounds", proof.bounds_json},
                      {"verdict", verdict_word(proof)},
                      {"counts", faults::Json::object()},
                      {"wall_s", proof.wall_s}};
    for (const auto& [name, count] : proof.counts) {
      json["counts"][name] = count;
    }
    if (proof.memory_bytes != 0) {
      json["memory_bytes"] = proof.memory_bytes;
    }
    if (!proof.final_states.empty()) {
      json["final_states"] = proof.final_states;
    }
    for (const auto& [name, text] : {std::pair("property", &proof.property),
                                     {"message", &proof.message},
                                     {"explanation", &proof.explanation},
                                     {"file", &proof.file}}) {
      if (!text->empty()) {
        json[name] = *text;
      }
    }
    for (const ScopePart& part : kScopeParts) {
      json[part.member] = proof.scope.*part.lines;
    }
    return json;
  };
  return {{"version", 1},
          {"verdict", verdict_word(proofs.exit_code())},
          {"shard", proofs.shard.empty() ? "0/1" : proofs.shard},
          {"blind_spots", json_of(proofs.blind_spots())},
          {"conclusion", json_of(proofs.conclusion())},
          {"searches", traces::json_list(proofs.all, search)}};
}

std::string junit_of(const Proofs& proofs, const std::string& program) {
  using fuzz::xml_text;
  std::string cases;
  std::size_t failures = 0;
  std::size_t errors = 0;
  for (const search::Proof& proof : proofs.all) {
    cases += fmt::format("    <testcase classname=\"{}\" name=\"{}\" time=\"{:.3f}\">\n",
                         xml_text(program + ".prove." + proof.title), xml_text(proof.bounds),
                         proof.wall_s);
    if (proof.code != terminal::kHolds) {
      const bool is_error = is_incomplete(proof.code) || proof.code == terminal::kUnsupported;
      ++(is_error ? errors : failures);
      cases += fmt::format(
          "      <{0} type=\"{1}\" message=\"{2}\">{3}</{0}>\n", is_error ? "error" : "failure",
          xml_text(proof.property.empty() ? verdict_word(proof.code) : proof.property),
          xml_text(proof.message), xml_text(proof.explanation));
    }
    if (proof.is_skipped) {
      cases += fmt::format("      <skipped message=\"{}\"/>\n", xml_text(proof.message));
    }
    cases +=
        fmt::format("      <system-out>{}</system-out>\n    </testcase>\n",
                    xml_text(counts_of(proof) + "\n" + scope_text(proof.scope) +
                             fmt::format("{}", fmt::join(sentences_of(proof.blind_spots), "\n"))));
  }
  // A gap belongs to no single search.
  const std::string verdict =
      errors == 0 ? fuzz::junit_case_of(proofs.conclusion(), program + ".prove") : "";
  const std::size_t more = verdict.empty() ? 0 : 1;
  return fmt::format(
      "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites {0}>\n  <testsuite {0}>\n{1}"
      "  </testsuite>\n</testsuites>\n",
      fmt::format(R"(name="{}" tests="{}" failures="{}" errors="{}")",
                  xml_text(program + " prove" + (proofs.shard.empty() ? "" : " " + proofs.shard)),
                  proofs.all.size() + more, failures, errors + more),
      cases + verdict);
}

}  // namespace commands
