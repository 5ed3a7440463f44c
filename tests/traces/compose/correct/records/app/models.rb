# The books. Locks are taken in this order: cart, order, records by id, gift card.
require "logger"
require "active_record"
require "redis"
require "securerandom"
require_relative "wire"

def bug?(name) = ENV["BUG"] == name.to_s

ActiveRecord::Base.establish_connection(
  adapter: "mysql2", host: "db", database: "shop", username: "shop", password: "word", encoding: "utf8mb4",
  pool: 10, connect_timeout: 3, read_timeout: 8, write_timeout: 8
)

module RetriedCommit
  def commit_db_transaction
    super
  rescue ActiveRecord::StatementInvalid, ActiveRecord::ConnectionNotEstablished
    reconnect!
    super
  end
end
ActiveRecord::ConnectionAdapters::Mysql2Adapter.prepend(RetriedCommit) if bug?(:commit_retry)

class Refused < StandardError; end

# A reader puts a token in the place of a missing page before it reads the database, and stores the page only if the
# token is still there. So a purge also stops those who have read the old row.
module Pages
  FILL = "if redis.call('GET', KEYS[1]) == ARGV[1] then redis.call('SET', KEYS[1], ARGV[2], 'EX', 3600) end".freeze

  def self.redis = Thread.current[:redis] ||= Redis.new(host: "cache", timeout: 1, reconnect_attempts: 0)
  def self.purge(record_id) = redis.del("record:#{record_id}", "catalogue")

  def self.fetch(key)
    cached = redis.get(key)
    return JSON.parse(cached) if cached && !cached.start_with?("filling")

    token = "filling #{SecureRandom.hex(8)}"
    mine = redis.set(key, token, nx: true, ex: 5)
    yield.tap { redis.eval(FILL, [key], [token, JSON.generate(_1)]) if mine }
  rescue Redis::BaseError, SocketError
    yield
  end
end

class Job < ActiveRecord::Base
  LEASE = Integer(ENV.fetch("LEASE_SECONDS"))

  def self.add(kind, subject, delay: 0)
    connection.execute(sanitize_sql([<<~SQL.squish, kind, subject, delay]))
      INSERT INTO jobs (kind, subject, attempts, run_at) VALUES (?, ?, 0, NOW(6) + INTERVAL ? SECOND)
    SQL
  end

  # Nothing is put off for a minute, so such a job means that the clock was set back.
  def self.claim
    job = where("run_at <= NOW(6) OR run_at > NOW(6) + INTERVAL 1 MINUTE").order(:run_at).first
    job if job && where(id: job.id, attempts: job.attempts)
                  .update_all(["attempts = attempts + 1, run_at = NOW(6) + INTERVAL ? SECOND", LEASE]) == 1
  end

  def postpone = Job.where(id:).update_all("run_at = NOW(6) + INTERVAL 2 SECOND")
end

class Record < ActiveRecord::Base
  after_update { bug?(:early_purge) ? Pages.purge(id) : Job.add("purge", id) }

  def available = on_hand - held
  def page = { "id" => id, "title" => title, "price" => price, "available" => available, "preorder" => !released }
  def move(shelf: 0, hold: 0) = update!(on_hand: on_hand + shelf, held: held + hold)
end

class Delivery < ActiveRecord::Base; end
class CartItem < ActiveRecord::Base; end
class GiftEntry < ActiveRecord::Base; end
class BankEvent < ActiveRecord::Base; end
class Line < ActiveRecord::Base; end

class GiftCard < ActiveRecord::Base
  def book(amount, reason, order_id)
    GiftCard.update_counters(id, balance: amount)
    GiftEntry.create!(gift_card_id: id, amount:, reason:, order_id:)
  end
end

class Cart < ActiveRecord::Base
  POSTAGE = 500
  HOLD = Integer(ENV.fetch("HOLD_SECONDS"))
  has_many :cart_items
  has_one :order

  def edit
    with_lock { order ? raise(Refused, "the cart is closed") : yield }
  end

  def check_out = with_lock { order || place_order }

  private

  def place_order
    wanted = cart_items.pluck(:record_id, :quantity).to_h
    records = Record.where(id: wanted.keys).order(:id).lock.to_a
    raise Refused, "the cart is empty" if records.empty?
    raise Refused, "sold out" if records.any? { _1.available < wanted[_1.id] }

    total = POSTAGE + records.sum { _1.price * wanted[_1.id] }
    card = gift_code && GiftCard.lock(!bug?(:gift_overdraft)).find_by!(code: gift_code)
    gift_amount = card ? card.balance.clamp(0, total) : 0
    order = Order.create!(cart_id: id, state: "pending", address:, total:, gift_card_id: card&.id, gift_amount:,
                          card_amount: total - gift_amount, attempts: 0)
    records.each do |record|
      Line.create!(order_id: order.id, record_id: record.id, quantity: wanted[record.id], price: record.price)
      record.move(hold: wanted[record.id])
    end
    card.book(-gift_amount, "spent", order.id) if gift_amount.positive?
    order.card_amount.zero? ? order.book_sale : Job.add("expire", order.id, delay: HOLD)
    order
  end
