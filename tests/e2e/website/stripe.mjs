// What the suites share in which Stripe's client calls `drawproof bank`.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import Stripe from 'stripe';
import { startBank } from './lottery.mjs';

export const wish = { amount: 1200, currency: 'eur' };
export const paying = (method = 'pm_card_visa', more = {}) => ({ ...wish, payment_method: method, confirm: true, ...more });
export const clientOf = (port, options = {}, key = 'sk_test_1') =>
  new Stripe(key, { host: '127.0.0.1', port, protocol: 'http', maxNetworkRetries: 0, ...options });
export const failure = (call) => call.then(() => assert.fail('it has succeeded'), (error) => error);
export const all = (list) => list.autoPagingToArray({ limit: 1000 });
export const submit = (url, form) => fetch(url, { method: 'POST', body: new URLSearchParams(form), redirect: 'manual' });

// A test with a bank of its own.
export function withBank(name, options, body) {
  test(name, async () => {
    const bank = await startBank(['--day', '1', ...options]);
    try {
      await body(clientOf(bank.port), bank);
    } finally {
      await bank.stop();
    }
  });
}
