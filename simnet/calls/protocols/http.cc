// A call is a request and its final response. Boost.Beast parses both.
#include <boost/beast/http/basic_parser.hpp>
#include <deque>

#include "simnet/calls/decoder.h"
#include "simnet/calls/http_request.h"
#include "simnet/digest.h"

namespace calls {
namespace {

namespace beast = boost::beast;

// `list`: as in "a=1; b=2".
void add_cookies(std::string_view list, Credentials& credentials) {
  while (!list.empty() && credentials.size() < kValuesLimit) {
    list.remove_prefix(std::min(list.find_first_not_of("; \t"), list.size()));
    const std::string_view cookie = list.substr(0, list.find(';'));
    list.remove_prefix(cookie.size());
    if (!cookie.empty()) {
      credentials[kept_value(std::string(cookie.substr(0, cookie.find('='))))] =
          simnet::hash_bytes(cookie.substr(0, cookie.find_last_not_of(" \t") + 1));
    }
  }
}

// Keeps what a call needs of one message.
template <bool kIsRequest>
class HttpParser final : public beast::http::basic_parser<kIsRequest> {
 public:
  explicit HttpParser(std::uint64_t position) : first_byte(position) {
    this->header_limit(kHeadLimit_bytes);
    this->body_limit(UINT64_MAX);
  }

  // Takes the head, or a part of the body. False: it needs more bytes. Errors: Undecodable.
  bool read(Stream& stream) {
    const std::string_view bytes = stream.front();
    beast::error_code error;
    const std::size_t used = this->put(boost::asio::buffer(bytes.data(), bytes.size()), error);
    stream.take(used);
    // Beast has no limit for the line of a chunk.
    const bool needs_more =
        error == beast::http::error::need_more && stream.front().size() <= kHeadLimit_bytes;
    if (error && !needs_more) {
      throw Undecodable();
    }
    return !needs_more;
  }

  const std::uint64_t first_byte;
  std::string method;
  std::string target;
  int status = 0;
  std::string reason;
  std::string idempotency_key;
  std::string location;
  Credentials credentials;  // that a request sends, or a response sets
  std::string body;         // of a request, enough for a GraphQL document

 private:
  using Text = beast::string_view;
  using Error = beast::error_code;
  static constexpr std::uint32_t kHeadLimit_bytes = 65'536;

  std::size_t add_to_body(Text bytes) {
    constexpr std::size_t kLimit_bytes = kIsRequest ? kStatementLimit_bytes : kBodyLimit_bytes;
    body.append(bytes.data(), std::min(bytes.size(), kLimit_bytes - body.size()));
    return bytes.size();
  }

  void on_request_impl(beast::http::verb, Text name, Text path, int, Error&) override {
    method = std::string(name);
    target = std::string(path);
  }
  void on_response_impl(int code, Text words, int, Error&) override {
    status = code;
    reason = kept_value(std::string(words));
  }
  void on_field_impl(beast::http::field, Text name, Text value, Error&) override {
    if (beast::iequals(name, "idempotency-key")) {
      idempotency_key = kept_value(std::string(value));
    } else if (beast::iequals(name, "location")) {
      location = kept_value(std::string(value));
    } else if (beast::iequals(name, "authorization")) {
      credentials[""] = simnet::hash_bytes(std::string(value));
    } else if (beast::iequals(name, "cookie")) {
      add_cookies(std::string(value), credentials);
    } else if (beast::iequals(name, "set-cookie")) {
      add_cookies(std::string(value.substr(0, value.find(';'))), credentials);
    }
  }
  std::size_t on_body_impl(Text bytes, Error&) override { return add_to_body(bytes); }
  std::size_t on_chunk_body_impl(std::uint64_t, Text bytes, Error&) override {
    return add_to_body(bytes);
  }
  void on_header_impl(Error&) override {}
  void on_body_init_impl(const boost::optional<std::uint64_t>&, Error&) override {}
  void on_chunk_header_impl(std::uint64_t, Text, Error&) override {}
  void on_finish_impl(Error&) override {}
};

class HttpDecoder final : public Decoder {
 public:
  explicit HttpDecoder(Listener& listener) : Decoder(Protocol::http, listener) {}

  void close() override {
    if (response_ && response_->is_header_done() && response_->need_eof()) {
      give_answer();
    }
  }

  // A body may end with the connection, or never, as a stream of events.
  void end() override {
    give_request();
    if (response_ && response_->is_header_done()) {
      give_answer();
    }
  }

 private:
  enum class Method : std::uint8_t { head, connect, other };

  // Once, when the request is complete or is answered before that.
  void give_request() {
    if (!request_ || !request_->is_header_done() || is_request_given_) {
      return;
    }
    is_request_given_ = true;
    Request request = http_request(request_->method, request_->target, request_->body);
    request.idempotency_key = request_->idempotency_key;
    request.credentials = request_->credentials;
    owed_.push_back(request_->method == "HEAD"      ? Method::head
                    : request_->method == "CONNECT" ? Method::connect
                                                    : Method::other);
    listener_.on_request(std::move(request), request_->first_byte);
  }

  void give_answer() {
    constexpr int kFirstError = 400;
    if (!owed_.empty()) {
      owed_.pop_front();
      const std::string reason = response_->reason.empty() ? "" : " " + response_->reason;
      listener_.on_answer({.has_failed = response_->status >= kFirstError,
                           .status = std::to_string(response_->status) + reason,
                           .body = std::move(response_->body),
                           .new_cookies = std::move(response_->credentials),
                           .location = std::move(response_->location)},
                          response_->first_byte);
    }
    response_.reset();
  }

  bool read_request() override {
    if (!request_) {
      if (owed_.size() >= kPendingLimit) {
        throw Undecodable();
      }
      request_.emplace(requests_.position());
      is_request_given_ = false;
    }
    const bool has_read = request_->read(requests_);
    if (request_->is_done()) {
      give_request();
      request_.reset();
    }
    return has_read;
  }

  bool is_owed(Method method) const { return !owed_.empty() && owed_.front() == method; }

  bool read_answer() override {
    constexpr int kSwitchingProtocols = 101;
    if (!response_) {
      response_.emplace(answers_.position());
      response_->skip(is_owed(Method::head));
    }
    const bool has_read = response_->read(answers_);
    if (!response_->is_header_done()) {
      return has_read;
    }
    const int status = response_->status;
    if (status / 100 == 1 && status != kSwitchingProtocols) {
      response_.reset();  // an interim response
      return true;
    }
    if (owed_.empty()) {
      give_request();
    }
    const bool leaves_http =
        status == kSwitchingProtocols || (is_owed(Method::connect) && status / 100 == 2);
    if (response_->is_done() || leaves_http) {
      give_answer();
    }
    if (leaves_http) {
      throw Undecodable();
    }
    return has_read;
  }

  std::optional<HttpParser<true>> request_;
  bool is_request_given_ = false;
  std::deque<Method> owed_;  // of the requests that await their response
  std::optional<HttpParser<false>> response_;
};

}  // namespace

std::unique_ptr<Decoder> http_decoder(Listener& listener) {
  return std::make_unique<HttpDecoder>(listener);
}

}  // namespace calls
