#include "system/rpc/http.h"

#include <algorithm>
#include <boost/asio/as_tuple.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http.hpp>
#include <charconv>
#include <utility>

#include "system/env/async.h"
#include "system/probe/probe.h"
#include "system/rpc/connect.h"
#include "system/rpc/http_text.h"
#include "system/rpc/websocket.h"

namespace rpc {
namespace {

namespace asio = env::asio;
namespace http = boost::beast::http;
constexpr env::Duration kHttpIdleTimeout = std::chrono::seconds(60);
constexpr env::Duration kReuseWithin = std::chrono::seconds(45);
// How long the sender still waits for the answer.
constexpr std::string_view kTimeLeftHeader = "x-time-left-ms";
constexpr std::int64_t kLongestTimeout_ms = 86'400'000;

std::string lower(std::string_view text) {
  std::string result(text);
  std::transform(result.begin(), result.end(), result.begin(),
                 [](char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c + 32) : c; });
  return result;
}

template <class Message>
Headers get_headers(const Message& message) {
  Headers headers;
  for (const auto& field : message) {
    const auto [known, is_new] = headers.try_emplace(lower(field.name_string()), field.value());
    if (!is_new && known->first == "set-cookie") {
      known->second = field.value();
    } else if (!is_new) {  // RFC 9110, 5.3
      known->second.append(known->first == "cookie" ? "; " : ", ").append(field.value());
    }
  }
  return headers;
}

HttpRequest from_beast(http::request<http::string_body> message) {
  HttpRequest request;
  request.method = std::string(message.method_string());
  request.target = std::string(message.target());
  request.headers = get_headers(message);
  request.body = std::move(message.body());
  if (request.target.starts_with("http://") || request.target.starts_with("https://")) {
    const std::size_t host = request.target.find("//") + 2;  // RFC 9112, 3.2.2
    const std::size_t path =
        std::min(request.target.find_first_of("/?", host), request.target.size());
    request.headers.insert_or_assign("host", request.target.substr(host, path - host));
    request.target.replace(0, path, request.target[path] == '/' ? "" : "/");
  }
  return request;
}

// What becomes of a request whose sender has closed the connection before it is read.
enum class Abandoned : std::uint8_t { dropped, carried_out };

struct HttpServer {
  env::Env& env;
  HttpHandler handler;
  Upgrade upgrade;
  Abandoned abandoned;
  ServerPtr connections;  // held by each connection
};

env::Instant deadline_of(const HttpRequest& request, env::Instant now) {
  const std::string text = request.header(kTimeLeftHeader);
  std::int64_t left_ms = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), left_ms);
  const bool given = error == std::errc() && end == text.data() + text.size() && left_ms >= 0 &&
                     left_ms <= kLongestTimeout_ms;
  return given ? now + std::chrono::milliseconds(left_ms) : env::Instant::max();
}

env::awaitable<bool> write_response(env::Stream& stream, HttpResponse response, bool keep_alive,
                                    Asker asker = {}) {
  const std::string text = text_of(response, keep_alive, asker);
  const auto [error, written] =
      co_await asio::async_write(stream, asio::buffer(text), env::use_tuple);
  co_return !error && keep_alive;
}

using RequestParser = http::request_parser<http::string_body>;

env::awaitable<env::error_code> read_request(Server& server, env::Stream& stream,
                                             boost::beast::flat_buffer& buffer,
                                             RequestParser& parser, bool is_stranger) {
  std::optional<Server::Idle> idle(std::in_place, server, stream, is_stranger);
  if (is_stranger) {  // he may wait before he sends his body (RFC 9110, 10.1.1)
    const auto [failed, head] =
        co_await http::async_read_header(stream, buffer, parser, env::use_tuple);
    if (failed || parser.is_done()) {
      co_return failed;
    }
    idle.reset();
    if (parser.get().version() == 11 &&
        lower(parser.get()[http::field::expect]) == "100-continue") {
      HttpResponse go_on{100, {}, {}};
      co_await write_response(stream, std::move(go_on), true);
    }
  }
  const auto [error, read] = co_await http::async_read(stream, buffer, parser, env::use_tuple);
  co_return error;
}

