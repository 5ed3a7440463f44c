// People without a browser, and operators at a terminal.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { patience_ms, soon } from './lottery.mjs';
import { password } from './security.mjs';

// It does not hold up the tests that run meanwhile.
export const run = (...words) => new Promise((resolve) => execFile(process.env.DRAWPROOF, words, { timeout: patience_ms },
  (error, stdout, stderr) => resolve({ status: error ? error.code : 0, stdout, stderr })));
export const signed = ['--by', 'sue', '--reason', 'a test'];

// Resolves to what it has printed.
export async function succeed(...words) {
  const { status, stdout, stderr } = await run(...words);
  assert.equal(status, 0, stdout + stderr);
  return stdout;
}

export const unescaped = (html) => html.replace(/&(lt|gt|quot|#39|amp);/g, (_, name) => ({ lt: '<', gt: '>', quot: '"', '#39': "'", amp: '&' })[name]);

// A browser without scripts. It keeps its cookies, and follows no redirect to another page.
export function visitorOf(site) {
  const cookies = new Map();
  const ask = async (path, body, headers = {}) => {
    const answer = await fetch(site.url + path, { method: body ? 'POST' : 'GET', body, redirect: 'manual',
      headers: { cookie: [...cookies.values()].join('; '), ...headers } });
    for (const line of answer.headers.getSetCookie()) { cookies.set(line.split('=')[0], line.split(';')[0]); }
    const html = new TextDecoder('utf-8', { fatal: true }).decode(await answer.arrayBuffer());
    const next = new URL(answer.headers.get('location') ?? '/', site.url);
    const good = next.searchParams.get('told');
    const said = good ?? next.searchParams.get('said') ?? unescaped(html.match(/role="alert">([^<]*)/)?.[1] ?? '');
    if (!body && next.searchParams.has('form')) { return ask(next.pathname + next.search); }  // the same page, with its key
    return { status: answer.status, html, path: next.pathname, good, said };
  };
  // The hidden fields of the first form on the page that has this action.
  const form = async (page, action = page) => {
    const inside = (await ask(page)).html.split(`action="${action}"`)[1].split('</form>')[0];
    return Object.fromEntries([...inside.matchAll(/type="hidden" name="(\w+)" value="([^"]*)"/g)].map(([, name, value]) => [name, unescaped(value)]));
  };
  // A Buffer is sent as the bytes that it has.
  const post = (action, fields) => ask(action, Object.entries(fields).map(([name, value]) =>
    `${name}=${Buffer.isBuffer(value) ? value.toString('hex').replace(/../g, '%$&') : encodeURIComponent(value)}`).join('&'));
  return {
    get: ask, form, post,
    send: async (page, action, fields) => post(action, { ...await form(page, action), ...fields }),
    order: async (what, body = {}) => {
      const { status, html } = await ask(`/v1/${what}`, JSON.stringify(body), { 'idempotency-key': randomUUID() });
      return { status, ...JSON.parse(html) };
    },
    read: async (what) => JSON.parse((await ask(`/v1/${what}?level=linear`)).html),
  };
}

// Somebody who has signed up, or else signed in.
export async function customerOf(site, name, secret = password) {
  const user = visitorOf(site);
  await soon(async () => (await user.send('/sign-in', '/sign-up', { name, password: secret }).catch(() => ({}))).status === 303);
  user.reserve = async (sku) => {
    const { next } = JSON.parse((await user.get('/v1/calendar')).html);
    return user.order('holds', { draw: `six-${next + 1}`, sku, count: 1, seen_available: 0, seen_version: 0 });
  };
  // These two resolve to the id of the purchase.
  user.beginToPay = async (card, sku = 'lucky') => {
    const purchase = await soon(async () => (await user.reserve(sku)).purchase);
    await user.order(`purchases/${purchase}/pay`, { card });
    return purchase;
  };
  user.buy = async (card = 'tok_visa', sku = 'lucky') => {
    const purchase = await user.beginToPay(card, sku);
    await user.awaitState(purchase, 'CONFIRMED');
    return purchase;
  };
  user.awaitState = (purchase, state) => soon(async () => (await user.read(`purchases/${purchase}`)).state === state);
  user.balance = async () => (await user.read('balance')).balance;
  user.withdraw = (amount, account = 'acct_1') => user.send('/payouts', '/payouts', { amount, account, password: secret });
  user.awaitWords = (words) => soon(async () => (await user.get('/account')).html.includes(words));
  return user;
}
