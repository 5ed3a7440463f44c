require 'redis'
require 'securerandom'
require_relative 'db'
require_relative 'remote'

def bug?(name) = ENV['BUG'] == name.to_s

begin
  DB.test_connection
rescue Sequel::Error
  sleep 1
  retry
end

LEASE = 15
class Busy < StandardError; end
class Rejected < StandardError; end

# The market works without its cache.
module Cache
  REDIS = Redis.new(host: 'cache', timeout: 1, reconnect_attempts: 0)

  def self.fetch(key)
    stored = quietly { REDIS.get(key) }
    return JSON.parse(stored, symbolize_names: true) if stored

    yield.tap { |value| quietly { REDIS.set(key, value.to_json, ex: 30) } }
  end

  def self.forget(*keys) = quietly { REDIS.del(*keys) }

  def self.quietly
    yield
  rescue Redis::BaseError, IOError, SystemCallError, SocketError => e
    puts "cache: #{e.class}"
  end
end

class Line < Sequel::Model
  many_to_one :product
  def amount = price * quantity
end

class Job < Sequel::Model
  def self.enqueue(kind, subject, wait: 0) = insert(kind:, subject:, run_at: from_now(wait))

  def self.take
    due = where(Sequel[:run_at] <= NOW).order(:run_at).limit(1).select(:id).for_update.skip_locked
    row = where(id: due).returning.update(run_at: from_now(LEASE), tries: Sequel[:tries] + 1).first
    row && call(row)
  end
end

class Product < Sequel::Model
  def self.catalog = Cache.fetch('catalog') { order(:id).map(&:page) }
  def self.page(id) = Cache.fetch("product:#{id}") { with_pk!(id).page }
  def page = values.slice(:id, :name, :price, :stock)

  def self.reserve(id, quantity)
    stock = bug?(:cached_stock) ? page(id)[:stock] : for_update.with_pk!(id).stock
    raise Rejected, 'sold out' if stock < quantity

    move_stock(id, -quantity)
  end

  def self.move_stock(id, change)
    stock = Sequel[:stock] + change
    where(id:).update(stock:, lowest: Sequel.function(:least, :lowest, stock))
    DB.after_commit { Cache.forget('catalog', "product:#{id}") }
  end
end

# A gift card, or store credit. One with a card is topped up when it runs low.
class Wallet < Sequel::Model
  LOW = 500
  TOP_UP = 2500

  def self.add(id, amount) = where(id:).update(balance: Sequel[:balance] + amount)

  def self.spend(code, limit)
    wallet = (bug?(:gift_card_race) ? dataset : for_update).first(code:)
    raise Rejected, 'unknown code' unless wallet

    amount = wallet.balance.clamp(0, limit)
    add(wallet.id, -amount)
    [wallet.id, amount]
  end

  def charge(key, extra = {})
    form = { amount: TOP_UP, currency: 'eur', payment_method: card, confirm: true,
             'metadata[wallet]' => code }
    intent = Bank.post('payment_intents', key, form.merge(extra))
    intent[:status] == 'succeeded' ? intent[:id] : raise(Remote::Failed, intent[:status])
  end
end

class TopUp < Sequel::Model
  many_to_one :wallet
end

class Seller < Sequel::Model
  # Books an amount once for each reference.
  def self.book(id, reference, amount)
    DB.transaction do
      fresh = DB[:seller_entries].insert_conflict.insert(seller_id: id, reference:, amount:)
      where(id:).update(balance: Sequel[:balance] + amount) if fresh
    end
  end
end

class Payout < Sequel::Model
  many_to_one :seller
end

class Invoice < Sequel::Model
  def self.issue(order) = create(order_id: order.id, number: next_number, amount: order.total)

  def self.next_number
    return max(:number).to_i + 1 if bug?(:invoice_number)

    counter = DB[:counters].where(name: 'invoice').returning(:value)
    counter.update(value: Sequel[:value] + 1).first[:value]
  end
end

# cart, placed, processing (a bank debit), paid, packing, shipped; or cancelled, or returned.
class Order < Sequel::Model
  one_to_many :lines, order: :product_id

  def due = total - credit
  def page = values.slice(:token, :state, :total, :credit, :label)

  # Runs the block on the fresh, locked row, if that is in one of the states.
  def when_in(*states)
    DB.transaction do
      lock!
      yield if states.include?(state)
    end
  end

  # Keeps a payment, a cancellation and the expiry out of each other's way.
  def exclusively
    owner = SecureRandom.hex(8)
    free = Sequel.expr(locked_by: nil)
    free |= Sequel[:locked_at] < from_now(-LEASE) unless bug?(:lock_forever)
    raise Busy if this.where(free).update(locked_by: owner, locked_at: NOW).zero?

    begin
      refresh
      yield
    ensure
      this.where(locked_by: owner).update(locked_by: nil, locked_at: nil)
    end
  end

  def put_item(product, quantity)
    DB.transaction do
      lock! unless bug?(:cart_changed)
      raise Rejected, 'already ordered' unless state == 'cart'

      line = { order_id: id, product_id: product[:id] }
      next Line.where(line).delete if quantity.zero?

      Line.dataset.insert_conflict(target: line.keys, update: { quantity: })
          .insert(line.merge(quantity:, price: product[:price]))
    end
  end

  def check_out(code)
    when_in('cart') do
      raise Rejected, 'empty cart' if lines.empty?

      lines.each { Product.reserve(_1.product_id, _1.quantity) }
      self.total = lines.sum(&:amount)
      self.wallet_id, self.credit = Wallet.spend(code, total) if code
      this.update(placed_at: NOW)
      update(state: 'placed')
      mark_paid if due.zero?
    end
  end

  def pay(card, attempt)
    exclusively do
      next unless state == 'placed'

      open_intent unless intent
      next unless state == 'placed'

      status, result = Bank.attempt("payment_intents/#{intent}/confirm",
                                    "confirm-#{id}-#{attempt}", payment_method: card)
      raise Rejected, 'card declined' if status == 402

      follow(status == 200 ? result : Bank.get("payment_intents/#{intent}"))
    end
  end

  def open_intent
    form = { amount: due, currency: 'eur', 'metadata[order]' => token }
    made = Bank.post('payment_intents', "intent-#{id}", form)
    when_in('placed') { update(intent: made[:id]) }
  end

  # Follows what the bank says about the payment.
  def follow(payment)
    case payment[:status]
    when 'succeeded' then when_in('placed', 'processing') { mark_paid }
    when 'processing'
      return update(state: 'processing') if bug?(:stale_status)

      when_in('placed') { update(state: 'processing') }
    end
  end

  def mark_paid
    update(state: 'paid')
    Invoice.issue(self)
    Job.enqueue('ship', id, wait: 2)
  end

  def cancel = exclusively { when_in('placed', 'processing', 'paid') { undo('cancelled') } }

  def expire
    exclusively do
      follow(Bank.get("payment_intents/#{intent}")) if intent
      when_in('placed') { undo('cancelled') }
    end
  end

  def take_back
    when_in('shipped') do
      undo('returned')
      shares.each { |seller, amount| Seller.book(seller, "return-#{id}", -amount) }
    end
  end

  def undo(state)
    update(state:)
    lines.each { Product.move_stock(_1.product_id, _1.quantity) }
    Wallet.add(wallet_id, credit) if credit.positive?
    Job.enqueue('give_back', id) if intent
  end

  # The market keeps a tenth.
  def shares
    lines.group_by { _1.product.seller_id }.transform_values { _1.sum(&:amount) * 9 / 10 }.sort
  end
end
