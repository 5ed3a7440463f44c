// A load test of the box office, as a team writes one for k6. It never retries.
import http from 'k6/http';
import { fail, sleep } from 'k6';

/* global __ENV, __VU */
const SHOP = __ENV.BASE_URL;
const CUSTOMERS = [
  { name: 'plain', quantity: 2 },
  { name: 'friend1', quantity: 1, voucher: 'FRIEND' },
  { name: 'friend2', quantity: 1, voucher: 'FRIEND' },
  { name: 'hasty', quantity: 2, closesTab: true },
  { name: 'unlucky', quantity: 1, cards: ['pm_card_chargeDeclined', 'pm_card_visa'] },
  { name: 'undecided', quantity: 2, cards: [], closesTab: true },
  { name: 'sorry', quantity: 2, returns: true },
];

export const options = {
  scenarios: { buy: { executor: 'per-vu-iterations', vus: CUSTOMERS.length, iterations: 1 } },
  thresholds: { http_req_failed: ['rate<0.2'] },
};

function think() {
  sleep(0.3 + 1.7 * Math.random());
}

function json(response) {
  if (response.status !== 200) {
    fail(`${response.url} answers ${response.status}`);
  }
  return response.json();
}

export default function () {
  const { name, quantity, voucher, cards = ['pm_card_visa'], closesTab, returns } = CUSTOMERS[__VU - 1];
  sleep(15 * Math.random());
  json(http.get(`${SHOP}/events/1`));
  const cart = json(http.post(`${SHOP}/carts`, JSON.stringify({ email: `${name}@example.com`, quantity, voucher })));
  think();
  const order = json(http.post(`${SHOP}/carts/${cart.id}/checkout`));
  const { intent } = json(http.post(`${SHOP}/orders/${order.id}/payment`));
  for (const card of cards) {
    think();
    http.post(`https://api.stripe.com/v1/payment_intents/${intent}/confirm`, { payment_method: card },
      { headers: { Authorization: 'Bearer sk_test_1' } });
  }
  if (closesTab) {
    return;
  }
  sleep(0.1 + 0.4 * Math.random());
  const { tickets } = json(http.get(`${SHOP}/orders/${order.id}/thanks`));
  if (returns && tickets.length > 0) {
    think();
    json(http.post(`${SHOP}/tickets/${tickets[0]}/return`));
  }
}
