require "openssl"
require "/app/models"

class Shop
  ROUTES = []

  def self.route(line, &handler) = ROUTES << [/\A#{line.gsub(/:\w+/, '([\\w-]+)')}\z/, handler]

  route("GET /health") { { ok: true } }
  route("GET /records") { Pages.fetch("catalogue") { Record.order(:id).map(&:page) } }
  route("GET /records/:id") { |id| Pages.fetch("record:#{id}") { Record.find(id).page } }
  route("GET /gift-cards/:code") { |code| GiftCard.find_by!(code:).slice(:balance) }

  route "PUT /carts/:token" do |token|
    Cart.create_or_find_by!(token:) { _1.address = @form.fetch("address") }.slice(:token)
  end

  route "PUT /carts/:token/items/:record" do |token, record_id|
    quantity = Integer(@form.fetch("quantity"))
    raise Refused, "at most five of a record" unless quantity.between?(1, 5)

    cart = Cart.find_by!(token:)
    cart.edit { cart.cart_items.find_or_initialize_by(record_id: Record.find(record_id).id).update!(quantity:) }
    { quantity: }
  end

  route "PUT /carts/:token/gift-card" do |token|
    cart = Cart.find_by!(token:)
    card = GiftCard.find_by!(code: @form.fetch("code"))
    cart.edit { cart.update!(gift_code: card.code) }
    card.slice(:balance)
  end

  route("POST /carts/:token/checkout") { |token| Cart.find_by!(token:).check_out.page }
  route("GET /orders/:id") { |id| Order.find(id).page }
  route("POST /orders/:id/cancel") { |id| Order.find(id).tap(&:cancel).page }

  route "POST /orders/:id/payments" do |id|
    Order.find(id).tap { _1.pay(@form.fetch("card"), @env.fetch("HTTP_IDEMPOTENCY_KEY")) }.page
  end

  route "POST /orders/:id/returns" do |id|
    order = Order.find(id)
    order.with_lock do
      raise Refused, "the order has not been shipped" unless order.state == "shipped"

      line = order.lines.find_by!(record_id: @form.fetch("record"))
      Return.find_or_create_by!(line_id: line.id) { _1.state = "announced" }.slice(:id, :state)
    end
  end

  route "POST /webhooks/bank" do
    signature = @env.fetch("HTTP_STRIPE_SIGNATURE").split(",").to_h { _1.split("=", 2) }
    expected = OpenSSL::HMAC.hexdigest("SHA256", "whsec_test", "#{signature['t']}.#{@body}")
    raise Refused, "wrong signature" unless OpenSSL.secure_compare(expected, signature.fetch("v1"))

    order = Order.find_by(intent: @form.dig("data", "object", "id"))
    BankEvent.transaction do
      next if order.nil? || BankEvent.exists?(event: @form["id"])

      BankEvent.create!(event: @form["id"])
      order.settle if @form["type"] == "payment_intent.succeeded"
      order.decline if @form["type"] == "payment_intent.payment_failed"
    end
    { ok: true }
  end

  route("GET /admin/records/:id") { |id| Record.find(id).slice(:title, :price, :on_hand, :revision) }
  route("POST /admin/returns/:id/receive") { |id| Return.find(id).tap(&:receive).slice(:id, :state) }

  # The revision counts edits of the form, not sales.
  route "PUT /admin/records/:id" do |id|
    Record.transaction do
      record = Record.lock.find(id)
      raise Refused, "the record has been edited since" unless record.revision == @form.fetch("revision")

      fields = bug?(:stale_form) ? %w[title price on_hand] : %w[title price]
      record.update!(@form.slice(*fields).merge("revision" => record.revision + 1))
      record.page
    end
  end

  route "POST /admin/records/:id/deliveries" do |id|
    Record.transaction do
      record = Record.lock.find(id)
      unless Delivery.exists?(note: @form.fetch("note"))
        delivery = Delivery.create!(note: @form["note"], record_id: record.id, quantity: @form.fetch("quantity"))
        record.move(shelf: delivery.quantity)
      end
      record.page
    end
  end

  route "POST /admin/records/:id/release" do |id|
    record = Record.find(id)
    fresh = record.with_lock do
      next false if record.released

      record.update!(released: true)
      Job.add("release", record.id) unless bug?(:late_enqueue)
      true
    end
    Job.add("release", record.id) if fresh && bug?(:late_enqueue)
    record.page
  end

  def self.call(env)
    status, body = new.serve(env)
    text = JSON.generate(body)
    [status, { "Content-Type" => "application/json", "Content-Length" => text.bytesize.to_s }, [text]]
  end

  def serve(env)
    @env = env
    @body = env["rack.input"].read
    @form = @body.empty? ? {} : JSON.parse(@body)
    line = "#{env['REQUEST_METHOD']} #{env['PATH_INFO']}"
    pattern, handler = ROUTES.find { |candidate, _| candidate.match?(line) }
    handler ? [200, instance_exec(*pattern.match(line).captures, &handler)] : [404, { error: "no such page" }]
  rescue Refused => e
    [409, { error: e.message }]
  rescue ActiveRecord::RecordNotFound
    [404, { error: "not found" }]
  rescue KeyError, JSON::ParserError => e
    [400, { error: e.message }]
  rescue StandardError => e
    warn "#{line}: #{e.class}: #{e.message}"
    [503, { error: "try again" }]
  ensure
    ActiveRecord::Base.clear_active_connections!
  end
end

run Shop
