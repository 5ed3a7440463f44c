// A lottery of our own for a test, and people with browsers who use it.
import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { chromium } from 'playwright-core';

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
    stop: () => new Promise((resolve) => {
      program.on('exit', resolve);
      program.kill('SIGTERM');
    }),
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
export async function soon(look) {
  for (const end = Date.now() + 30000; Date.now() < end;) {
    const seen = await look();
    if (seen) { return seen; }
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
  throw new Error(`it has not happened: ${look}`);
}

export function startBrowser() {
  return chromium.launch({ executablePath: '/usr/bin/chromium', args: ['--no-sandbox'] });
}

export function drawproof(...words) {
  return spawnSync(process.env.DRAWPROOF, words, { encoding: 'utf8', timeout: 60000 });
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
  const context = await browser.newContext({ baseURL: lottery.url, ...options });
  const page = await context.newPage();
  page.setDefaultTimeout(15000);
  const complaints = [];
  page.on('pageerror', (error) => complaints.push(error.message));
  page.on('console', (line) => {
    // The browser reports each request that fails, also those that a test lets fail.
    if (line.type() === 'error' && !line.text().startsWith('Failed to load resource')) {
      complaints.push(line.text());
    }
  });
  await page.goto('/sign-in');
  await page.fill('#up-name', `person-${++people}`);
  await page.fill('#up-password', 'correct horse battery');
  await page.click('button:has-text("Create an account")');
  await page.click('text=I have kept them');
  await page.waitForSelector('.sale .number');
  return { context, page, complaints, name: `person-${people}` };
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

export async function buy(page, number) {
  await page.goto('/');
  await reserve(page, number);
  await page.click('button:has-text("Pay €2.00")');
  await page.waitForSelector('text=It is paid');
}
