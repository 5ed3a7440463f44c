// A lottery of our own for a test, and people with browsers who use it.
import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { chromium } from 'playwright-core';

// How long a test waits for something. It only ends a test that hangs, so it is far more than a busy machine needs. It is
// less than the five minutes of a reservation, whose end must not pass for what a test expects.
export const patience_ms = 120000;

// Seconds between the draws of a lottery that closes none while the tests last. They close at its multiples in Unix time.
export const seldom_s = (() => {
  let every_s = 7200;
  while (every_s - Date.now() / 1000 % every_s < 3600) { every_s += 3600; }
  return every_s;
})();

let portsTried = 0;

// The ports lie below those that Linux gives to outgoing connections, which could else take one before its server has
// started. Each test file is a process, and has a hundred of its own.
export async function freePort() {
  for (let left = 100; left > 0; --left) {
    const port = 13000 + (process.pid % 190) * 100 + (portsTried++ % 100);
    const isFree = await new Promise((resolve) => {
      const server = createServer().on('error', () => resolve(false));
      server.listen(port, '127.0.0.1', () => server.close(() => resolve(true)));
    });
    if (isFree) { return port; }
  }
  throw new Error('no port is free');
}

// Starts the program, and resolves when it says that the lottery is open.
export async function startLottery(folder, drawEvery_s, options = [], env = {}, port = 0) {
  const address = `127.0.0.1:${port || await freePort()}`;
  const program = spawn(process.env.DRAWPROOF,
    ['serve', '--data', folder, '--listen', address, '--draw-every', String(drawEvery_s), ...options],
    { stdio: ['ignore', 'pipe', 'inherit'], env: { ...process.env, ...env } });
  await new Promise((resolve, reject) => {
    program.stdout.on('data', (text) => String(text).includes('is open') && resolve());
    program.on('exit', (code) => reject(new Error(`drawproof serve ended with ${code}`)));
  });
  return {
    url: `http://${address}`,
    signal: (name) => program.kill(name),
    // Resolves to the exit code.
    stop: (signal = 'SIGTERM') => new Promise((resolve) => {
      program.on('exit', resolve);
      program.kill(signal);
    }),
  };
}

// A wall clock for the programs that are started with its `env`. It runs, and the test can set it.
export function newClock(file) {
  const folder = process.env.WRONG_CLOCK_FOLDER;
  assert.ok(existsSync(`${folder}/libwrong_clock.so`), `the target wrong_clock is not built in ${folder}`);
  const error_s = Buffer.alloc(4);
  writeFileSync(file, error_s);
  return {
    env: { LD_LIBRARY_PATH: folder, LD_PRELOAD: 'libwrong_clock.so', WRONG_CLOCK: file },
    now_s: () => Date.now() / 1000 + error_s.readInt32LE(),
    set: (unix_s) => {
      error_s.writeInt32LE(Math.ceil(unix_s - Date.now() / 1000));
      writeFileSync(file, error_s, { flag: 'r+' });  // programs have mapped the file, and would crash if it were emptied
    },
  };
}

// A lottery whose draws happen when the test says so. Its clock is never behind that of a browser, whose pages would else
// take the sale for ended.
export async function startLotteryWithDraws(folder, options = []) {
  const every_s = 3600;
  const clock = newClock(`${folder}.clock`);
  const advanceTo = (unix_s) => unix_s > clock.now_s() && clock.set(unix_s);
  advanceTo(Math.ceil(clock.now_s() / every_s) * every_s);
  const lottery = await startLottery(folder, every_s, options, clock.env);
  const read = async (path) => (await fetch(`${lottery.url}/v1/${path}`)).json();
  const awaitState = (draw, isReached) => soon(async () => {
    const view = await read(`draws/${draw}?level=linear`);
    return view.state && isReached(view.state) && view;
  });
  const { next } = await soon(async () => (await fetch(`${lottery.url}/readyz`)).ok && read('calendar'));
  const [firstDraw, secondDraw] = [`six-${next}`, `six-${next + 1}`];
  await awaitState(secondDraw, (state) => state === 'OPEN');
  return {
    ...lottery, firstDraw, secondDraw, now_s: clock.now_s,
    // Ends the sale of this draw and of earlier ones, and lets the time come at which its numbers are drawn.
    draw: async (draw) => {
      const view = await awaitState(draw, () => true);
      advanceTo(view.closes_at_us / 1e6);
      await awaitState(draw, (state) => !['OPEN', 'CLOSED'].includes(state));  // sealed before the beacon's value is known
      advanceTo(view.numbers_at_us / 1e6);
    },
  };
}

