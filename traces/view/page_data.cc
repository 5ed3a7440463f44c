// Writes the data of the page, which data.js reads. Most of it are columns of numbers. Texts are
// stored in one list and referred to by index, because most of them occur many times.
#include <map>
#include <utility>

#include "faults/fault.h"
#include "faults/input.h"
#include "traces/story/gist.h"
#include "system/text/json_text.h"
#include "system/text/text.h"
#include "traces/view/page.h"
#include "traces/view/timeline_data.h"

namespace view {
namespace {

constexpr std::size_t kInShort = 12;  // steps in the list "In short"

using faults::Json;
using traces::shortened;
using story::Story;
using traces::json_list;

constexpr std::size_t kFields_bytes = 1200;  // the members of an event are cut after this size
constexpr std::size_t kDetail_bytes = 400;   // and the texts of a message after this one

constexpr std::size_t kNames = 12;  // how many hosts of a fault are named

// Shortens long lists to their first names and "+n" for n more, because a fault may strike a
// thousand hosts.
std::string with_short_lists(const std::string& detail) {
  Json json = Json::parse(detail, nullptr, false);
  if (!json.is_object()) {
    return traces::shortened(detail, kDetail_bytes);
  }
  for (auto& [name, value] : json.items()) {
    if (value.is_array() && value.size() > kNames + 1) {
      const std::string more = "+" + std::to_string(value.size() - kNames);
      value.erase(value.begin() + kNames, value.end());
      value.push_back(more);
    }
  }
  return traces::dumped(json);
}

class Texts {
 public:
  std::size_t operator()(const std::string& text) {
    const auto [known, fresh] = places_.emplace(text, places_.size());
    if (fresh) {
      list_.push_back(text);
    }
    return known->second;
  }
  Json take() { return std::move(list_); }

