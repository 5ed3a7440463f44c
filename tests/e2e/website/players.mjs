// What a player needs on a bad day: old tickets, a way back into the account, and no loss to a thief.
import assert from 'node:assert/strict';
import { connect } from 'node:net';
import { after, before, describe, test } from 'node:test';
import { newPerson, seldom_s, soon, startBrowser, startLottery, startLotteryWithDraws } from './lottery.mjs';
import { codeOf, password } from './security.mjs';
import { customerOf, signed, succeed, visitorOf } from './visitor.mjs';

const data = 'data/players';
const options = ['--password-memory', '1'];
let lottery;
let quick;

before(async () => {
  [lottery, quick] = await Promise.all([startLottery(data, seldom_s, options), startLotteryWithDraws('data/quick-draws', options)]);
});

after(async () => {
  await quick.stop();
  assert.equal(await lottery.stop(), 0);
  await succeed('audit', data);
});

const recover = (name, code) => visitorOf(lottery).send('/recover', '/recover', { name, code, new_password: 'another long phrase' });
const codesIn = (text) => text.match(/\b(\w{5}-){3}\w{5}\b/g);

describe('a player', { concurrency: true }, () => {
  test('finds each of 111 tickets', async () => {
    const ada = await customerOf(lottery, 'collector');
    const missing = new Set();
    await Promise.all([0, 1, 2].map(async () => {
      for (let i = 0; i < 37; ++i) { missing.add(await ada.buy()); }
    }));
    for (let path = '/account'; path;) {
      const { html } = await ada.get(path);
      assert.match(html, /<h3><a href="\/draws\/.*class="when"><time[^>]*>\d{4}-\d\d-\d\d/);
      [...html.matchAll(/href="\/purchases\/([^"]+)"/g)].forEach(([, id]) => missing.delete(id));
      path = html.match(/href="(\/history\/\d+)"/)?.[1];
    }
    assert.equal(missing.size, 0);
  });

  test('gets recovery codes with the account, and a new one from staff', async () => {
    const codes = codesIn((await (await customerOf(lottery, 'forgetful')).get('/welcome')).html);
    assert.equal(new Set(codes).size, 10);
    const other = visitorOf(lottery);
    await other.send('/sign-in', '/sign-in', { name: 'forgetful', password });
    assert.equal((await other.get('/welcome')).status, 303);
    assert.ok((await recover('forgetful', codes[3])).good);
    const [code] = codesIn(await succeed('staff', 'reset', 'Forgetful', '--data', data, ...signed));
    assert.equal((await recover('forgetful', codes[4])).status, 400);
    assert.ok((await recover('forgetful', code)).good);
  });

  test('needs the password for a new destination only', async () => {
    const ada = await customerOf(lottery, 'winner');
    await succeed('payments', 'correct', 'gift', '--customer', 'winner', '--amount', '90', '--data', data, ...signed);
    const withdraw = (account, secret) => ada.send('/payouts', '/payouts', { amount: '€20', account, password: secret });
    assert.match((await withdraw('mine', '')).html, /needs your password.*value="€20".*value="mine"/);
    assert.match((await withdraw('mine', 'a guess')).said, /do not fit/);
    assert.ok((await withdraw('mine', password)).good);
    assert.ok((await withdraw('mine', '')).good);
    assert.equal((await ada.order('payouts', { amount: 100, account: 'of a thief' })).error, 'password_needed');
    assert.equal(await ada.balance(), 5000);
  });

  test('may be José, with umlauts in the password and spaces in the number', async () => {
    await customerOf(lottery, 'José', 'grüne Gärten'.normalize('NFC'));
    const jose = await customerOf(lottery, 'JOSÉ'.normalize('NFD'), 'grüne Gärten'.normalize('NFD'));
    const { path } = await jose.send('/', '/buy', { number: ' 095 612' });
    assert.equal((await jose.read(path.slice(1))).sku, '095612');
    await jose.send('/several', '/several', { numbers: '12 34 56 654321, 000 001', lucky: '0' });
    assert.deepEqual((await jose.read('purchases')).purchases.map((it) => it.sku).sort(), ['000001', '095612', '123456', '654321']);
    await succeed('staff', 'verified', 'José', 'yes', '--data', data, ...signed);
    assert.ok((await jose.send('/account', '/sign-out')).status === 303 && (await jose.get('/v1/balance')).status === 401);
  });

  test('keeps the digits that were typed when the draw closes', async (t) => {
    const browser = await startBrowser();
    t.after(() => browser.close());
    const { page } = await newPerson(browser, quick);
    const field = page.locator('section.sale .number');
    const first = await field.getAttribute('id');
    await field.fill('12 34 56');
    await quick.draw(quick.firstDraw);
    await page.evaluate((ahead_ms) => {  // the page's countdown runs out too
      const now = Date.now;
      Date.now = () => now() + ahead_ms;
    }, Math.round(quick.now_s() * 1000 - Date.now()));
    await soon(async () => await field.getAttribute('id') !== first);
    assert.equal(await field.inputValue(), '12 34 56');
    await field.press('Enter');
    await page.waitForSelector('.purchase [aria-label="123456"]');
  });

  test('is not robbed by guesses at the second factor, across restarts', async () => {
    let site = await startLottery('data/guesses', seldom_s, options);
    const owner = await customerOf(site, 'guarded');
    const { html } = await owner.get('/security');
    const [key, salt] = [html.match(/id="secret">([^<]*)/)[1], html.match(/name="salt" value="(\w+)"/)[1]];
    assert.ok((await owner.send('/security', '/security/factor', { password, salt, code: codeOf(key) })).good);
    const guess = async (code) => (await visitorOf(site).send('/sign-in', '/sign-in', { name: 'guarded', password, code })).said;
    for (let restarts = 0; restarts < 2; ++restarts) {
      for (let i = 0; i < 5; ++i) { assert.match(await guess(codeOf(key, 100 + i)), /Please enter the code/); }
      await site.stop();
      site = await startLottery('data/guesses', seldom_s, options);
      await soon(async () => (await fetch(`${site.url}/readyz`)).ok);
    }
    const said = await guess(codeOf(key, 1));
    await site.stop();
    assert.match(said, /Too many wrong codes/);
  });
});

test('caches get a 304, and the plain check of HAProxy a 200', async () => {
  const url = `${quick.url}/v1/results/${quick.firstDraw}`;
  await quick.draw(quick.firstDraw);
  await soon(async () => (await (await fetch(url)).json()).state === 'SETTLED');
  const tag = await soon(async () => (await fetch(url)).headers.get('etag'));
  for (const [sent, status] of [[tag, 304], [`"old", W/${tag}`, 304], ['"old"', 200]]) {
    assert.equal((await fetch(url, { headers: { 'if-none-match': sent } })).status, status);
  }
  const socket = connect(new URL(lottery.url).port, '127.0.0.1');
  socket.write('OPTIONS / HTTP/1.0\r\n\r\n');
  assert.match(String(await new Promise((resolve) => socket.once('data', resolve))), /^HTTP\/1\.. 200/);
  socket.destroy();
});
