#include "properties/model/model.h"

namespace exhaustive {

std::vector<Line> Model::tell(const Path& path) {
  std::vector<Line> lines;
  lines.reserve(path.size());
  for (const Step& step : path) {
    const Event& event = step.event;
    lines.push_back(
        {lines.size() + 1, event.name + (event.result.empty() ? "" : " -> " + event.result)});
  }
  return lines;
}

}  // namespace exhaustive
