#include "properties/rows/suggest/names.h"

#include <algorithm>
#include <cctype>

namespace suggest {
namespace {

// A word that ends with * stands for all that begin so.
std::string_view vocabulary_of(Meaning meaning) {
  switch (meaning) {
    case Meaning::record:
      return "log logs audit* event events histor* attempt* session* outbox* inbox* job jobs task* "
             "queue* notif* mail* email* message* webhook* idempoten* lock locks token* cache* "
             "metric* stat stats activit* heartbeat* request* error* failure* analytics rate "
             "processed visit* transition* timeline feed* changelog*";
    case Meaning::temporary:
      return "cart* basket* hold holds reservation* lease*";
    case Meaning::order:
      return "order* booking* purchase* sale* ticket* subscription* transfer* withdrawal* payout* "
             "pledge* donation* enrol* claim* rental*";
    case Meaning::visitor:
      return "user users customer customers cart carts basket baskets address addresses";
    case Meaning::stock:
      return "stock* quantit* qty inventor* seats tickets units copies slots spots places rooms "
             "avail* remain* left free sold reserved booked held allocated taken used uses "
             "redeemed "
             "redemptions claimed hand guests";
    case Meaning::money:
      return "balance* amount* total* price* cents credit* points funds money cost* delta spent "
             "refunded raised budget coins";
    case Meaning::limit:
      return "cap capacity limit max* quota stock* seats tickets hand total* quantit* qty size "
             "slots spots places budget";
    case Meaning::bookkeeping:
      return "attempt* tries retr* version* revision lock* seq* next last counter view* hit hits "
             "visit* login* error* fail* updated modified seen priority ttl per";
    case Meaning::state:
      return "state status stage phase result outcome";
    case Meaning::undoing:
      return "cancel* refunded delete* void* revoked released failed expired returned reversed";
    case Meaning::refusal:
      return "failed declined rejected refused denied error";
    case Meaning::beginning:
      return "start* begin* from arrival checkin in";
    case Meaning::ending:
      return "end ends ending to until departure checkout out";
    case Meaning::expiry:
      return "expires expiry expiration until deadline";
    case Meaning::serial_number:
      return "number no num nr serial seq sequence position code";
    case Meaning::place:
      return "seat slot";
    case Meaning::reference:
      return "ref reference key uuid code number";
    case Meaning::owner:
      return "account wallet user customer product sku item";
    case Meaning::provisional:
      return "pending held hold reserved cart open new created processing unpaid draft waiting "
             "awaiting started initiated queued accepted";
  }
  return {};
}

bool is_in_vocabulary(const std::string& word, std::string_view vocabulary) {
  while (!vocabulary.empty()) {
    const std::string_view known = vocabulary.substr(0, vocabulary.find(' '));
    if (known.ends_with('*') ? word.starts_with(known.substr(0, known.size() - 1))
                             : word == known) {
      return true;
    }
    vocabulary.remove_prefix(std::min(known.size() + 1, vocabulary.size()));
  }
  return false;
}

}  // namespace

std::vector<std::string> words_of(std::string_view name) {
  std::vector<std::string> words;
  unsigned char before = ' ';
  for (const unsigned char c : name) {
    if (std::isalnum(c) != 0) {
      if (std::isalnum(before) == 0 || (std::isupper(c) != 0 && std::islower(before) != 0)) {
        words.emplace_back();
      }
      words.back() += static_cast<char>(std::tolower(c));
    }
    before = c;
  }
  return words;
}

bool means(std::string_view name, Meaning meaning) {
  return std::ranges::any_of(words_of(name), [meaning](const std::string& word) {
    return is_in_vocabulary(word, vocabulary_of(meaning));
  });
}

// A table may have the name of its application in front, as in shop_order.
bool names_table(std::string_view column, std::string_view table) {
  std::vector<std::string> words = words_of(column);
  if (words.size() > 1 && (words.back() == "id" || means(words.back(), Meaning::reference))) {
    words.pop_back();
  }
  const std::vector<std::string> of_table = words_of(table);
  if (words.empty() || of_table.empty()) {
    return false;
  }
  const std::string& noun = words.back();
  const std::string& plural = of_table.back();
  return plural == noun || plural == noun + "s" || plural == noun + "es" ||
         plural == noun.substr(0, noun.size() - 1) + "ies";
}

}  // namespace suggest
