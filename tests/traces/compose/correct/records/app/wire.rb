# HTTP clients for the bank, the carrier and the shop itself.
require "json"
require "net/http"

$stdout.sync = true

module Wire
  # The request may or may not have been carried out.
  class Unknown < StandardError; end
  class TimedOut < Unknown; end

  def self.call(verb, url, body = nil, headers = {}, timeout: 3)
    uri = URI(url)
    limits = { open_timeout: timeout, read_timeout: timeout, write_timeout: timeout, max_retries: 0 }
    reply = Net::HTTP.start(uri.host, uri.port, **limits) { _1.send_request(verb, uri.request_uri, body, headers) }
    status = reply.code.to_i
    raise Unknown, "#{status} from #{url}" if status >= 500 || status == 408 || status == 429

    [status, JSON.parse(reply.body.to_s)]
  rescue Net::ReadTimeout
    raise TimedOut, "no answer from #{url}"
  rescue SystemCallError, IOError, SocketError, Timeout::Error, Net::HTTPBadResponse, JSON::ParserError => e
    raise Unknown, "#{e.class} from #{url}"
  end

  def self.json(verb, url, fields = nil, headers = {}, **options)
    call(verb, url, fields && JSON.generate(fields), headers.merge("Content-Type" => "application/json"), **options)
  end

  def self.ok((status, body))
    status < 300 ? body : raise(Unknown, "#{status}: #{body}")
  end

  def self.patiently
    yield
  rescue Unknown
    sleep 1
    retry
  end
end

module Bank
  URL = "http://bank:12111/v1".freeze
  HEADERS = { "Authorization" => "Bearer sk_test_1", "Content-Type" => "application/x-www-form-urlencoded" }.freeze

  def self.get(path) = Wire.ok(Wire.call("GET", URL + path, nil, HEADERS))

  # Returns a success or a definite refusal.
  def self.post(path, key, fields = {})
    status, body = Wire.call("POST", URL + path, URI.encode_www_form(fields), HEADERS.merge("Idempotency-Key" => key))
    raise Wire::Unknown, "#{status} from the bank" unless [200, 400, 402].include?(status)

    [status, body]
  end
end
