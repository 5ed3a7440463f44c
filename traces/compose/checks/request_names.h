// Tells which request of one run is which of another, although their ids and tokens differ.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "simnet/address.h"
#include "simnet/calls/call.h"

namespace compose {

struct RequestName {
  simnet::HostId caller = 0;
  std::string operation;
  std::uint64_t exact = 0;    // a hash of target and body, without times and tokens
  std::uint64_t renamed = 0;  // also without the numbers that earlier answers have had
  // The requests whose answers have had its tokens, or else its numbers. The latest comes last.
  std::vector<std::size_t> sources = {};
  // An id may also come from a page that was only read. Pages have many numbers that are no ids, so
  // this is weaker evidence.
  std::uint64_t without_numbers = 0;    // as `renamed`, and without the numbers of pages
  std::vector<std::size_t> pages = {};  // the latest few whose answers have had its numbers
  // False if `sources` may be chance: a quantity of 2, or the product 2, is not the order 2 of an
  // earlier answer.
  bool names_an_id = false;
};

class RequestNamer {
 public:
  // Ownership: `calls` outlives it, and may grow.
  explicit RequestNamer(const std::vector<calls::Call>& calls) : calls_(calls) {}

  // REQUIRES: the requests come in their order.
  RequestName name_of(std::size_t request);
  // The answer of this request is a source or a page from now on, under this number.
  void follow(std::size_t request, std::size_t number);

 private:
  using Sources = std::map<std::size_t, std::size_t>;  // the numbers, by request

  bool may_name_id(std::string_view field, const Sources& sources) const;

  const std::vector<calls::Call>& calls_;
  Sources unanswered_;
  std::map<std::string, Sources> sources_;  // by token or number
  std::map<std::string, Sources> pages_;    // by number
  // With their operation. Each has had a number that no answer had, so clients choose its values.
  std::set<std::pair<std::string, std::string>> chosen_fields_;
};

}  // namespace compose
