// HTTP in both directions, for all the programs.
const http = require("http");

const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

class Refusal extends Error {
  constructor(status, message) {
    super(message);
    this.status = status;
  }
}

async function textOf(stream) {
  let text = "";
  for await (const chunk of stream) text += chunk;
  return text;
}

// Throws unless the answer is final.
async function call(method, url, body, headers = {}, timeout = 4000) {
  const response = await new Promise((resolve, reject) => {
    const options = { method, agent: false, signal: AbortSignal.timeout(timeout) };
    const request = http.request(url, { ...options, headers: { "Content-Type": "application/json", ...headers } }, resolve);
    request.on("error", reject);
    request.end(typeof body === "object" ? JSON.stringify(body) : body);
  });
  const status = response.statusCode;
  const text = await textOf(response);
  if (status >= 500 || [408, 409, 429].includes(status)) throw new Error(`${method} ${url}: ${status}`);
  return { status, body: JSON.parse(text) };
}

async function insist(action) {
  for (;;) {
    try {
      return await action();
    } catch (error) {
      console.log(`trying again: ${error.message}`);
      await sleep(1000);
    }
  }
}

// Each key of `routes` is a method and a path, in which * stands for a segment that the handler gets as an argument.
function serve(routes) {
  const table = Object.entries(routes).map(([key, run]) => [new RegExp(`^${key.replaceAll("*", "([^/]+)")}$`), run]);
  const handle = async (request) => {
    const text = await textOf(request);
    for (const [pattern, run] of table) {
      const match = pattern.exec(`${request.method} ${request.url}`);
      if (match) return run({ text, body: JSON.parse(text || "{}"), headers: request.headers }, ...match.slice(1));
    }
    throw new Refusal(404, "no such page");
  };
  const server = http.createServer(async (request, response) => {
    let answer;
    try {
      answer = await handle(request);
    } catch (error) {
      if (!(error instanceof Refusal)) console.log(`${request.method} ${request.url}: ${error.message}`);
      response.statusCode = error instanceof Refusal ? error.status : 503;
      answer = { error: error.message };
    }
    response.setHeader("Content-Type", "application/json");
    response.end(JSON.stringify(answer ?? {}));
  });
  server.listen(8000);
  process.on("SIGTERM", () => server.close(() => process.exit(0)));
}

function bank(method, path, form, key) {
  const headers = { Authorization: "Bearer sk_test_florist", "Content-Type": "application/x-www-form-urlencoded" };
  if (key) headers["Idempotency-Key"] = key;
  return call(method, `http://bank:12111/v1/${path}`, form && String(new URLSearchParams(form)), headers);
}

function accepted({ status, body }) {
  if (status !== 200) throw new Error(`${status} ${JSON.stringify(body)}`);
  return body;
}

module.exports = { Refusal, accepted, bank, call, insist, serve, sleep };
