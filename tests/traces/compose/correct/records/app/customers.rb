# Eight customers, a visitor and the staff. They repeat a request until it is answered, and keep what they were told.
require_relative "wire"

RECEIPTS = Queue.new

# Returns nil if the shop refuses.
def ask(verb, path, fields = nil, headers = {})
  fields ||= {} unless verb == "GET"
  status, body = Wire.patiently { Wire.json(verb, "http://front:8000#{path}", fields, headers, timeout: 12) }
  abort "#{verb} #{path} was answered with #{status}: #{body}" unless [200, 409].include?(status)
  body if status == 200
end

def keep(table, fields) = RECEIPTS << [table, fields]

def check_out(number, items, gift: nil)
  cart = "/carts/cart-#{number}"
  ask("PUT", cart, { address: "Street #{number}" })
  items.each do |record, quantity|
    ask("GET", "/records/#{record}")
    ask("PUT", "#{cart}/items/#{record}", { quantity: })
  end
  ask("PUT", "#{cart}/gift-card", { code: gift }) if gift
  order = ask("POST", "#{cart}/checkout") or return
  keep("orders", order.slice("id", "total"))
  items.each { |record_id, quantity| keep("lines", { order_id: order["id"], record_id:, quantity: }) }
  order["id"]
end

def pay(id, card = "pm_card_visa")
  state = ask("POST", "/orders/#{id}/payments", { card: }, { "Idempotency-Key" => card })["state"]
  keep("orders", { id:, state: %w[shipped cancelled] }) if %w[paid preordered shipped].include?(state)
end

def buy(...) = check_out(...)&.tap { pay(_1) }

def send_back(id, record)
  shipped = 20.times.any? do
    sleep 1
    ask("GET", "/orders/#{id}")["state"] == "shipped"
  end
  parcel = shipped && ask("POST", "/orders/#{id}/returns", { record: }) or return
  sleep 1.5
  keep("returns", ask("POST", "/admin/returns/#{parcel['id']}/receive"))
end

def edit(id, changes)
  form = ask("GET", "/admin/records/#{id}")
  sleep 1
  keep("records", changes.merge(id:)) if ask("PUT", "/admin/records/#{id}", form.merge(changes))
end

def at(second)
  Thread.new do
    sleep second
    yield
  end
end

Thread.abort_on_exception = true
[
  at(0.2) { buy(1, { 1 => 1, 2 => 1 })&.then { send_back(_1, 2) } },
  at(1.0) do
    id = check_out(2, { 3 => 1 }) or next
    pay(id, "pm_card_chargeDeclined")
    sleep 2
    pay(id)
  end,
  # Two people share a gift card.
  at(2.0) { buy(3, { 4 => 1 }, gift: "GIFT-1")&.then { send_back(_1, 4) } },
  at(3.2) { buy(4, { 1 => 2 }, gift: "GIFT-1") && ask("GET", "/gift-cards/GIFT-1") },
  at(4.0) { buy(5, { 5 => 1 }) },
  at(4.8) do
    id = buy(6, { 5 => 1, 2 => 1 }) or next
    sleep 1.5
    keep("orders", { id:, state: "cancelled" }) if ask("POST", "/orders/#{id}/cancel")
  end,
  # This one tries the rare record, takes another, and leaves when the card is declined.
  at(5.6) do
    id = check_out(7, { 3 => 1 }) || check_out(8, { 4 => 2 }, gift: "GIFT-2")
    pay(id, "pm_card_chargeDeclined") if id
  end,
  at(6.5) { edit(6, { price: 2200 }) },
  at(8.6) { buy(9, { 6 => 1 }) },
  at(9.0) do
    delivery = { note: "delivery-1", quantity: 4 }
    keep("deliveries", delivery) if ask("POST", "/admin/records/2/deliveries", delivery)
    keep("records", { id: 5, released: true }) if ask("POST", "/admin/records/5/release")
    edit(1, { title: "Harbour Lights, remastered", price: 2600 })
  end,
  at(0.5) do
    7.times do |round|
      ["/records", "/records/1", "/records/#{2 + (round % 5)}"].each { ask("GET", _1) }
      sleep 1.8
    end
  end
].each(&:join)
File.write("/receipts/all.json", JSON.generate(Array.new(RECEIPTS.size) { RECEIPTS.pop }))
