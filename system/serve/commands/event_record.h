// The events of a lottery that runs for real, as a file with one line of JSON for each: `at_us`
// (Unix time), `host`, `event`, and `data`, its members; or `packed`, its bytes in hexadecimal
// digits, which `drawproof audit` reads again.
#pragma once

#include <fstream>
#include <functional>
#include <mutex>
#include <string>

#include "system/env/event.h"

namespace cli {

class EventRecord {
 public:
  // Appends to the file; empty: records nothing. `option`: for the error.
  // Errors: input::InputError when the file cannot be written.
  EventRecord(const std::string& option, const std::string& path, bool packed);

  void add(std::string_view host, const env::EventRef& event);
  // Goes on in the file that has the path now. Errors: input::InputError; then the old one stays.
  void open();

 private:
  const std::string option_;
  const std::string path_;
  const bool packed_;
  std::mutex mutex_;  // guards file_
  std::ofstream file_;
};

}  // namespace cli
