# Stands in for a parcel carrier. Each label costs money.
require_relative 'server'

labels = []
mutex = Mutex.new
serve do |request|
  next [200, mutex.synchronize { labels.dup }] if request.request_method == 'GET'

  reference = JSON.parse(request.body).fetch('reference')
  key = request['Idempotency-Key']
  mutex.synchronize do
    label = key && labels.find { _1[:key] == key }
    labels << (label = { id: "label_#{labels.size + 1}", reference:, key: }) unless label
    [200, label]
  end
end
