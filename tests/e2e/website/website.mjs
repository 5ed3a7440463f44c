// What people do with the website, and what must come of it.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { disturb } from './hostile.mjs';
import { buy, choose, newPerson, pay, reserve, seldom_s, soon, soundPage, startBrowser, startLottery, startLotteryWithDraws } from './lottery.mjs';

const copies = 5;  // of each number
let lottery;  // whose draws stay open while the tests last
let quick;    // ... and one for those who want to win
let browser;

before(async () => {
  [lottery, quick] = await Promise.all([startLottery('data/slow', seldom_s), startLotteryWithDraws('data/quick')]);
  browser = await startBrowser();
});

after(async () => {
  await browser.close();
  assert.deepEqual(await Promise.all([lottery.stop(), quick.stop()]), [0, 0]);
});

// What came of an order for a number that may be sold out.
async function outcomeOf(page) {
  const seen = page.locator('.purchase, .message[role=alert]').first();
  await seen.waitFor();
  return await page.locator('.purchase').count() ? 'got it' : 'refused';
}

// Keys under which the browser has asked for `operation`.
function keysOf(page, operation) {
  const keys = [];
  page.on('request', (request) => {
    if (request.method() === 'POST' && request.url().endsWith(operation)) {
      keys.push(new URLSearchParams(request.postData()).get('key'));
    }
  });
  return keys;
}

test('a person buys a ticket and finds it under his name', async () => {
  const { page, complaints } = await newPerson(browser, lottery);
  await soundPage(page, 'home');
  await buy(page, '123456');
  await soundPage(page, 'ticket');
  await page.click('text=My tickets');
  await page.waitForSelector('text=Bought');
  assert.equal(await page.locator('.history [aria-label="123456"]').count(), 1);
  await soundPage(page, 'account');
  assert.deepEqual(complaints, []);
});

test('a double click reserves one ticket and pays it once', async () => {
  const { page } = await newPerson(browser, lottery);
  for (let i = 0; i < copies; ++i) {  // all of them: a second one of a double click would be missing
    await page.goto('/');
    await (await choose(page, '222222')).dblclick();
    await page.waitForSelector('text=Reserved for you');
  }
  const keys = keysOf(page, '/pay');
  await page.locator('button:has-text("Pay €2.00")').dblclick();
  await page.waitForSelector('text=It is paid');
  assert.equal(new Set(keys).size, 1);
  await page.goto('/');
  await (await choose(page, '222222')).click();
  assert.equal(await outcomeOf(page), 'refused');
});

test('a payment whose answer is lost goes on after a reload, under the same key', async () => {
  const { page } = await newPerson(browser, lottery);
  await reserve(page, '333333');
  const keys = keysOf(page, '/pay');
  let isTaken = false;
  let isReloaded = false;
  await page.route('**/pay', async (route) => {
    if (isReloaded) { return route.continue(); }
    if (!isTaken) { await route.fetch(); }  // the server has taken the order
    isTaken = true;
    return route.abort();
  });
  await page.click('button:has-text("Pay €2.00")');
  await soon(() => isTaken);
  page.once('framenavigated', () => { isReloaded = true; });
  await Promise.all([page.waitForResponse('**/pay'), page.reload()]);
  await page.waitForSelector('text=It is paid');
  assert.equal(new Set(keys).size, 1);
  await page.goto('/account');
  assert.equal(await page.locator('.history .confirmed').count(), 1);
});

test('an order given without a connection is carried out when there is one', async () => {
  const { page, context } = await newPerson(browser, lottery);
  const button = await choose(page, '444444');
  await context.setOffline(true);
  await button.click();
  await page.waitForTimeout(12000);
  assert.equal(await page.locator('text=Reserved for you').count(), 0);
  await context.setOffline(false);
  await page.waitForSelector('text=Reserved for you');
});

