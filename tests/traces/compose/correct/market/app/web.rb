require 'openssl'
require_relative 'models'
require_relative 'server'

def signed?(request)
  parts = request['Stripe-Signature'].to_s.split(',').to_h { _1.split('=', 2) }
  wanted = OpenSSL::HMAC.hexdigest('SHA256', 'whsec_test', "#{parts['t']}.#{request.body}")
  OpenSSL.secure_compare(wanted, parts['v1'].to_s)
end

def webhook(event)
  payment = event[:data][:object]
  token = payment.dig(:metadata, :order)
  return unless token

  DB.transaction do
    next if DB[:events].insert_conflict.returning(:id).insert(id: event[:id]).empty?

    Order.first!(token:).follow(payment)
  end
rescue Sequel::Error => e
  raise unless bug?(:webhook_swallowed)

  puts "webhook: #{e.class}"
end

def with_order(token)
  order = Order.first!(token:)
  yield order if block_given?
  [200, order.page]
end

def route(request, form)
  case [request.request_method, *request.path.split('/').drop(1)]
  in ['GET', 'products'] then [200, Product.catalog]
  in ['GET', 'products', id] then [200, Product.page(Integer(id))]
  in ['GET', 'wallets', code] then [200, Wallet.first!(code:).values.slice(:code, :balance)]
  in ['GET', 'orders', token] then with_order(token)
  in ['PUT', 'carts', token, 'items', id]
    product = Product.page(Integer(id))
    Order.dataset.insert_conflict.insert(token:) if Order.where(token:).empty?
    with_order(token) { _1.put_item(product, form.fetch(:quantity).clamp(0, 99)) }
  in ['POST', 'carts', token, 'checkout'] then with_order(token) { _1.check_out(form[:code]) }
  in ['POST', 'orders', token, 'pay'] then with_order(token) { _1.pay(form[:card], form[:attempt]) }
  in ['POST', 'orders', token, 'cancel'] then with_order(token, &:cancel)
  in ['POST', 'orders', token, 'return'] then with_order(token, &:take_back)
  in ['POST', 'webhooks']
    return [400, { error: 'bad signature' }] unless signed?(request)

    webhook(form)
    [200, { received: true }]
  else [404, { error: 'not found' }]
  end
end

serve do |request|
  route(request, JSON.parse(request.body || '{}', symbolize_names: true))
rescue Sequel::NoMatchingRow
  [404, { error: 'not found' }]
rescue Busy
  [409, { error: 'this order is being worked on' }]
rescue Rejected => e
  [422, { error: e.message }]
end
