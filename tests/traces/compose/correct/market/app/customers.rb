# Eight customers, who arrive within 15 s. They try again after an error, and give up in the end.
require_relative 'remote'

LAMP, VASE, MUG, SCARF, BOOK, TEA, SOCKS, RUG = *1..8

class Customer
  class GaveUp < StandardError; end

  def initialize(name, number)
    @name = name
    @cart = "#{name}-#{number}"
    @random = Random.new(rand(1 << 32))
    @attempt = 0
  end

  def think(low = 0.2, high = 0.8) = sleep(@random.rand(low..high))

  def ask(method, path, body = nil)
    10.times do
      begin
        status, page = Remote.json('front', method, path, body, timeout: 18)
        return page unless status == 409
      rescue Remote::Failed => e
        puts "#{@name}: #{method} #{path}: #{e.message}"
      end
      think(2.0, 4.0)
    end
    raise GaveUp
  end

  def put(product, quantity) = ask('PUT', "/carts/#{@cart}/items/#{product}", { quantity: })

  def choose(product, quantity = 1)
    ask('GET', "/products/#{product}")
    think
    put(product, quantity)
    think
  end

  def check_out(code = nil) = ask('POST', "/carts/#{@cart}/checkout", { code: }).tap { think }
  def act(what, body = {}) = ask('POST', "/orders/#{@cart}/#{what}", body).tap { think }
  def pay(card = 'pm_card_visa') = act('pay', { card:, attempt: @attempt += 1 })
  def state = ask('GET', "/orders/#{@cart}")[:state]

  def await_parcel
    10.times do
      return true if state == 'shipped'

      think(1.5, 2.5)
    end
    false
  end

  def buy_lamp_or_vase
    choose(LAMP)
    if check_out[:error] == 'sold out'
      put(LAMP, 0)
      choose(VASE)
      check_out
    end
    pay
  end

  def buy_with(code, product, quantity = 1)
    ask('GET', "/wallets/#{code}")
    choose(product, quantity)
    check_out(code)[:state] == 'placed'
  end

  def ada
    buy_lamp_or_vase
    act('return') if await_parcel
  end

  def ben = buy_lamp_or_vase
  def cleo = buy_with('family-gift', MUG) && pay
  def dan = buy_with('family-gift', SCARF) && pay('pm_card_chargeDeclined') && pay
  def finn = buy_with('finn-credit', TEA, 2) && pay

  def eve
    choose(BOOK)
    check_out
    pay('pm_usBankAccount')
  end

  # Adds something in a second tab, and changes his mind after paying.
  def gus
    choose(SOCKS)
    tab = Thread.new do
      put(TEA, 1)
    rescue GaveUp
      nil
    end
    think(0.5, 1.5)
    check_out
    pay
    act('cancel')
    tab.join
  end

  # Is declined, and walks away.
  def hana
    choose(RUG)
    check_out
    pay('pm_card_insufficientFunds')
  end

  def visit
    think(0.0, 15.0)
    ask('GET', '/products')
    send(@name)
    puts "#{@name} leaves; the order is #{state}"
  rescue GaveUp
    puts "#{@name} gives up"
  end
end

people = %w[ada ben cleo dan eve finn gus hana].map.with_index(1) { |n, i| Customer.new(n, i) }
people.map { |customer| Thread.new { customer.visit } }.each(&:join)