test('of two people after the last ticket of a number one gets it', async () => {
  const [rich, one, other] = await Promise.all([1, 2, 3].map(() => newPerson(browser, lottery)));
  for (let i = 1; i < copies; ++i) {
    await rich.page.goto('/');
    await reserve(rich.page, '555555');
  }
  const pages = [one.page, other.page];
  await Promise.all(pages.map((page) => page.goto('/')));
  const buttons = await Promise.all(pages.map((page) => choose(page, '555555')));
  await Promise.all(buttons.map((button) => button.click()));
  const outcomes = await Promise.all(pages.map(outcomeOf));
  assert.deepEqual(outcomes.sort(), ['got it', 'refused']);
});

test('two people see the numbers and the prize without touching anything', async () => {
  const [winner, other] = await Promise.all([newPerson(browser, quick), newPerson(browser, quick)]);
  // One ticket for each last digit, all for one draw: one of them wins.
  for (let digit = 0; digit < 10; ++digit) {
    await buy(winner.page, `66600${digit}`);
  }
  await winner.page.goto('/');
  await quick.draw(quick.secondDraw);
  await Promise.all([winner, other].map(({ page }) => page.waitForSelector('.results .digits')));
  await winner.page.waitForSelector('#balance:not(:text-is("€0.00"))');
  await winner.page.click('#balance');
  await winner.page.waitForSelector('.history .won');
  await soundPage(winner.page, 'winner');
  await winner.page.click('h3:has(+ .history .won) a');
  await winner.page.waitForSelector('.record');
  await soundPage(winner.page, 'draw');
  // He buys a ticket from what he has won, and has the rest paid out.
  await winner.page.goto('/');
  await reserve(winner.page, '666666');
  await winner.page.click('text=/^Pay from your balance/');
  await winner.page.waitForSelector('text=It is paid');
  await winner.page.goto('/account');
  await winner.page.click('a:text-is("Pay out")');
  await winner.page.fill('#payout-password', 'correct horse battery');
  await winner.page.click('button:has-text("Pay out")');
  await winner.page.waitForSelector('.history .paid_out');
});

test('the back button leads back, and a new order is a new order', async () => {
  const { page } = await newPerson(browser, lottery);
  await reserve(page, '777777');
  const first = page.url();
  await page.goBack();
  await reserve(page, '777778');
  assert.notEqual(page.url(), first);
});

test('everything works without JavaScript, and a form that is sent twice counts once', async () => {
  const { page, context } = await newPerson(browser, lottery, { javaScriptEnabled: false });
  const button = await choose(page, '888888');
  const form = {};
  for (const input of await page.locator('details.sale input').all()) {
    form[await input.getAttribute('name')] = await input.inputValue();
  }
  await button.click();
  await page.waitForSelector('text=Reserved for you');
  const reserved = page.url();
  const again = await context.request.post('/buy', { form });
  assert.equal(again.url().split('?')[0], reserved);
  await pay(page);
  await page.waitForSelector('text=It is paid');
});

test('it fits a phone, and the dark', async () => {
  const { page } = await newPerson(browser, lottery,
    { viewport: { width: 390, height: 844 }, colorScheme: 'dark', deviceScaleFactor: 2 });
  await soundPage(page, 'phone-home');
  await reserve(page, '999999');
  await soundPage(page, 'phone-ticket');
  await page.goto('/account');
  await soundPage(page, 'phone-account');
});

test('broken requests and silent connections disturb nobody', async () => {
  const { page } = await newPerson(browser, lottery);
  const hangUp = await disturb(lottery.url, 5000, 300);
  await buy(page, '101010');
  hangUp();
});

test('a keyboard is enough', async () => {
  const { page } = await newPerson(browser, lottery);
  await page.goto('/');
  const press = async (name) => {  // Tab until the focus is there, then Enter
    for (let i = 0; i < 40; ++i) {
      await page.keyboard.press('Tab');
      if (await page.evaluate((text) => document.activeElement.textContent.includes(text), name)) {
        return page.keyboard.press('Enter');
      }
    }
    throw new Error(`Tab does not lead to ${name}`);
  };
  await press('Reserve for');
  await page.waitForSelector('text=Reserved for you');
  await press('Pay €2.00');
  await page.waitForSelector('text=It is paid');
});
