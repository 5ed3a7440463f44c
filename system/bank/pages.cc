#include "system/bank/pages.h"

#include <algorithm>
#include <map>
#include <set>

#include "system/bank/money.h"

namespace bank {
namespace {

constexpr std::int64_t kRowsShown = 500;
constexpr std::size_t kPairsTold = 5;  // for each advice

constexpr const char* kStyle =
    ":root{color-scheme:light dark}"
    "body{font:1rem/1.5 system-ui,sans-serif;max-width:64rem;margin:2rem auto;padding:0 1rem}"
    "main.narrow{max-width:26rem;margin:auto}header{opacity:.75;text-align:center}"
    "h1{line-height:1.2}fieldset{border:1px solid #8886;border-radius:.5rem;margin:1rem 0}"
    "label{display:block;padding:.35rem 0}"
    "button{font:inherit;padding:.6rem "
    "1.4rem;border:0;border-radius:.5rem;background:#3b3fb8;color:#fff}"
    "button.other{background:#555}.scroll{overflow-x:auto}table{border-collapse:collapse;width:100%"
    "}"
    "th,td{text-align:left;padding:.3rem .8rem .3rem .3rem;border-bottom:1px solid #8884}"
    "code{font-size:.85rem;overflow-wrap:anywhere}.bad{background:#d3302422}"
    "section.bad,p.bad{padding:.6rem 1rem;margin:1rem 0;border-left:4px solid #d33024}";

std::string as_html(std::string_view text) {
  static const std::map<char, const char*> entities{
      {'&', "&amp;"}, {'<', "&lt;"}, {'>', "&gt;"}, {'"', "&quot;"}, {'\'', "&#39;"}};
  std::string html;
  for (const char c : text) {
    const auto entity = entities.find(c);
    html += entity == entities.end() ? std::string(1, c) : entity->second;
  }
  return html;
}

std::string framed(const std::string& title, const std::string& inside, bool is_narrow = true) {
  return "<!doctype html><html lang=\"en\"><head><meta charset=\"utf-8\"><meta name=\"viewport\" "
         "content=\"width=device-width, initial-scale=1\"><link rel=\"icon\" "
         "href=\"data:,\"><title>" +
         as_html(title) + "</title><style>" + kStyle +
         "</style></head><body><header>drawproof bank: no real money moves</header><main" +
         (is_narrow ? " class=\"narrow\"" : "") + "><h1>" + as_html(title) + "</h1>" + inside +
         "</main></body></html>";
}

std::string price_of(const Json& object, const char* member) {
  std::string currency = text_in(object, "currency");
  std::ranges::transform(currency, currency.begin(),
                         [](char c) { return static_cast<char>(c & ~' '); });
  return money(object.at(member).get<std::int64_t>()) + " " + currency;
}

std::string link_to(const std::string& url, const char* text) {
  return url.empty() ? "" : "<p><a href=\"" + as_html(url) + "\">" + text + "</a></p>";
}

const char* twice_word(const JournalRow& row) {
  return row.kind == "refund" ? "Refunded twice" : "Paid twice";
}

std::string summary_of(Journal& journal, const std::vector<JournalRow>& rows) {
  const auto refunds = std::ranges::count(rows, "refund", &JournalRow::kind);
  const auto twice = std::ssize(rows) - refunds;
  const auto counted = [&](const char* kind, const std::string& word) {
    const std::int64_t count = journal.count(kind);
    return std::to_string(count) + " " + word + (count == 1 ? "" : "s");
  };
  return counted("charge", "charge") + ", " + counted("refund", "refund") + ", " +
         counted("payout", "transfer") + ". " +
         (refunds == 0 ? ""
          : refunds == 1
              ? "1 refund looks like one that was made already. "
              : std::to_string(refunds) + " refunds look like ones that were made already. ") +
         (twice == 0
              ? (refunds == 0 ? "Nothing looks paid twice." : "No purchase looks paid twice.")
          : twice == 1 ? "1 looks like a purchase that was paid already."
                       : std::to_string(twice) + " look like purchases that were paid already.");
}

std::map<std::string, std::vector<JournalRow>> by_advice(const std::vector<JournalRow>& rows) {
  std::map<std::string, std::vector<JournalRow>> groups;
  for (const JournalRow& row : rows) {
    groups[row.advice].push_back(row);
  }
  return groups;
}

// What a merchant has sent stays on its line, and cannot command a terminal.
std::string on_one_line(std::string text) {
  std::ranges::replace_if(text, [](char c) { return (c >= 0 && c < ' ') || c == '\x7f'; }, ' ');
  return text;
}

}  // namespace

std::string message_page(const std::string& text) { return framed(text, ""); }

// There is no field for a number, so that nobody types that of a real card.
std::string session_page(Vault& vault, const std::string& id) {
  const Json session = vault.get(id, "checkout.session");
  const std::string back = link_to(text_in(session, "cancel_url"), "Back to the shop");
  if (session.at("status") != "open") {
    return framed(
        session.at("status") == "expired" ? "This payment has expired" : "This payment is complete",
        back);
  }
  const Json intent = vault.find(text_in(session, "payment_intent"));
  std::string html = "<p>" + as_html(text_in(vault.child_of(id, "wish"), "name")) + "</p>";
  if (intent.is_object() && intent.at("last_payment_error").is_object()) {
    html += "<p class=\"bad\" role=\"alert\">" +
            as_html(text_in(intent.at("last_payment_error"), "message")) + "</p>";
  }
  html += "<form method=\"post\"><fieldset><legend>Test card</legend>";
  for (const auto& [method, words] :
       {std::pair("visa", "one that works"),
        {"chargeDeclined", "one that is declined"},
        {"authenticationRequired", "one whose bank asks you to confirm"},
        {"createDispute", "one whose owner disputes the charge"},
        {"refundFail", "one whose refunds fail"}}) {
    html += std::string("<label><input type=\"radio\" name=\"card\" value=\"pm_card_") + method +
            (method == std::string_view("visa") ? "\" checked> " : "\"> ") + words + "</label>";
  }
  const std::string pay = "Pay " + price_of(session, "amount_total");
  return framed(pay, html + "</fieldset><button>" + pay + "</button></form>" + back);
}

std::string confirmation_page(Vault& vault, const std::string& id) {
  const bool is_setup = id.starts_with("seti_");
  const Json intent = vault.get(id, is_setup ? "setup_intent" : "payment_intent");
  if (intent.at("status") != "requires_action") {
    return framed("There is nothing to confirm",
                  "<p>The status of this payment is " + text_in(intent, "status") + ".</p>");
  }
  return framed(is_setup ? "Save this card" : "Confirm " + price_of(intent, "amount"),
                "<p>Your bank asks whether this payment is yours.</p><form method=\"post\">"
                "<button name=\"answer\" value=\"yes\">Confirm</button> "
                "<button class=\"other\" name=\"answer\" value=\"no\">Refuse</button></form>");
}

std::string overview_page(Journal& journal) {
  const std::vector<JournalRow> twice = journal.paid_twice();
  std::set<std::int64_t> marked;
  std::string html = "<p>" + summary_of(journal, twice) + "</p>";
  for (const auto& [advice, rows] : by_advice(twice)) {
    html += std::string("<section class=\"bad\"><h2>") + twice_word(rows.front()) + "</h2><p>" +
            as_html(advice) + "</p><ul>";
    for (const JournalRow& row : rows) {
      marked.insert({row.sequence, row.twin});
      html += "<li>" + as_html(row.label) + ": numbers " + std::to_string(row.twin) + " and " +
              std::to_string(row.sequence) + "</li>";
    }
    html += "</ul></section>";
  }
  html +=
      "<h2>The latest movements</h2><div class=\"scroll\" "
      "tabindex=\"0\"><table><tr><th>Number</th><th>Kind</th>"
      "<th>What</th><th>Object</th><th>Idempotency key</th></tr>";
  std::vector<JournalRow> rows = journal.latest(kRowsShown);
  std::ranges::reverse(rows);
  for (const JournalRow& row : rows) {
    if (!row.movement.empty()) {
      html += std::string(marked.contains(row.sequence) ? "<tr class=\"bad\">" : "<tr>") + "<td>" +
              std::to_string(row.sequence) + "</td><td>" +
              (row.kind == "payout" ? "transfer" : row.kind) + "</td><td>" + as_html(row.label) +
              "</td><td><code>" + row.object + "</code></td><td><code>" + as_html(row.key) +
              "</code></td></tr>";
    }
  }
  return framed("What was charged", html + "</table></div>", false);
}

std::string finding_of(Journal& journal, const JournalRow& second) {
  return on_one_line(twice_word(second) + (": " + second.label) + ": " +
                     mention_of(journal.row(second.twin)) + ", and " + mention_of(second) +
                     (second.advice == kAdviceOnInstalments ? ". " + second.advice : ""));
}

std::string report_of(Journal& journal) {
  const std::vector<JournalRow> twice = journal.paid_twice();
  std::string text = summary_of(journal, twice) + "\n";
  for (const auto& [advice, rows] : by_advice(twice)) {
    text += "\n";
    for (std::size_t i = 0; i < std::min(rows.size(), kPairsTold); ++i) {
      text += "  " + on_one_line(rows[i].label) + "\n    " +
              on_one_line(mention_of(journal.row(rows[i].twin))) + "\n    " +
              on_one_line(mention_of(rows[i])) + "\n";
    }
    text += rows.size() > kPairsTold
                ? "  and " + std::to_string(rows.size() - kPairsTold) + " more\n"
                : "";
    text += "What to do: " + advice + "\n";
  }
  return text;
}

}  // namespace bank
