# Waits for pending work. Then compares the books with themselves, the bank, the carrier and
# the pages.
require_relative 'db'
require_relative 'remote'

PENDING = <<~SQL.freeze
  SELECT 'an order stays ' || state AS what FROM orders
    WHERE state IN ('placed', 'processing', 'paid', 'packing')
  UNION ALL SELECT 'a job stays undone: ' || kind FROM jobs
  UNION ALL SELECT 'a seller is not paid' FROM sellers WHERE balance > 0
  UNION ALL SELECT 'a wallet is not topped up' FROM wallets WHERE card IS NOT NULL AND balance < 500
SQL

class Audit
  TABLES = %i[orders lines products wallets top_ups sellers seller_entries payouts invoices].freeze
  attr_reader(*TABLES)

  def initialize
    @problems = []
    DB.transaction(isolation: :repeatable) do
      TABLES.each { instance_variable_set("@#{_1}", DB[_1].order(:id).all) }
    end
    @shipped = orders.select { _1[:state] == 'shipped' }
  end

  def problems
    @intents = list('payment_intents').select { _1[:status] == 'succeeded' }
    check_orders
    check_stock
    check_invoices
    check_wallets
    check_sellers
    check_pages
    @problems
  end

  private

  def list(what) = Bank.get("#{what}?limit=100")[:data]
  def page(path) = Remote.good(Remote.json('front', 'GET', path))
  def sum(rows, column = :amount) = rows.sum { _1[column] }
  def lines_of(order) = lines.select { _1[:order_id] == order[:id] }
  def worth(some) = some.sum { _1[:price] * _1[:quantity] }
  def sold = @shipped.flat_map { lines_of(_1) }
  def charges(key, name) = @intents.select { _1[:metadata][key] == name }

  def same(what, found, wanted)
    @problems << "#{what}: #{found.inspect}, not #{wanted.inspect}" unless found == wanted
  end

  def check_orders
    refunds = list('refunds')
    labels = Remote.good(Remote.json('carrier', 'GET', '/labels'))
    orders.each do |order|
      name = "order #{order[:id]}"
      same("the items of #{name}", worth(lines_of(order)), order[:total]) if order[:placed_at]
      paid = charges(:order, order[:token])
      back = refunds.select { |refund| paid.any? { _1[:id] == refund[:payment_intent] } }
      due = order[:state] == 'shipped' ? order[:total] - order[:credit] : 0
      same("the money for #{name}", sum(paid) - sum(back), due)
      same("the refunds of #{name}", back.map { _1[:id] }, [*order[:refund]])
      bought = labels.select { _1[:reference] == order[:token] }
      same("the labels of #{name}", bought.map { _1[:id] }, [*order[:label]])
    end
  end

  def check_stock
    products.each do |product|
      gone = sum(sold.select { _1[:product_id] == product[:id] }, :quantity)
      same("the stock of product #{product[:id]}", product[:stock], product[:delivered] - gone)
      # A later return must not hide that two buyers had the same piece.
      @problems << "product #{product[:id]} was oversold" if product[:lowest].negative?
    end
  end

  def check_invoices
    same('the invoice numbers', invoices.map { _1[:number] }.sort, [*1..invoices.size])
    @shipped.each do |order|
      billed = sum(invoices.select { _1[:order_id] == order[:id] })
      same("the invoice of order #{order[:id]}", billed, order[:total])
    end
  end

  def check_wallets
    wallets.each do |wallet|
      name = "wallet #{wallet[:id]}"
      added = sum(top_ups.select { _1[:wallet_id] == wallet[:id] })
      spent = sum(@shipped.select { _1[:wallet_id] == wallet[:id] }, :credit)
      same("the balance of #{name}", wallet[:balance], wallet[:issued] + added - spent)
      same("the charges for #{name}", sum(charges(:wallet, wallet[:code])), added)
      @problems << "#{name} is overdrawn" if wallet[:balance].negative?
    end
  end

  def check_sellers
    transfers = list('transfers')
    sellers.each do |seller|
      id = seller[:id]
      own = products.select { _1[:seller_id] == id }.map { _1[:id] }
      earned = worth(sold.select { own.include?(_1[:product_id]) }) * 9 / 10
      sent = sum(transfers.select { _1[:destination] == seller[:account] })
      same("paid and owed to seller #{id}", sent + seller[:balance], earned)
      same("the payouts of seller #{id}", sum(payouts.select { _1[:seller_id] == id }), sent)
      booked = sum(seller_entries.select { _1[:seller_id] == id })
      same("the entries of seller #{id}", booked, seller[:balance])
    end
  end

  def check_pages
    shown = products.map { _1.slice(:id, :name, :price, :stock) }
    same('the catalog', page('/products'), shown)
    shown.each { same("the page of product #{_1[:id]}", page("/products/#{_1[:id]}"), _1) }
    orders.each do |order|
      same("the page of order #{order[:id]}", page("/orders/#{order[:token]}")[:state],
           order[:state])
    end
  end
end

# Ends the audit unless the block reports nothing within that many tries.
def insist(tries)
  problems = nil
  tries.times do
    problems = begin
      yield
    rescue Sequel::Error, Remote::Failed => e
      ["cannot audit: #{e.message}"]
    end
    return if problems.empty?

    sleep 5
  end
  abort problems.reverse.join("\n")
end

insist(48) { DB[PENDING].map(:what) }
insist(9) { Audit.new.problems } # a page may be 30 s old
puts 'the books are right'
