// Requests that people and programs make seldom or by mistake, each with its right answer. None of
// them changes what another one gets.
#pragma once

#include <cstdint>
#include <span>

namespace lottery {

struct WebCheck {
  enum class Who : std::uint8_t { stranger, customer, manager };

  Who who = Who::stranger;
  // Method, target, and the body, with a space between them. A form gets its token. NAME stands for
  // the user, LOGIN for their cookie, COOKIE for its name, STYLE for the path of the style sheet,
  // LONG for 300 letters and HUGE for 9000.
  const char* request = "";
  int status = 0;
  const char* words = "";    // in the headers, the message of a redirect, or the text
  const char* headers = "";  // written like a form
};

std::span<const WebCheck> web_checklist();

}  // namespace lottery
