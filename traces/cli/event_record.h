// The events of a lottery that runs for real, as a file with one line of JSON for each: `at_us`
// (Unix time), `host`, `event`, and `data`, its members; or `packed`, its bytes in hexadecimal
// digits, which `drawproof audit` reads again.
#pragma once

#include <fstream>
#include <functional>
#include <mutex>
#include <string>
#include <vector>

#include "properties/universe/audit.h"
#include "system/env/event.h"

namespace cli {

class EventRecord {
 public:
  // Appends to the file; empty: records nothing. `option`: for the error.
  // Errors: faults::InputError when the file cannot be written.
  EventRecord(const std::string& option, const std::string& path, bool packed);

  void add(std::string_view host, const env::EventRef& event);
  // Goes on in the file that has the path now. Errors: faults::InputError; then the old one stays.
  void open();

 private:
  const std::string option_;
  const std::string path_;
  const bool packed_;
  std::mutex mutex_;  // guards file_
  std::ofstream file_;
};

// Errors: faults::InputError, which names file and line.
std::vector<properties::HeardEvent> read_event_record(const std::string& path);

}  // namespace cli
