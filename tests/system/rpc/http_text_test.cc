// HTTP messages are written as Beast writes them.
#include "system/rpc/http_text.h"

#include <gtest/gtest.h>

#include <boost/beast/http.hpp>
#include <sstream>

namespace {

namespace http = boost::beast::http;
using rpc::Headers;

template <class Message>
std::string written_by_beast(Message message, const Headers& headers, const std::string& body) {
  for (const auto& [name, value] : headers) {
    message.set(name, value);
  }
  message.body() = body;
  message.prepare_payload();
  std::ostringstream text;
  text << message;
  return text.str();
}

TEST(HttpText, RequestsAreThoseOfBeast) {
  const Headers headers{{"host", "app-1"}, {"content-length", "77"}, {"x-user", "caf\xC3\xA9"}};
  for (const char* method : {"GET", "POST", "PUT", "DELETE"}) {
    for (const char* body : {"", "{\"a\":1}"}) {
      rpc::HttpRequest request{method, "/v1/draws?a=b", headers, body};
      const http::request<http::string_body> message(http::string_to_verb(method), request.target,
                                                     11);
      EXPECT_EQ(rpc::text_of(request), written_by_beast(message, headers, body)) << method;
    }
  }
}

TEST(HttpText, ResponsesAreThoseOfBeast) {
  const Headers headers{{"content-type", "text/plain"}, {"etag", "\"7\""}};
  for (const int status : {200, 202, 404, 421, 503}) {
    for (const bool keep_alive : {true, false}) {
      const std::string body = "word";
      http::response<http::string_body> message(http::int_to_status(static_cast<unsigned>(status)),
                                                11);
      for (const auto& [name, value] : headers) {
        message.set(name, value);
      }
      message.keep_alive(keep_alive);
      EXPECT_EQ(rpc::text_of({status, headers, body}, keep_alive),
                written_by_beast(message, {}, body))
          << status;
    }
  }
}

// A cache would take a length of 0 for that of what it has stored (RFC 9110, 8.6).
TEST(HttpText, NotModifiedHasNoLength) {
  EXPECT_EQ(rpc::text_of({304, {}, "word"}, true), "HTTP/1.1 304 Not Modified\r\n\r\n");
}

TEST(HttpText, TheDateIsThatOfTheStandardsExample) {
  EXPECT_EQ(rpc::http_date(784'111'777), "Sun, 06 Nov 1994 08:49:37 GMT");
  EXPECT_EQ(rpc::unix_s_of_http_date("Sun, 06 Nov 1994 08:49:37 GMT"), 784'111'777);
  EXPECT_EQ(rpc::unix_s_of_http_date("Sun, 06 Nov 1994 08:49:37 CET"), std::nullopt);
  EXPECT_EQ(rpc::unix_s_of_http_date(""), std::nullopt);
}

TEST(HttpText, LeavesOutWhatWouldBeAnotherHeader) {
  const Headers headers{{"a", "1\r\nx-user: somebody"}, {"b", std::string("1\0", 2)}, {"c", "1"}};
  EXPECT_EQ(rpc::text_of({"GET", "/", headers, {}}), "GET / HTTP/1.1\r\nc: 1\r\n\r\n");
  const Headers hop{{"connection", "close"}, {"transfer-encoding", "chunked"}};
  EXPECT_EQ(rpc::text_of({200, hop, {}}, true), "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n");
}

}  // namespace
