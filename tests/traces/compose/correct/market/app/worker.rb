# Runs the queued jobs and the periodic ones. Any job may run more than once.
require_relative 'models'

PAY_WITHIN = 20

module Jobs
  def self.ship(id)
    order = Order[id]
    order.when_in('paid') { order.update(state: 'packing') }
    return unless order.state == 'packing'

    key = bug?(:second_label) ? {} : { 'Idempotency-Key' => "parcel-#{id}" }
    label = Remote.good(Remote.json('carrier', 'POST', '/labels', { reference: order.token }, key))
    order.when_in('packing') do
      order.update(state: 'shipped', label: label[:id])
      order.shares.each { |seller, amount| Seller.book(seller, "sale-#{id}", amount) }
    end
  end

  # Stops the payment of a cancelled or returned order, or refunds it.
  def self.give_back(id)
    order = Order[id]
    case Bank.get("payment_intents/#{order.intent}")[:status]
    when 'canceled' then nil
    when 'processing' then raise Busy
    when 'succeeded'
      form = { payment_intent: order.intent, 'metadata[refund]' => order.token }
      order.update(refund: Bank.post('refunds', "refund-#{id}", form)[:id])
    else Bank.post("payment_intents/#{order.intent}/cancel", nil)
    end
  end

  def self.pay_out(id)
    payout = Payout[id]
    return if payout.transfer

    reference = "payout-#{id}"
    Seller.book(payout.seller_id, reference, -payout.amount)
    form = { amount: payout.amount, currency: 'eur', destination: payout.seller.account,
             'metadata[reference]' => reference }
    payout.update(transfer: Bank.post('transfers', reference, form)[:id])
  rescue Remote::Refused
    Seller.book(payout.seller_id, "#{reference}-back", payout.amount) if bug?(:payout_put_back)
    raise
  end

  def self.top_up(id)
    top_up = TopUp[id]
    return if top_up.intent

    intent = top_up.wallet.charge("top-up-#{id}", 'metadata[reference]' => "top-up-#{id}")
    DB.transaction do
      first = top_up.this.where(intent: nil).update(intent:) == 1
      Wallet.add(top_up.wallet_id, top_up.amount) if first
    end
  end
end

def work
  while (job = Job.take)
    done = guarded(job.kind) { Jobs.public_send(job.kind, job.subject) }
    done ? job.this.delete : job.this.update(run_at: from_now([job.tries * 2, 10].min))
  end
end

def expire_orders
  Order.where(state: 'placed').where(Sequel[:placed_at] < from_now(-PAY_WITHIN)).all.each do |order|
    guarded('expire') { order.expire }
  end
end

def plan_payouts
  Seller.where { balance > 0 }.all.each do |seller|
    DB.transaction do
      next unless seller.lock!.balance.positive?
      next unless Payout.where(seller_id: seller.id, transfer: nil).empty?

      Job.enqueue('pay_out', Payout.create(seller_id: seller.id, amount: seller.balance).id)
    end
  end
end

def recharge_wallets
  Wallet.exclude(card: nil).where { balance < Wallet::LOW }.all.each do |wallet|
    bug?(:recharge_again) ? recharge_at_once(wallet) : plan_top_up(wallet)
  end
end

def recharge_at_once(wallet)
  intent = wallet.charge(SecureRandom.uuid)
  DB.transaction do
    TopUp.create(wallet_id: wallet.id, amount: Wallet::TOP_UP, intent:)
    Wallet.add(wallet.id, Wallet::TOP_UP)
  end
end

def plan_top_up(wallet)
  DB.transaction do
    next unless wallet.lock!.balance < Wallet::LOW
    next unless TopUp.where(wallet_id: wallet.id, intent: nil).empty?

    Job.enqueue('top_up', TopUp.create(wallet_id: wallet.id, amount: Wallet::TOP_UP).id)
  end
end

def guarded(name)
  yield
  true
rescue StandardError => e
  puts "#{name}: #{e.class}: #{e.message.lines.first}"
  false
end

def every(seconds, task)
  Thread.new do
    loop do
      guarded(task) { send(task) }
      sleep seconds
    end
  end
end

[every(1, :work), every(1.7, :work), every(5, :expire_orders), every(6, :plan_payouts),
 every(4, :recharge_wallets)].each(&:join)
