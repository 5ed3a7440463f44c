// People pay on the page of a payment provider, and staff look after their money.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { drawproof, freePort, newClock, newPerson, pay, reserve, seldom_s, soon, startBank, startBrowser, startLottery } from './lottery.mjs';
import { prepareAct, staffMember } from './phone.mjs';
import { turnFactorOn } from './security.mjs';

const folder = 'data/provider';
const confirmWithin_s = 150;  // a clock that is ahead by this still accepts the provider's signed events
const clock = newClock('data/provider.clock');
let bank;
let lottery;
let browser;

before(async () => {
  const port = await freePort();
  bank = await startBank(['--day', '1', '--funds', '100000000', '--report', '--data', 'data/provider-bank', '--events', `http://127.0.0.1:${port}/v1/payment-events`]);
  writeFileSync('data/keys', 'sk_test_1\nwhsec_test\n');
  lottery = await startLottery(folder, seldom_s, ['--payments', bank.url, '--payments-key-file', 'data/keys',
    '--confirm-within', String(confirmWithin_s), '--reconcile-every', '1', '--password-memory', '1'], clock.env, port);
  browser = await startBrowser();
});

after(async () => {
  await browser.close();
  assert.deepEqual([await lottery.stop(), (await bank.stop()).code], [0, 0]);
  for (const [folders, said, code] of [[[folder, 'data/provider-bank'], /the provider's records/, 0], [[folder], /payments were not checked/, 6]]) {
    const audit = drawproof('audit', ...folders);
    assert.match(audit.stdout, said);
    assert.equal(audit.status, code, audit.stdout);
  }
  assert.match(drawproof('serve', '--data', folder, '--listen', `127.0.0.1:${await freePort()}`).stderr, /Start it with --payments/);
});

function staff(...words) {
  const signed = ['refund', 'decide'].includes(words[0]) ? ['--by', 'sue', '--reason', 'a test'] : [];
  const { stdout, stderr } = drawproof('payments', ...words, ...signed, '--data', folder);
  return stdout + stderr;
}

// Resolves to the id of the purchase, on the provider's page.
async function goToPay(page, number) {
  await page.goto('/');
  await reserve(page, number);
  const purchase = page.url().split('/').at(-1);
  await page.screenshot({ path: 'provider-reserved.png', fullPage: true });
  await pay(page);
  await page.waitForURL(`${bank.url}/pay/*`);
  return purchase;
}

async function payWith(page, card) {
  await page.check(`text=${card}`);
  await page.click('button:has-text("Pay 2.00 EUR")');
}

for (const javaScriptEnabled of [true, false]) {
  test(`a card is declined, another one is confirmed at its bank, ${javaScriptEnabled ? 'with' : 'without'} scripts`, async () => {
    const { page, complaints } = await newPerson(browser, lottery, { javaScriptEnabled });
    await goToPay(page, '123456');
    await payWith(page, 'one that is declined');
    await page.waitForSelector('text=Your card was declined');
    await page.screenshot({ path: 'provider-page.png', fullPage: true });
    await payWith(page, 'asks you to confirm');
    await page.click('button:has-text("Confirm")');
    await page.waitForSelector('text=It is paid');
    assert.deepEqual(complaints, []);
  });
}

test('forms may lead to the provider and nowhere else, and an unsigned event is refused', async () => {
  const policy = (await fetch(lottery.url)).headers.get('content-security-policy');
  assert.ok(policy.includes(`; form-action 'self' ${bank.url}; `) && policy.split(bank.url).length === 2, policy);
  assert.equal((await fetch(`${lottery.url}/v1/payment-events`, { method: 'POST', body: '{}' })).status, 400);
});

test('who comes back unpaid can go on, and gets his ticket although he closes the window', async () => {
  const { page, context } = await newPerson(browser, lottery);
  const purchase = await goToPay(page, '222222');
  await page.click('text=Back to the shop');
  await page.waitForSelector('text=Waiting for your payment');
  await page.screenshot({ path: 'provider-waiting.png', fullPage: true });
  const url = await page.getAttribute('#pay-at', 'href');
  await context.close();
  await fetch(url, { method: 'POST', body: 'card=pm_card_visa', redirect: 'manual' });
  await soon(() => staff('show', purchase).includes('CONFIRMED'));
});

test('staff follow the money and refund it; a refund that fails, a dispute, and then a payout', async () => {
  const { page, name } = await newPerson(browser, lottery);
  const buy = async (card) => {
    const purchase = await goToPay(page, '444444');
    await payWith(page, card);
    await page.waitForSelector('text=It is paid');
    return purchase;
  };
  const purchase = await buy('refunds fail');
  await soon(() => /Intent pi_.*\n.*fee of 0.28.*\nIt is part of the payout po_/.test(staff('show', purchase)));
  assert.match(staff('refund', purchase) + staff('refund', purchase), /is refunded/);
  await soon(() => /refund re_\w+: FAILED/.test(staff('show', purchase)));
  await buy('disputes the charge');
  const dispute = (await soon(() => staff().match(/dp_\w+/)))[0];
  const payOut = async () => {
    await page.goto('/account');
    assert.equal(await page.textContent('.balance'), '€2.00');
    await page.click('a:text-is("Pay out")');
    await page.fill('#iban', 'acct_mine');
    await page.fill('#payout-password', 'correct horse battery');
    await page.click('button:has-text("Pay out")');
  };
  await payOut();
  await page.waitForSelector('.message:has-text("Payouts wait")');
  await page.screenshot({ path: 'provider-account.png', fullPage: true });
  // As a manager he may not settle what concerns himself.
  assert.equal(drawproof('staff', 'role', name, 'manager', '--by', 'owner', '--reason', 'hired', '--data', folder).status, 0);
  await turnFactorOn(page);
  const isRefused = async (deed, data) => {
    const answer = await page.request.post(`/v1/staff/${deed}`, { headers: { 'idempotency-key': deed }, data: { ...data, reason: 'mine' } });
    assert.deepEqual([answer.status(), (await answer.json()).detail], [403, 'This concerns yourself. Please ask a colleague.'], deed);
  };
  await isRefused('decide', { dispute });
  await isRefused('refund', { purchase });
  await isRefused('mark', { customer: name, mark: 'verified', value: 'yes' });
  assert.match(staff('decide', dispute), /Decided by sue: a test/);
  await payOut();
  await page.waitForSelector('.history .paid_out:has-text("acct_mine")');
  const { rows } = await (await page.request.get('/v1/history')).json();
  await isRefused('return', { payout: JSON.parse(rows.find((row) => row.kind === 'paid_out').payload).payout });
  assert.match(staff(), /Nothing waits for staff/);
  assert.match(staff('refund', 'p1.99'), /does not know p1.99/);
  await page.goto(bank.url);
  await page.screenshot({ path: 'provider-overview.png', fullPage: true });
});

test('a stop of sales ends a payment that has begun', async () => {
  const { page } = await newPerson(browser, lottery);
  const purchase = await goToPay(page, '555555');
  const manager = await staffMember(browser, { ...lottery, data: folder }, 'manager');
  const press = async (words) => {
    await (await prepareAct(manager.page, '', words)).click();
    await manager.page.waitForSelector('.message.good');
  };
  await press('Stop sales');
  await soon(() => /CANCELLED|FAILED/.test(staff('show', purchase)), 30000);
  await payWith(page, 'one that works');
  await page.waitForSelector('text=This payment has expired');
  await page.click('text=Back to the shop');
  await page.waitForSelector('text=Sales are stopped');
  await press('Resume sales');
});

// The last test, because it leaves the lottery's clock ahead, and codes of a second factor no longer fit.
test('who walks away loses the ticket, and cannot pay afterwards', async () => {
  const { page } = await newPerson(browser, lottery);
  const purchase = await goToPay(page, '333333');
  clock.set(clock.now_s() + confirmWithin_s);
  await soon(() => staff('show', purchase).includes('CANCELLED'));
  await payWith(page, 'one that works');
  await page.waitForSelector('text=This payment has expired');
  await page.click('text=Back to the shop');
  await page.waitForSelector('text=Nothing was charged');
});
