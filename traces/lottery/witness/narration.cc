#include "traces/lottery/witness/narration.h"

#include "properties/catalogue.h"

namespace witness {

story::Narration narration() {
  story::Narration told = story::released::narration(words_script());
  told.headline = [](std::string_view id) {
    const properties::PropertyRow* const row = properties::find_property(id);
    return std::string(row == nullptr ? "" : row->headline);
  };
  return told;
}

}  // namespace witness
