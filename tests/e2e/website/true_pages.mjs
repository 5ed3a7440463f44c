// A page says what is true now, to visitors, players and staff, and keeps what they have typed.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { buy, choose, newPage, newPerson, reserve, seldom_s, soon, soundPage, startBrowser, startLottery, startLotteryWithDraws } from './lottery.mjs';
import { balanceOf, phone, playerWith, prepareAct, staffMember } from './phone.mjs';
import { codeOf, password, send } from './security.mjs';
import { signed, succeed } from './visitor.mjs';

const data = 'data/true-pages';
const options = ['--password-memory', '1'];
let lottery;
let quick;
let browser;

before(async () => {
  [lottery, quick] = await Promise.all([startLottery(data, seldom_s, options), startLotteryWithDraws('data/true-draws', options)]);
  lottery.data = data;
  browser = await startBrowser();
});

after(async () => {
  await browser.close();
  assert.deepEqual(await Promise.all([lottery.stop(), quick.stop()]), [0, 0]);
});

// As after a live update.
async function renew(page) {
  await page.evaluate(() => {
    document.querySelector('main').dataset.old = '';
    dispatchEvent(new PageTransitionEvent('pageshow', { persisted: true }));
  });
  await page.waitForSelector('main:not([data-old])');
}

test('visitors get the numbers without signing in, and a basket says that its draw has closed', async () => {
  const [home, draw] = await Promise.all([0, 1].map(() => newPage(browser, { baseURL: quick.url, ...phone })));
  await Promise.all([home.goto('/'), draw.goto(`/draws/${quick.firstDraw}`)]);
  const { page } = await newPerson(browser, quick, phone);
  await page.goto('/several');
  await send(page, { numbers: '121212 343434' }, 'Reserve them');
  await page.waitForSelector('.page-basket .left:has-text(":")');
  await quick.draw(quick.firstDraw);
  await Promise.all([home.waitForSelector('.results .digits'), draw.waitForSelector('#drawn')]);
  await Promise.all([home, draw].map((each) => each.waitForSelector('#spoken:has-text("The number that was drawn")', { state: 'attached' })));
  await page.waitForSelector('text=The sale for their draw has ended');
  assert.equal(await page.locator('main button').count(), 0);
  await soundPage(page, 'lapsed');
  await page.click('text=Reserve these numbers again');
  assert.equal(await page.inputValue('#numbers'), '121212 343434');
});

test('the error of a declined card goes when the ticket is paid in another tab', async () => {
  const { page, context } = await newPerson(browser, lottery, phone);
  await reserve(page, '123456');
  const other = await context.newPage();
  await other.goto(page.url());
  await page.check('text=declined');
  await page.click('button:has-text("Pay €2.00")');
  await page.waitForSelector('text=/nothing was charged/i');
  await other.reload();
  await other.click('button:has-text("Pay €2.00")');
  await page.waitForSelector('text=It is paid');
  assert.equal(await page.locator('.message').count(), 0);
});

test('a refusal stays through a live update, with the number that was typed', async () => {
  const { page, name } = await newPerson(browser, lottery, phone);
  await succeed('staff', 'blocked', name, 'yes', '--data', data, ...signed);
  await (await choose(page, '654321')).click();
  await page.waitForSelector('.message[role=alert]:focus');
  await renew(page);
  assert.match(await page.innerText('.message[role=alert]'), /blocked/);
  assert.equal(await page.inputValue('details.sale .number'), '654321');
});

test('the countdown follows the clock of the server', async () => {
  const { page, context } = await newPerson(browser, lottery, phone);
  await context.addInitScript(() => {
    const now = Date.now;
    Date.now = () => now() - 600000;
  });
  await page.reload();
  await reserve(page, '222222');
  assert.match(await page.innerText('.purchase .left'), /\b[0-5]:\d\d/);
});