// Starts `drawproof bank`. Its stop() resolves to the exit code and all that it has printed.
export async function startBank(options = [], port = 0) {
  port ||= await freePort();
  const program = spawn(process.env.DRAWPROOF, ['bank', '--listen', `127.0.0.1:${port}`, ...options],
    { stdio: ['ignore', 'pipe', 'inherit'] });
  let printed = '';
  const ended = new Promise((resolve) => program.on('close', (code) => resolve({ code, printed })));
  await new Promise((resolve, reject) => {
    program.stdout.on('data', (text) => (printed += text).includes('is open') && resolve());
    ended.then(({ code }) => reject(new Error(`drawproof bank ended with ${code}`)));
  });
  return { port, url: `http://127.0.0.1:${port}`, stop: (signal = 'SIGTERM') => (program.kill(signal), ended) };
}

// Resolves to what `look` returns as soon as that is true.
export async function soon(look, within_ms = patience_ms) {
  for (const end = Date.now() + within_ms; Date.now() < end;) {
    const seen = await look();
    if (seen) { return seen; }
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
  throw new Error(`it has not happened: ${look}`);
}

export function startBrowser() {
  return chromium.launch({ executablePath: '/usr/bin/chromium', args: ['--no-sandbox'], timeout: patience_ms });
}

// A page with cookies and storage of its own.
export async function newPage(browser, options = {}) {
  const context = await browser.newContext(options);
  context.setDefaultTimeout(patience_ms);
  return context.newPage();
}

export function drawproof(...words) {
  return spawnSync(process.env.DRAWPROOF, words, { encoding: 'utf8', timeout: patience_ms });
}

const axe = readFileSync('node_modules/axe-core/axe.min.js', 'utf8');

// Leaves a picture of it, and asks axe-core.
export async function soundPage(page, name, allowed = []) {
  await page.screenshot({ path: `${name}.png`, fullPage: true });
  const width = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
  assert.ok(width <= 0, `${name} is ${width} pixels too wide`);
  await page.evaluate(axe);
  const { violations } = await page.evaluate(() => window.axe.run());
  const serious = violations.filter((each) => ['serious', 'critical'].includes(each.impact) && !allowed.includes(each.id));
  assert.deepEqual(serious.map((each) => `${each.id}: ${each.nodes[0].html}`), [], name);
}

let people = 0;

// Somebody with a browser of his own and a new account, on the first page.
export async function newPerson(browser, lottery, options = {}) {
  const page = await newPage(browser, { baseURL: lottery.url, ...options });
  const name = `person-${++people}`;
  const complaints = [];
  page.on('pageerror', (error) => complaints.push(error.message));
  page.on('console', (line) => {
    // The browser reports each request that fails, also those that a test lets fail.
    if (line.type() === 'error' && !line.text().startsWith('Failed to load resource')) {
      complaints.push(line.text());
    }
  });
  await page.goto('/sign-in');
  await page.fill('#up-name', name);
  await page.fill('#up-password', 'correct horse battery');
  await page.click('button:has-text("Create an account")');
  await page.click('text=I have kept them');
  await page.waitForSelector('.sale .number');
  return { context: page.context(), page, complaints, name };
}

// Fills in the form of the draw that closes later, so that there is time.
export async function choose(page, number) {
  const later = page.locator('details.sale');
  await later.waitFor();
  if (await later.getAttribute('open') === null) {
    await later.locator('summary').click();
  }
  await later.locator('.number').fill(number);
  return later.locator('button');
}

export async function reserve(page, number) {
  await (await choose(page, number)).click();
  await page.waitForSelector('text=Reserved for you');
}

// A new page ignores its buttons for a second. Where scripts are off, Playwright cannot wait for that by itself.
export async function pay(page) {
  await soon(() => page.evaluate(() => !document.getAnimations().some((each) => each.animationName === 'arrive')));
  await page.click('button:has-text("Pay €2.00")');
}

export async function buy(page, number) {
  await page.goto('/');
  await reserve(page, number);
  await page.click('button:has-text("Pay €2.00")');
  await page.waitForSelector('text=It is paid');
}
