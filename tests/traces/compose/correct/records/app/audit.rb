# Waits for the jobs, then compares the books with themselves, the receipts, the bank, the carrier and the pages.
require_relative "models"

PROBLEMS = []

def same(what, found, expected)
  PROBLEMS << "#{what}: #{found.inspect}, expected #{expected.inspect}" unless found == expected
end

def fetch(url) = Wire.patiently { Wire.ok(Wire.json("GET", url)) }
def from_bank(kind) = Wire.patiently { Bank.get("/#{kind}?limit=100")["data"] }

quiet = 0
150.times do
  quiet = Job.exists? ? 0 : quiet + 1
  break if quiet == 3

  sleep 1
end
same("jobs left", Job.pluck(:kind, :subject), [])

JSON.parse(File.read("/receipts/all.json")).each do |table, fields|
  PROBLEMS << "confirmed, but not in #{table}: #{fields}" unless table.classify.constantize.exists?(fields)
end

intents = from_bank("payment_intents").select { _1["status"] == "succeeded" }
refunds = from_bank("refunds")
labels = fetch("http://carrier:8000/labels")
orders = Order.includes(:lines, :refunds).to_a
returned = Line.where(id: Return.where(state: "received").select(:line_id)).to_a
same("payments without an order", intents.map { _1["id"] } - orders.map(&:intent), [])

orders.each do |order|
  name = "order #{order.id} (#{order.state})"
  PROBLEMS << "#{name} is not finished" unless %w[shipped expired cancelled].include?(order.state)
  charged = intents.select { _1["metadata"]["order"] == order.id.to_s }.sum { _1["amount"] }
  refunded = refunds.select { _1["payment_intent"] == order.intent }.sum { _1["amount"] }
  kept = order.state == "shipped" ? order.total - (returned & order.lines).sum { _1.price * _1.quantity } : 0
  same("#{name}, total", order.total, Cart::POSTAGE + order.lines.sum { _1.price * _1.quantity })
  same("#{name}, charged", charged, order.state == "expired" ? 0 : order.card_amount)
  same("#{name}, refunded by the bank", refunded, order.refunds.select { _1.state == "paid" }.sum(&:amount))
  same("#{name}, money kept", charged - refunded - GiftEntry.where(order_id: order.id).sum(:amount), kept)
  same("#{name}, labels", labels.select { _1["order"] == order.id }.map { _1["tracking"] }, [*order.tracking])
end

GiftCard.find_each do |card|
  same("gift card #{card.code}", card.balance, GiftEntry.where(gift_card_id: card.id).sum(:amount))
  PROBLEMS << "gift card #{card.code} is overdrawn: #{card.balance}" if card.balance.negative?
end

gone = orders.select { _1.state == "shipped" || _1.state == "preordered" }.flat_map(&:lines) - returned
records = Record.order(:id).to_a
records.each do |record|
  left = Delivery.where(record_id: record.id).sum(:quantity) - gone.select { _1.record_id == record.id }.sum(&:quantity)
  same("record #{record.id}, on hand and held", [record.on_hand, record.held], [left, 0])
  PROBLEMS << "record #{record.id} is oversold" if left.negative?
  same("page of record #{record.id}", fetch("http://front:8000/records/#{record.id}"), record.page)
end
same("catalogue, stale entries", fetch("http://front:8000/records") - records.map(&:page), [])

abort PROBLEMS.join("; ") unless PROBLEMS.empty?
puts "the books agree: #{orders.map(&:state).tally}, #{refunds.size} refunds"
