#include "properties/lottery/generators/check.h"

#include <rapidcheck.h>

#include <algorithm>
#include <sstream>

namespace properties {

int cases_of(const Search& search) {
  constexpr int kMaxSuccessByDefault = 100;
  return std::max(
      1, search.cases * rc::detail::configuration().testParams.maxSuccess / kMaxSuccessByDefault);
}

Searched check(const Search& search, const std::function<void()>& property) {
  using namespace rc::detail;
  TestParams params = configuration().testParams;
  params.maxSuccess = cases_of(search);
  params.seed = search.seed.value_or(params.seed);
  const TestResult result =
      checkProperty(toProperty(property), TestMetadata{search.name, search.name}, params);
  Searched searched;
  if (SuccessResult success; result.match(success)) {
    searched.passed = success.numSuccess;
    // RapidCheck counts combinations of classes, of which there are hundreds.
    for (const auto& [classes, count] : success.distribution) {
      for (const std::string& name : classes) {
        const bool is_quoted = name.starts_with('"');  // as RapidCheck prints a string
        searched.classes[is_quoted ? name.substr(1, name.size() - 2) : name] += count;
      }
    }
    return searched;
  }
  if (FailureResult failure; result.match(failure)) {
    searched.passed = failure.numSuccess;
  }
  std::ostringstream text;
  printResultMessage(result, text);
  searched.failure = text.str();
  return searched;
}

}  // namespace properties
