// A server and a client of cpp-httplib. The client asks about as often as the server keeps an idle
// connection open.
//
// usage: keep_alive server|client
#include <httplib.h>

int main(int, char** arguments) {
  if (std::string(arguments[1]) == "server") {
    httplib::Server server;
    server.set_keep_alive_timeout(1);
    server.Get("/", [](const httplib::Request&, httplib::Response& response) {
      response.set_content("hello", "text/plain");
    });
    return server.listen("0.0.0.0", 8080) ? 0 : 1;
  }
  httplib::Client client("server", 8080);
  client.set_keep_alive(true);
  for (int request = 1;; ++request) {
    const unsigned pause_us = 950'000 + arc4random_uniform(100'000);
    usleep(pause_us);
    const bool answered = static_cast<bool>(client.Get("/"));
    std::printf("%s request %d, after %u ms\n", answered ? "ok" : "wrong: client got no answer to",
                request, pause_us / 1000);
  }
}
