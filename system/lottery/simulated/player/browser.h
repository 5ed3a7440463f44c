// A browser: its cookies, and the page that it shows. A copy of it is a second
// browser with the same cookies.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "system/env/env.h"
#include "system/lottery/simulated/player/screen_reader.h"
#include "system/rpc/http.h"

namespace lottery {

// The request that sends the form.
rpc::HttpRequest request_of(const HeardForm& form);

class Browser {
 public:
  // Each request goes to any of `edges`. Ownership: `env` outlives the browser.
  Browser(env::Env& env, std::string user, std::vector<env::Endpoint> edges)
      : env_(&env), user_(std::move(user)), edges_(std::move(edges)) {}

  // One request and its answer.
  env::awaitable<void> exchange(rpc::HttpRequest request);
  // The same, following redirects within the website.
  env::awaitable<void> browse(rpc::HttpRequest request);
  env::awaitable<void> open(std::string_view target);
  // Sends a form as the page's script does: page_model.js decides whether to send it again.
  env::awaitable<void> submit_by_script(rpc::HttpRequest request);
  // Opens the page and sends its form, if it has one with this action. Follows no redirect.
  env::awaitable<void> submit_at(const char* target, const char* action, Fields typed);

  // The last form of the page with this action, filled in.
  std::optional<HeardForm> form(std::string_view action, Fields typed = {}) const;

  const rpc::HttpResponse& response() const { return response_; }
  int status() const { return response_.status; }  // 0: there was no answer
  const std::string& path() const { return path_; }
  const std::string& address() const { return address_; }  // with its query
  const HeardPage& page() const { return page_; }
  bool hears(std::string_view words) const { return page_.text.find(words) != std::string::npos; }
  // The targets of the page's links that begin so.
  std::vector<std::string> links(std::string_view begin) const;
  // What the page to which the response leads will say first, or the alert of this page.
  std::string message() const;
  // The cookie of its sign-in; empty: it has none.
  std::string login() const;

 private:
  env::Env* env_;
  std::string user_;
  std::vector<env::Endpoint> edges_;
  // Simulated connections tell no address, so it says what a proxy would.
  std::string own_ip_ = "192.0.2." + std::to_string(env_->random("player") % 250);
  Fields cookies_;
  std::string path_;
  std::string address_;
  rpc::HttpResponse response_;
  HeardPage page_;
};

}  // namespace lottery