end

# pending or declined -> expired, or (preordered ->) paid -> shipped. A pre-order may be cancelled.
class Order < ActiveRecord::Base
  has_many :lines
  has_many :refunds
  belongs_to :gift_card

  def unpaid? = %w[pending declined].include?(state)
  def page = slice(:id, :state, :total, :gift_amount, :card_amount, :tracking)

  # An intent is confirmed only after its id is stored, so the expiry knows of all that could still be paid.
  def pay(card, key)
    return unless unpaid?

    made = intent || Wire.ok(Bank.post("/payment_intents", "order-#{id}",
                                       amount: card_amount, currency: "eur", "metadata[order]": id))["id"]
    with_lock { update!(intent: made, attempts: attempts + 1) if unpaid? }
    return unless unpaid?

    status, answer = Bank.post("/payment_intents/#{intent}/confirm", "pay-#{id}-#{key}", payment_method: card)
    answer = Bank.get("/payment_intents/#{intent}") unless status == 200
    settle if answer["status"] == "succeeded"
  end

  def settle
    transaction do
      bug?(:settled_twice) ? reload : lock!
      book_sale if unpaid?
    end
  end

  def book_sale
    records = move_stock(shelf: -1, hold: -1)
    update!(state: records.all?(&:released) ? "paid" : "preordered")
    Job.add("ship", id) if state == "paid"
  end

  def decline = with_lock { update!(state: "declined") if unpaid? || bug?(:late_failure) }

  def expire
    return unless unpaid?

    closed = intent
    if closed && !bug?(:blind_expiry)
      Bank.post("/payment_intents/#{closed}/cancel", SecureRandom.uuid)
      status = Bank.get("/payment_intents/#{closed}")["status"]
      return settle if status == "succeeded"
      raise Wire::Unknown, "the payment is #{status}" unless status == "canceled"
    end
    with_lock do
      next unless unpaid?
      raise Wire::Unknown, "a payment has begun" unless intent == closed

      move_stock(hold: -1)
      gift_card.book(gift_amount, "released", id) if gift_amount.positive?
      update!(state: "expired")
    end
  end

  def cancel
    with_lock do
      next if state == "cancelled"
      raise Refused, "only a pre-order can be cancelled" unless state == "preordered"

      move_stock(shelf: 1)
      give_back(total, "cancel-#{id}")
      update!(state: "cancelled")
    end
  end

  def dispatch_preorder
    with_lock do
      next unless state == "preordered" && !Record.exists?(id: lines.pluck(:record_id), released: false)

      update!(state: "paid")
      Job.add("ship", id)
    end
  end

  def ship
    return unless state == "paid"

    headers = bug?(:second_label) ? {} : { "Idempotency-Key" => "order-#{id}" }
    label = Wire.ok(Wire.json("POST", "http://carrier:8000/labels", { order: id, address: }, headers))
    with_lock { update!(state: "shipped", tracking: label["tracking"]) if state == "paid" }
  end

  # To the bank card as far as that has paid, and the rest to the gift card. The caller has locked the order.
  def give_back(amount, reference)
    to_card = [amount, card_amount - refunds.sum(:amount)].min
    Job.add("refund", refunds.create!(reference:, amount: to_card, state: "due").id) if to_card.positive?
    gift_card.book(amount - to_card, "refunded", id) if amount > to_card
  end

  private

  def move_stock(shelf: 0, hold: 0)
    counts = lines.pluck(:record_id, :quantity).to_h
    Record.where(id: counts.keys).order(:id).lock.each do |record|
      record.move(shelf: shelf * counts[record.id], hold: hold * counts[record.id])
    end
  end
end

class Return < ActiveRecord::Base
  belongs_to :line

  def receive
    transaction do
      order = Order.lock.find(line.order_id)
      next if reload.state == "received"

      Record.lock.find(line.record_id).move(shelf: line.quantity)
      order.give_back(line.price * line.quantity, "return-#{id}")
      update!(state: "received")
    end
  end
end

class Refund < ActiveRecord::Base
  belongs_to :order

  def pay_out
    return unless state == "due"

    status, answer = Bank.post("/refunds", reference,
                               payment_intent: order.intent, amount:, "metadata[reference]": reference)
    status == 200 ? with_lock { update!(state: "paid", bank_id: answer["id"]) } : give_credit
  rescue Wire::TimedOut
    bug?(:refund_timeout) ? give_credit : raise
  end

  # What the bank refuses to send back becomes store credit.
  def give_credit
    with_lock do
      next unless state == "due"

      GiftCard.create!(code: "CREDIT-#{id}", balance: 0).book(amount, "credit", order_id)
      update!(state: "credited")
    end
  end
end
