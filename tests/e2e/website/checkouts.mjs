// What usual checkouts ask of `drawproof bank`, where it must be as strict as Stripe, and what its report finds.
import assert from 'node:assert/strict';
import { soon } from './lottery.mjs';
import { all, clientOf, failure, paying, submit, wish, withBank } from './stripe.mjs';

const tea = { quantity: 1, price_data: { currency: 'eur', unit_amount: 1200, product_data: { name: 'Tea' } } };
const sessionOf = (stripe, more) =>
  stripe.checkout.sessions.create({ mode: 'payment', success_url: 'https://shop.example', line_items: [tea], ...more });

withBank('a customer is made, changed, found and deleted', [], async (stripe) => {
  const { id } = await stripe.customers.create({ email: 'a@shop.example', address: { city: 'Bern' }, metadata: { x: '1', y: '2' } });
  await stripe.customers.update(id, { email: 'b@shop.example', metadata: { x: '' } });
  const [found] = await all(stripe.customers.list({ email: 'b@shop.example' }));
  assert.deepEqual([found.id, found.address, found.metadata], [id, { city: 'Bern' }, { y: '2' }]);
  await stripe.customers.del(id);
  assert.equal((await stripe.customers.retrieve(id)).deleted, true);
  assert.deepEqual(await all(stripe.customers.list()), []);
  assert.equal((await failure(stripe.paymentIntents.create({ ...wish, customer: id }))).code, 'resource_missing');
});

withBank('a payment method pays again only for its customer', [], async (stripe) => {
  const card = async (token = 'tok_visa') => (await stripe.paymentMethods.create({ type: 'card', card: { token } })).id;
  const [customer, kept, loose] = [(await stripe.customers.create()).id, await card(), await card()];
  await stripe.paymentMethods.attach(kept, { customer });
  for (const list of [stripe.paymentMethods.list({ customer, type: 'card' }), stripe.customers.listPaymentMethods(customer)]) {
    assert.deepEqual((await all(list)).map((each) => each.id), [kept]);
  }
  for (const request of [paying(kept, { customer }), paying(kept, { customer, off_session: true }), paying(loose)]) {
    assert.equal((await stripe.paymentIntents.create(request)).status, 'succeeded');
  }
  for (const method of [kept, loose]) {
    assert.equal((await failure(stripe.paymentIntents.create(paying(method)))).param, 'payment_method');
  }
  assert.equal((await failure(stripe.paymentIntents.create(paying(await card('tok_chargeDeclined'))))).code, 'card_declined');
  await stripe.paymentMethods.detach(kept);
  const saved = await stripe.paymentIntents.create(paying('pm_card_mastercard', { customer, setup_future_usage: 'off_session' }));
  assert.deepEqual((await all(stripe.paymentMethods.list({ customer }))).map((each) => [each.id, each.card.brand]), [[saved.payment_method, 'mastercard']]);
});

withBank('a session takes prices, and gives its line items back', [], async (stripe) => {
  const product = (await stripe.products.create({ name: 'Teapot' })).id;
  const price = (await stripe.prices.create({ product, currency: 'eur', unit_amount: 1250, lookup_key: 'pot' })).id;
  const made = await sessionOf(stripe, { line_items: [{ price, quantity: 2 }, tea], customer_email: 'a@shop.example' });
  assert.deepEqual([made.amount_total, made.customer_email], [3700, 'a@shop.example']);
  const read = await stripe.checkout.sessions.retrieve(made.id, { expand: ['line_items.data.price.product'] });
  assert.deepEqual(read.line_items.data.map((item) => [item.quantity, item.price.product.name]), [[2, 'Teapot'], [1, 'Tea']]);
  assert.equal((await all(stripe.checkout.sessions.listLineItems(made.id, { limit: 1 }))).length, 2);
  assert.deepEqual((await all(stripe.prices.list({ lookup_keys: ['pot'], active: true }))).map((each) => each.id), [price]);
  await stripe.prices.update(price, { active: false });
  assert.equal((await failure(sessionOf(stripe, { line_items: [{ price, quantity: 1 }] }))).param, 'line_items[0]');
});