HttpResponse refusal_of(const env::error_code& error) {
  if (error == http::error::header_limit) {
    return json_response(
        431, R"({"error":"too_long","detail":"The headers have more than 60000 bytes."})");
  }
  return error == http::error::body_limit
             ? json_response(413,
                             R"({"error":"too_long","detail":"The body has more than 1 MiB."})")
             : json_response(400, R"({"error":"bad_request","detail":"malformed HTTP"})");
}

env::awaitable<void> serve_requests(std::shared_ptr<HttpServer> server, env::Stream stream) {
  boost::beast::flat_buffer buffer;
  const std::string peer = stream.peer_address();
  const std::string caller = stream.peer_name();
  const bool is_stranger = !peer.empty() && caller.empty();  // no service of this system
  Server& connections = *server->connections;
  bool open = true;
  while (open) {
    RequestParser parser;
    parser.header_limit(kHeadLimit_bytes);
    parser.body_limit(kBodyLimit_bytes);
    stream.expires_at(server->env.now() + patience(connections, kHttpIdleTimeout));
    env::error_code error = co_await read_request(connections, stream, buffer, parser, is_stranger);
    const std::size_t hosts = error ? 0 : parser.get().count(http::field::host);
    if (!error && is_stranger && (hosts > 1 || (hosts == 0 && parser.get().version() == 11))) {
      error = http::error::bad_field;  // RFC 9112, 3.2
    }
    if (error) {
      const bool malformed =
          error != http::error::end_of_stream &&
          error.category() == http::make_error_code(http::error::end_of_stream).category();
      if (malformed) {
        probe::hit<"rpc.malformed_http">();
        HttpResponse refusal = refusal_of(error);
        co_await write_response(stream, std::move(refusal), false);
        if (is_stranger) {  // what he still sends would reset the connection, and the answer with
                            // it
          co_await linger(server->env, stream);
          co_return;
        }
      }
      break;
    }
    stream.expires_at(std::nullopt);
    if (server->abandoned == Abandoned::dropped && stream.peer_closed()) {
      probe::hit<"rpc.request_of_nobody">();
      break;
    }
    const bool wants_more = parser.get().keep_alive();
    const Asker asker{parser.get().method() == http::verb::head, parser.get().version() == 10};
    HttpRequest request = from_beast(parser.release());
    const bool upgrades =
        request.target == server->upgrade.target && wants_websocket(request) && buffer.size() == 0;
    std::optional<HttpResponse> refusal;
    if (upgrades && server->upgrade.refuse) {
      HttpRequest asked = request;
      refusal = co_await server->upgrade.refuse(std::move(asked));
    }
    if (upgrades && !refusal) {
      co_await server->upgrade.serve(std::move(stream), std::move(request));
      co_return;
    }
    request.deadline = deadline_of(request, server->env.now());
    request.peer = peer;
    request.caller = caller;
    if (asker.wants_no_body) {
      request.method = "GET";
    }
    const Server::Busy busy(connections);
    HttpResponse response;
    if (refusal) {
      response = std::move(*refusal);
    } else {
      response = co_await server->handler(std::move(request));
    }
    stream.expires_at(server->env.now() + kHttpIdleTimeout);
    const bool keep_alive = wants_more && connections.open();
    if (is_stranger) {
      response.headers.insert_or_assign(
          "date", http_date(env::to_unix_us(server->env.wall_now()) / 1'000'000));
    }
    open = co_await write_response(stream, std::move(response), keep_alive, asker);
  }
  if (!connections.open()) {
    co_await linger(server->env, stream);
  }
}

std::string value_in(const Headers& headers, std::string_view name) {
  const auto found = headers.find(name);
  return found != headers.end() ? found->second : std::string();
}