test('the history adds up to the balance, also after a payout that fails', async () => {
  const player = await playerWith(browser, lottery, '20');
  const { page } = player;
  await buy(page, '333333');
  await page.goto('/');
  await reserve(page, '333334');
  await page.click('text=/^Pay from your balance/');
  await page.waitForSelector('text=It is paid');
  for (const [account, said] of [['my account', '.message.good:has-text("is made")'], ['declined', '.message:has-text("did not go through")']]) {
    await page.goto('/payouts');
    await send(page, { amount: '5', iban: account, 'payout-password': password }, 'Pay out');
    await page.waitForSelector(said);
  }
  await soundPage(page, 'history-phone');
  const amounts = await page.locator('.history .amount').allInnerTexts();
  const sum = amounts.reduce((all, text) => all + Number(text.replace('−', '-').replace(/[€.+]/g, '')), 0);
  assert.deepEqual([sum, await balanceOf(player)], [1300, 1300]);
});

test('signing in leads to the page that was asked for, and a failed sign-up can be loaded again', async () => {
  const { name } = await newPerson(browser, lottery);
  const page = await newPage(browser, { baseURL: lottery.url, ...phone });
  await page.goto('/limits');
  await send(page, { 'up-name': name, 'up-password': 'another fine horse' }, 'Create an account');
  assert.equal(await page.inputValue('#up-name'), name);
  assert.equal((await page.reload()).status(), 200);
  assert.equal((await page.request.get('/sign-up')).status(), 200);
  await send(page, { 'in-name': name, 'in-password': password }, 'Sign in');
  assert.equal(new URL(page.url()).pathname, '/limits');
});

test('a mistyped password keeps the key of a second factor, and a double click gives one set of recovery codes', async () => {
  const { page, name } = await newPerson(browser, lottery, phone);
  await page.goto('/security');
  const form = await page.locator('form[action="/security/codes"]').evaluate((it) => Object.fromEntries(new FormData(it)));
  const ask = async () => (await (await page.request.post('/security/codes', { form: { ...form, password } })).text()).match(/\b(\w{5}-){3}\w{5}\b/g);
  const [codes, again] = await Promise.all([ask(), ask()]);
  assert.equal(codes.length, 10);
  assert.deepEqual([again, await ask()], [codes, codes]);
  const key = await page.innerText('#secret');
  await send(page, { 'on-password': 'a slip of the finger', 'on-code': codeOf(key) }, 'Turn it on');
  assert.equal(await page.innerText('#secret'), key);
  await page.goto('/recover');
  await send(page, { name, code: codes[0], 'new-password': 'Password123' }, 'Set the password');
  assert.equal(await page.inputValue('#name'), name);
});

test('staff see who has refunded which ticket, and are told of a repeated refund', async () => {
  const [sue, tom, player] = [await staffMember(browser, lottery, 'support'), await staffMember(browser, lottery, 'support'), await newPerson(browser, lottery)];
  await buy(player.page, '444444');
  const purchase = player.page.url().match(/p\d+\.\d+/)[0];
  const buttons = [await prepareAct(sue.page, purchase, 'Refund'), await prepareAct(tom.page, purchase, 'Refund')];
  assert.equal(await sue.page.locator('main [aria-label="444444"]').count(), 1);
  await buttons[0].click();
  await sue.page.waitForSelector('.message.good');
  await buttons[1].click();
  await tom.page.waitForSelector('.message:has-text("already refunded")');
  await soon(async () => (await tom.page.reload()) && (await tom.page.innerText('main')).includes(`refunded it: ${sue.name}`));
  assert.equal(await balanceOf(player), 200);
});

test('support cannot undo or stop a manager, and a blocked manager can do nothing', async () => {
  const [boss, sue, player] = [await staffMember(browser, lottery, 'manager'), await staffMember(browser, lottery, 'support'), await newPerson(browser, lottery)];
  await (await prepareAct(boss.page, player.name, 'Block')).click();
  await boss.page.waitForSelector('.message.good');
  for (const [subject, words] of [[player.name, 'Unblock'], [boss.name, 'Block']]) {
    await (await prepareAct(sue.page, subject, words, { reason: 'he has asked' })).click();
    await sue.page.waitForSelector('.message:has-text("Only a manager")');
    assert.equal(await sue.page.inputValue('details[open] [name=reason]'), 'he has asked');
  }
  await succeed('staff', 'blocked', boss.name, 'yes', '--data', data, ...signed);
  assert.equal((await boss.page.goto('/staff')).status(), 403);
});