withBank('manual capture only authorises, also on the page of a session', [], async (stripe) => {
  const session = await sessionOf(stripe, { payment_intent_data: { capture_method: 'manual' } });
  await submit(session.url, { card: 'pm_card_visa' });
  const { payment_intent: ofSession, payment_status } = await stripe.checkout.sessions.retrieve(session.id, { expand: ['payment_intent'] });
  const held = await stripe.paymentIntents.create(paying('pm_card_visa', { capture_method: 'manual' }));
  assert.deepEqual([payment_status, ofSession.status, held.status, held.amount_capturable], ['unpaid', 'requires_capture', 'requires_capture', 1200]);
  assert.deepEqual(await all(stripe.balanceTransactions.list()), []);
  await failure(stripe.refunds.create({ payment_intent: held.id }));
  await failure(stripe.paymentIntents.capture(held.id, { amount_to_capture: 1201 }));
  const taken = await stripe.paymentIntents.capture(held.id, { amount_to_capture: 900 });
  assert.deepEqual([taken.status, taken.amount_received], ['succeeded', 900]);
  assert.equal((await stripe.refunds.create({ payment_intent: held.id })).amount, 900);
  await stripe.paymentIntents.cancel(ofSession.id);
  for (const { id } of [held, ofSession]) {
    assert.equal((await failure(stripe.paymentIntents.capture(id))).code, 'payment_intent_unexpected_state');
  }
});

withBank('an intent is updated until it is paid, and its events have a version', [], async (stripe) => {
  const { id } = await stripe.paymentIntents.create({ ...wish, allowed_payment_method_types: ['card'] });
  await stripe.paymentIntents.update(id, { amount: 1400, metadata: { order_id: '31' } });
  await failure(stripe.paymentIntents.confirm(id, { payment_method: 'pm_usBankAccount' }));
  const paid = await stripe.paymentIntents.confirm(id, { payment_method: 'pm_card_visa' });
  assert.deepEqual([paid.amount_received, paid.metadata.order_id], [1400, '31']);
  assert.equal((await failure(stripe.paymentIntents.update(id, { amount: 1 }))).code, 'payment_intent_unexpected_state');
  assert.equal((await stripe.paymentIntents.update(id, { description: 'Tea' })).description, 'Tea');
  assert.deepEqual(new Set((await all(stripe.events.list())).map((each) => each.api_version)), new Set(['2026-12-16.endive']));
});

withBank('test cards are declined with their reasons', [], async (stripe) => {
  for (const [request, reason] of [
    [paying('pm_card_radarBlock'), 'fraudulent'],
    [paying('pm_card_visa_chargeDeclinedInsufficientFunds'), 'insufficient_funds'],
    [paying('pm_card_chargeDeclinedExpiredCard'), 'expired_card'],
    [paying('pm_card_chargeCustomerFail'), 'generic_decline'],
    [paying('pm_card_authenticationRequired', { off_session: true }), 'authentication_required'],
    [paying('pm_card_threeDSecure2Required', { error_on_requires_action: true }), 'authentication_required'],
  ]) {
    const error = await failure(stripe.paymentIntents.create(request));
    assert.deepEqual([error.statusCode, error.decline_code], [402, reason]);
  }
});

withBank('what the bank cannot do is refused by its name', [], async (stripe) => {
  const pay = (more) => stripe.paymentIntents.create(paying('pm_card_visa', more));
  for (const [call, name] of [
    [() => pay({ currency: 'xyz' }), 'currency'],
    [() => pay({ currency: 'huf', amount: 200 }), 'amount'],
    [() => pay({ expand: ['amount'] }), 'expand'],
    [() => pay({ expand: ['review'] }), 'expand'],
    [() => pay({ capture_method: 'later' }), 'capture_method'],
    [() => pay({ confirmation_token: 'ctoken_1' }), 'confirmation_token'],
    [() => pay({ payment_method_options: { card: { capture_method: 'manual' } } }), 'payment_method_options[card][capture_method]'],
    [() => sessionOf(stripe, { discounts: [{ coupon: 'half' }] }), 'discounts'],
    [() => sessionOf(stripe, { line_items: [{ ...tea, tax_rates: ['txr_1'] }] }), 'line_items[0][tax_rates][0]'],
    [() => stripe.prices.create({ currency: 'eur', unit_amount: 1, recurring: { interval: 'day' } }), 'recurring'],
  ]) {
    const error = await failure(call());
    assert.deepEqual([error.statusCode, error.param], [400, name]);
  }
  assert.deepEqual(await all(stripe.charges.list()), []);
});

