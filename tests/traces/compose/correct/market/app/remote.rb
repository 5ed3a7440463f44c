# Calls to other services over HTTP.
require 'json'
require 'net/http'

$stdout.sync = true

module Remote
  # The request may or may not have been carried out.
  class Failed < StandardError; end
  # The request was certainly not carried out.
  class Refused < Failed; end

  def self.call(host, port, method, path, body = nil, headers = {}, timeout: 10)
    http = Net::HTTP.new(host, port, nil)
    http.open_timeout = 3
    http.read_timeout = timeout
    http.max_retries = 0
    begin
      http.start
    rescue StandardError => e
      raise Refused, "#{host}: #{e.class}"
    end
    answer = http.send_request(method, path, body, headers)
    status = answer.code.to_i
    raise Refused, "#{host}: 429" if status == 429
    raise Failed, "#{host}: #{status}" if status >= 500

    [status, JSON.parse(answer.body.to_s, symbolize_names: true)]
  rescue IOError, SystemCallError, Timeout::Error, JSON::ParserError, Net::HTTPBadResponse => e
    raise Failed, "#{host}: #{e.class}"
  ensure
    http.finish if http.started?
  end

  def self.json(host, method, path, body = nil, headers = {}, timeout: 10)
    headers = headers.merge('Content-Type' => 'application/json') if body
    call(host, 8080, method, path, body&.to_json, headers, timeout: timeout)
  end

  def self.good((status, body))
    status == 200 ? body : raise(Failed, "#{status}: #{body}")
  end
end

module Bank
  KEY = { 'Authorization' => 'Bearer sk_test_market' }.freeze

  def self.get(path) = Remote.good(Remote.call('bank', 12_111, 'GET', "/v1/#{path}", nil, KEY))

  def self.attempt(path, key, form = {})
    headers = KEY.merge('Content-Type' => 'application/x-www-form-urlencoded')
    headers['Idempotency-Key'] = key if key
    Remote.call('bank', 12_111, 'POST', "/v1/#{path}", URI.encode_www_form(form), headers)
  end

  def self.post(path, key, form = {}) = Remote.good(attempt(path, key, form))
end