ServerPtr start_http_server(env::Env& env, std::uint16_t port, HttpHandler handler, Upgrade upgrade,
                            Abandoned abandoned) {
  auto connections = std::make_shared<Server>(env);
  const auto server = std::make_shared<HttpServer>(env, std::move(handler), std::move(upgrade),
                                                   abandoned, connections);
  Server::listen(connections, port, [server](env::Stream stream) {
    return serve_requests(server, std::move(stream));
  });
  return connections;
}

}  // namespace

std::string HttpRequest::header(std::string_view name) const { return value_in(headers, name); }

std::string HttpResponse::header(std::string_view name) const { return value_in(headers, name); }

HttpResponse json_response(int status, std::string body) {
  return {status, {{"content-type", "application/json"}}, std::move(body)};
}

struct HttpClient::Connection {
  env::Stream stream;
  boost::beast::flat_buffer buffer;
  env::Instant last_used{};
};

HttpClient::HttpClient(env::Env& env, env::Endpoint server)
    : env_(env), server_(std::move(server)) {}
HttpClient::~HttpClient() = default;

env::awaitable<env::Result<HttpResponse>> HttpClient::request(HttpRequest request,
                                                              env::Duration timeout,
                                                              std::source_location where) {
  const env::Waiting waiting(env_, "an answer from", server_.host, where);
  const env::Instant deadline = env_.now() + timeout;
  sent_ = false;
  if (connection_ &&
      (connection_->stream.peer_closed() || env_.now() - connection_->last_used > kReuseWithin)) {
    probe::hit<"rpc.idle_connection_left">();
    connection_.reset();  // the server is about to close it
  }
  if (!connection_) {
    env::Result<env::Stream> stream = co_await env_.connect(server_, time_to_connect(timeout));
    if (!stream) {
      co_return stream.error();
    }
    connection_ = std::make_unique<Connection>();
    connection_->last_used = env_.now();
    connection_->stream = std::move(*stream);
  }
  connection_->stream.expires_at(deadline);
  request.headers.insert_or_assign("host", server_.host);
  request.headers.insert_or_assign(std::string(kTimeLeftHeader),
                                   std::to_string(env::ms_left(env_.now(), deadline)));
  const std::string text = text_of(request);
  sent_ = true;
  const auto [write_error, written] =
      co_await asio::async_write(connection_->stream, asio::buffer(text), env::use_tuple);
  if (write_error) {
    probe::hit<"rpc.request_could_not_be_sent">();
    connection_.reset();
    co_return write_error;
  }
  http::response_parser<http::string_body> parser;
  parser.body_limit(kBodyLimit_bytes);
  const auto [read_error, read] =
      co_await http::async_read(connection_->stream, connection_->buffer, parser, env::use_tuple);
  if (read_error) {
    probe::hit<"rpc.request_unanswered">();
    connection_.reset();
    co_return read_error;
  }
  connection_->stream.expires_at(std::nullopt);
  connection_->last_used = env_.now();
  HttpResponse response;
  response.status = static_cast<int>(parser.get().result_int());
  response.headers = get_headers(parser.get());
  const bool keep_alive = parser.get().keep_alive();
  response.body = std::move(parser.get().body());
  if (!keep_alive) {
    connection_.reset();
  }
  co_return response;
}

ServerPtr serve_http(env::Env& env, std::uint16_t port, HttpHandler handler, Upgrade upgrade) {
  return start_http_server(env, port, std::move(handler), std::move(upgrade), Abandoned::dropped);
}

ServerPtr serve_http_as_third_party(env::Env& env, std::uint16_t port, HttpHandler handler) {
  return start_http_server(env, port, std::move(handler), {}, Abandoned::carried_out);
}

bool wants_websocket(const HttpRequest& request) {
  return request.method == "GET" && boost::beast::iequals(request.header("upgrade"), "websocket");
}

}  // namespace rpc
