// A page of the website as a screen reader says it, and the forms that can be sent from it.
//
// Each block is a line. A link is its address in square brackets, and then its words. An element
// with a label is that label, and what is hidden from screen readers is left out. An alert begins
// with "Alert: ", and a status with "Status: ".
//
// Limits: it reads the HTML that page/views.js writes, not all that browsers accept.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "system/lottery/web/forms.h"

namespace lottery {

struct HeardForm {
  std::string action;
  Fields fields;  // as they are before anybody types
};

struct HeardPage {
  std::string text;
  std::vector<HeardForm> forms;
};

HeardPage read_aloud(std::string_view html);

}  // namespace lottery