 private:
  std::map<std::string, std::size_t> places_;
  Json list_ = Json::array();
};

Json run_of(const Story& story) {
  const story::Recipe& recipe = story.recipe;
  return {{"scenario", recipe.scenario},
          {"about", recipe.about},
          {"seed", std::to_string(recipe.seed)},  // JavaScript's numbers cannot hold 64 bits
          {"branch_of", recipe.is_branch ? "branch of " : ""},
          {"version", recipe.version},
          {"commit", recipe.commit},
          {"trace_commit", recipe.trace_commit},
          {"digest", recipe.digest},
          {"outcome", recipe.outcome},
          {"recorded_failure", recipe.recorded_failure},
          {"gap", recipe.gap},
          {"note", recipe.note},
          {"reproduce", recipe.reproduce},
          {"faults", recipe.faults},
          {"end_us", story.end_us}};
}

// Each time is written as the difference to the one before, which is shorter.
Json events_of(const Story& story, Texts& texts) {
  Json at = Json::array(), host = Json::array(), name = Json::array(), fields = Json::array();
  Json words = Json::array();
  story::Time_us before = 0;
  for (const story::Event& event : story.events) {
    at.push_back(event.at_us - std::exchange(before, event.at_us));
    host.push_back(event.host);
    name.push_back(texts(event.name));
    fields.push_back(texts(traces::shortened(event.fields, kFields_bytes)));
    words.push_back(texts(traces::shortened(words_of(story, event), kFields_bytes)));
  }
  return {{"at", std::move(at)},
          {"host", std::move(host)},
          {"name", std::move(name)},
          {"fields", std::move(fields)},
          {"words", std::move(words)}};
}

Json messages_of(const Story& story, Texts& texts) {
  Json columns = Json::object();
  for (const char* name :
       {"sent", "took", "from", "to", "fate", "resent", "kind", "label", "detail", "answers"}) {
    columns[name] = Json::array();
  }
  story::Time_us before = 0;
  for (const story::Message& message : story.messages) {
    const bool arrived = message.arrived_us != story::kNever;
    columns["sent"].push_back(message.sent_us - std::exchange(before, message.sent_us));
    columns["took"].push_back(arrived ? message.arrived_us - message.sent_us : -1);
    columns["from"].push_back(message.from);
    columns["to"].push_back(message.to);
    columns["fate"].push_back(static_cast<int>(message.fate));
    columns["resent"].push_back(message.resent);
    columns["kind"].push_back(texts(message.kind));
    columns["label"].push_back(texts(traces::shortened(message.label, kDetail_bytes)));
    columns["detail"].push_back(texts(traces::shortened(message.detail, kDetail_bytes)));
    columns["answers"].push_back(message.answers == story::kNobody
                                     ? std::int64_t{-1}
                                     : static_cast<std::int64_t>(message.answers));
  }
  return columns;
}

Json row_of(const Story& story, const story::Span& span, Texts& texts) {
  return {span.from_us, span.until_us, span.family, span.kind, span.hosts,
          texts(with_short_lists(span.detail)), setting_of(story, span.detail)};
}

Json causes_of(const Story& story, Texts& texts) {
  const auto row = [&](const story::Cause& it) {
    return Json::array({row_of(story, it.fault, texts), it.without});
  };
  return story.causes ? json_list(*story.causes, row) : Json();
}

Json families_of_faults() {
  Json families = Json::object();
  for (const faults::Kind kind : faults::all_kinds()) {
    families[std::string(faults::to_string(kind))] =
        faults::to_string(faults::shape_of(kind).family);
  }
  return families;
}

Json tables_of(const Story& story, Texts& texts) {
  const auto row = [&](const story::Table::Row& it) -> Json {
    return {it.at_us, texts(it.key), json_list(it.cells, std::ref(texts)), it.wrong, it.settled,
            it.bar};
  };
  const auto& tables = story.narration.tables;
  return json_list(tables ? tables(story) : std::vector<story::Table>(), [&](const auto& it) {
    return Json{{"title", it.title},
                {"columns", it.columns},
                {"most", it.most},
                {"rows", json_list(it.rows, row)}};
  });
}

Json steps_of(const std::vector<story::Step>& steps) {
  return json_list(steps, [](const story::Step& step) -> Json {
    return {static_cast<int>(step.of), step.index};
  });
}

Json violations_of(const Story& story) {
  return json_list(story.violations, [&](const story::Violation& violation) -> Json {
    return {{"at", violation.at_us},
            {"property", violation.property},
            {"headline", headline_of(story, violation.property)},
            {"about_log", story.narration.about_log.contains(violation.property)},
            {"statement", violation.statement},
            {"what", violation.what},
            {"times", violation.times},
            {"last", violation.last_us},
            {"at_end", violation.at_end},
            {"named", violation.named},
            {"hosts", violation.hosts},
            {"steps", steps_of(shown_steps(story, violation))},
            {"short", steps_of(story::gist_of(story, violation, kInShort))}};
  });
}

}  // namespace

std::string page_data(const Story& story) {
  const auto host = [](const story::Host& it) {
    return Json::array({it.name, it.role, it.region});
  };
  const auto curve = [](const story::Curve& it) { return Json::array({it.name, it.values}); };
  const auto future = [](const story::Future& it) -> Json {
    return {it.at_us, it.failed, it.tried};
  };
  Texts texts;
  Json data = {{"version", 1},
               {"run", run_of(story)},
               {"hosts", json_list(story.hosts, host)},
               {"fault_families", families_of_faults()}};
  data["events"] = events_of(story, texts);
  data["messages"] = messages_of(story, texts);
  data["spans"] = json_list(story.spans, [&](const auto& it) { return row_of(story, it, texts); });
  data["causes"] = causes_of(story, texts);
  data["tables"] = tables_of(story, texts);
  data["sources"] = story.narration.sources;
  data["states"] = story.narration.states;
  data["regions"] = story.narration.regions;
  data["violations"] = violations_of(story);
  data["timeline"] = timeline_data(story);
  data["curves"] = {{"slice_s", story.slice_s}, {"list", json_list(story.curves, curve)}};
  data["futures"] = json_list(story.futures, future);
  data["texts"] = texts.take();
  return traces::dumped(data);
}

}  // namespace view
