#include "simnet/calls/http_request.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "simnet/calls/bytes.h"

namespace calls {
namespace {

constexpr std::string_view kDigits = "0123456789";

std::string_view take_until(std::string_view& text, char separator) {
  const std::string_view part = text.substr(0, text.find(separator));
  text.remove_prefix(std::min(part.size() + 1, text.size()));
  return part;
}

std::string route_of(std::string_view path) {
  std::string route;
  while (!path.empty()) {
    const bool has_slash = path.find('/') != std::string_view::npos;
    const std::string_view segment = take_until(path, '/');
    const bool is_version =
        segment.starts_with('v') && segment.find_first_not_of(kDigits, 1) == std::string_view::npos;
    const bool is_id = !is_version && segment.find_first_of(kDigits) != std::string_view::npos;
    route.append(is_id ? "{id}" : segment).append(has_slash ? "/" : "");
  }
  return route;
}

// The names and single symbols of a GraphQL document, without comments and strings.
class GraphQlTokens {
 public:
  explicit GraphQlTokens(std::string_view document) : rest_(document) {}

  static bool is_name(std::string_view token) {
    return !token.empty() && is_in_name(token.front());
  }

  // Empty at the end.
  std::string_view next() {
    while (!rest_.empty()) {
      const auto size =
          static_cast<std::size_t>(std::ranges::find_if_not(rest_, is_in_name) - rest_.begin());
      const std::string_view token = rest_.substr(0, std::max<std::size_t>(size, 1));
      rest_.remove_prefix(token.size());
      if (token == "#" || token == "\"") {
        take_until(rest_, token == "#" ? '\n' : '"');
      } else if (token.front() > ' ' && token != ",") {
        return token;
      }
    }
    return {};
  }

 private:
  static bool is_in_name(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_';
  }

  std::string_view rest_;
};

struct GraphQlOperation {
  std::string name;
  bool is_mutation = false;
};

// The operation of this name, or with an empty name the first one.
std::optional<GraphQlOperation> find_operation(std::string_view document, std::string_view wanted) {
  GraphQlTokens tokens(document);
  for (std::string_view token = tokens.next(); !token.empty(); token = tokens.next()) {
    const std::string_view kind = token == "{" ? "query" : token;
    if (kind != "query" && kind != "mutation" && kind != "subscription" && kind != "fragment") {
      return std::nullopt;
    }
    token = token == "{" ? token : tokens.next();
    const std::string_view name = GraphQlTokens::is_name(token) ? token : "";
    // Braces within parentheses are default values of variables.
    for (int depth = 0; !token.empty() && (token != "{" || depth > 0); token = tokens.next()) {
      depth += static_cast<int>(token == "(") - static_cast<int>(token == ")");
    }
    std::string_view field = token = tokens.next();
    if (GraphQlTokens ahead = tokens; ahead.next() == ":") {  // that was an alias
      field = ahead.next();
    }
    if (kind != "fragment" && GraphQlTokens::is_name(name.empty() ? field : name) &&
        !field.empty() && (wanted.empty() || wanted == name)) {
      return GraphQlOperation{kept_value(name.empty() ? field : name), kind == "mutation"};
    }
    for (int depth = 1; !token.empty(); token = tokens.next()) {
      depth += static_cast<int>(token == "{") - static_cast<int>(token == "}");
      if (depth == 0) {
        break;
      }
    }
  }
  return std::nullopt;
}

// As "GraphQL over HTTP" has it: a JSON object with `query`, and perhaps `operationName`.
std::optional<GraphQlOperation> graphql_operation_in(std::string_view body) {
  if (body.find("\"query\"") == std::string_view::npos) {
    return std::nullopt;
  }
  const auto json = nlohmann::json::parse(body, nullptr, false);
  const auto text_of = [&](const char* name) {
    const auto member = json.find(name);
    return member != json.end() && member->is_string() ? member->get<std::string>() : "";
  };
  return find_operation(text_of("query"), text_of("operationName"));
}

}  // namespace

Request http_request(std::string_view method, std::string_view target, std::string_view body) {
  Request request;
  request.text = std::string(method).append(" ").append(target);
  request.body = body.substr(0, kBodyLimit_bytes);
  std::string_view query = target;
  const std::string_view path = take_until(query, '?');
  while (!query.empty()) {
    std::string_view value = take_until(query, '&');
    const std::string_view name = take_until(value, '=');
    keep(request.parameters, {kept_value(name), kept_value(value)});
  }
  request.operation = std::string(method) + " " + route_of(path);
  bool is_safe = method == "GET" || method == "HEAD" || method == "OPTIONS";
  if (const std::optional<GraphQlOperation> operation = graphql_operation_in(body)) {
    request.operation += " " + operation->name;
    request.text += " " + operation->name;
    is_safe = !operation->is_mutation;
  }
  keep(is_safe ? request.reads : request.writes, path);
  return request;
}

}  // namespace calls
