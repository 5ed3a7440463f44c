#include "system/lottery/simulated/client/page.h"

#include "system/lottery/page/assets.h"

namespace lottery {
namespace {

struct PageOptions {
  std::vector<std::string> topics;
};
BOOST_DESCRIBE_STRUCT(PageOptions, (), (topics))

}  // namespace

PageScript::PageScript() : script_(compiled_page_model()) {}

std::int64_t PageScript::open(const std::vector<std::string>& topics) {
  return script_.call<std::int64_t>("open_page", PageOptions{topics});
}

void PageScript::close(std::int64_t page) { script_.call<std::int64_t>("close_page", page); }

PageScript& PageScript::shared() {
  static PageScript script;
  return script;
}

PageStep PageScript::step(std::int64_t page, const PageEvent& event) {
  return script_.call<PageStep>("step_page", page, event);
}

}  // namespace lottery