withBank('a transfer needs money', ['--funds', '100'], async (stripe) => {
  const send = (amount) => stripe.transfers.create({ amount, currency: 'eur', destination: 'acct_1' });
  assert.equal((await failure(send(101))).code, 'balance_insufficient');
  await send(60);
  assert.deepEqual((await stripe.balance.retrieve()).available, [{ amount: 40, currency: 'eur' }]);
  assert.equal((await failure(send(60))).code, 'balance_insufficient');
});

// `shop` makes the requests. `says`: null if the report must find nothing.
function reports(name, says, shop, ...options) {
  withBank(name, ['--report', ...options], async (stripe, bank) => {
    await shop(stripe, bank);
    const { code, printed } = await bank.stop();
    assert.equal(code, says ? 1 : 0, printed);
    assert.match(printed, says ?? /Nothing looks paid twice/);
  });
}
const payEach = (...each) => async (stripe) => {
  for (const { email, ...more } of each) {
    const customer = email && (await stripe.customers.create({ email })).id;
    await stripe.paymentIntents.create(paying('pm_card_visa', { customer, ...more }));
  }
};
const refundEach = (...each) => async (stripe) => {
  const payment_intent = (await stripe.paymentIntents.create(paying('pm_card_visa', { metadata: { order_id: '41' } }))).id;
  for (const metadata of each) { await stripe.refunds.create({ payment_intent, amount: 300, metadata }); }
};

reports('an order is found that two tries have paid, each with a new customer', /Paid twice: 12.00 eur, order_id 40/,
  payEach(...['1', '2'].map((attempt) => ({ email: 'a@shop.example', metadata: { order_id: '40', attempt } }))));
for (const name of ['payment_attempt', 'retryCount', 'ts']) {
  reports(`two tries are found that differ in ${name}`, /Paid twice/,
    payEach(...['1', '2'].map((n) => ({ description: `Order 5, try ${n}`, metadata: { order_id: '5', [name]: n } }))));
}
for (const [what, each] of Object.entries({
  metadata: ['1', '2'].map((part) => ({ metadata: { order_id: '43', part } })),
  description: ['deposit', 'rest'].map((description) => ({ description, metadata: { order_id: '43' } })),
  amount: [300, 900].map((amount) => ({ amount, metadata: { order_id: '43' } })),
})) {
  reports(`two charges of one order are found although their ${what} differs`, /--instalments/, payEach(...each));
  reports(`instalments whose ${what} differs are no finding`, null, payEach(...each), '--instalments');
}
reports('two customers with equal metadata are no finding', null,
  payEach(...['a', 'b'].map((name) => ({ email: `${name}@shop.example`, metadata: { purchase: 'ticket' } }))));
reports('a return is found that is refunded twice', /Refunded twice: 3.00 eur, order_id 41, reference return-7/,
  refundEach(...Array(2).fill({ order_id: '41', reference: 'return-7' })));
reports('two returns of one order are no finding', null,
  refundEach({ reference: 'return-8' }, { reference: 'return-9' }, { order_id: '41' }, { order_id: '41' }));
reports('a refund is found that is sent again after a lost answer', /1 refund looks like one that was made already/, async (stripe, bank) => {
  const impatient = clientOf(bank.port, { timeout: 1000 });
  await failure(impatient.paymentIntents.create(paying()));
  const { payment_intent } = await soon(async () => (await stripe.charges.list()).data[0]);
  for (const _ of [1, 2]) { await failure(impatient.refunds.create({ payment_intent, amount: 600 })); }
  await soon(async () => (await stripe.refunds.list()).data.length === 2);
}, '--faults', 'charged_then_silent=100');
