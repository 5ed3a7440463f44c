# A JSON server. The block returns a status and a body.
require 'json'
require 'webrick'

$stdout.sync = true

def serve(&handler)
  server = WEBrick::HTTPServer.new(
    Port: 8080, BindAddress: '0.0.0.0', ServerName: 'market', DoNotReverseLookup: true,
    AccessLog: [], Logger: WEBrick::Log.new($stderr, WEBrick::Log::FATAL)
  )
  server.define_singleton_method(:service) do |request, response|
    status, body = begin
      handler.call(request)
    rescue StandardError => e
      puts "#{request.request_method} #{request.path}: #{e.class}: #{e.message.lines.first}"
      [503, { error: 'try again' }]
    end
    response.status = status
    response['Content-Type'] = 'application/json'
    response.body = body.to_json
  end
  trap('TERM') { server.shutdown }
  server.start
end
