# Stands in for a parcel carrier. Each label costs money; a request with a known Idempotency-Key gets its old label.
require "json"

labels = {}
mutex = Mutex.new
run(lambda do |env|
  body = mutex.synchronize do
    next labels.values if env["REQUEST_METHOD"] == "GET"

    tracking = "TRACK#{1000 + labels.size}"
    labels[env["HTTP_IDEMPOTENCY_KEY"] || tracking] ||= JSON.parse(env["rack.input"].read).merge("tracking" => tracking)
  end
  text = JSON.generate(body)
  [200, { "Content-Type" => "application/json", "Content-Length" => text.bytesize.to_s }, [text]]
end)
