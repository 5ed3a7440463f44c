require_relative "models"

ActiveRecord::Migration.verbose = false
ActiveRecord::Schema.define do
  {
    records: { string: %i[title], integer: %i[price on_hand held revision], boolean: %i[released] },
    deliveries: { string: %i[note], integer: %i[record_id quantity] },
    carts: { string: %i[token address gift_code] },
    cart_items: { integer: %i[cart_id record_id quantity] },
    orders: { string: %i[state address intent tracking],
              integer: %i[cart_id total gift_card_id gift_amount card_amount attempts] },
    lines: { integer: %i[order_id record_id quantity price] },
    gift_cards: { string: %i[code], integer: %i[balance] },
    gift_entries: { string: %i[reason], integer: %i[gift_card_id order_id amount] },
    returns: { string: %i[state], integer: %i[line_id] },
    refunds: { string: %i[reference state bank_id], integer: %i[order_id amount] },
    bank_events: { string: %i[event] },
    jobs: { string: %i[kind], integer: %i[subject attempts] }
  }.each do |table, columns|
    create_table(table) { |t| columns.each { |type, names| names.each { t.column(_1, type) } } }
  end
  add_column :jobs, :run_at, :datetime, precision: 6
  add_index :lines, :order_id
  { deliveries: :note, carts: :token, cart_items: %i[cart_id record_id], orders: :cart_id, gift_cards: :code,
    returns: :line_id, refunds: :reference, bank_events: :event }.each { add_index _1, _2, unique: true }
end

[["Harbour Lights", 2400, 6], ["Night Ferry", 3100, 5], ["Slow Orbit, red vinyl", 4500, 1], ["Paper Radio", 1900, 4],
 ["Winter Sessions", 3600, 3, false], ["Low Tide", 2700, 3]].each do |title, price, quantity, released = true|
  record = Record.create!(title:, price:, on_hand: quantity, held: 0, revision: 0, released:)
  Delivery.create!(note: "opening-#{record.id}", record_id: record.id, quantity:)
end
{ "GIFT-1" => 3000, "GIFT-2" => 1000 }.each do |code, amount|
  GiftCard.create!(code:, balance: 0).book(amount, "issued", nil)
end
