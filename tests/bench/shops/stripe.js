// What a browser and an auditor do at the payment provider, for the shops with a Stripe plugin.
/* global fetch, AbortSignal, URLSearchParams */
const sleep = (ms) => new Promise((done) => setTimeout(done, ms));

// A request that is not answered, or only with a 5xx, is sent again.
async function ask(url, options = {}) {
  for (let tries = 1; ; ++tries) {
    try {
      const answer = await fetch(url, { ...options, signal: AbortSignal.timeout(10_000) });
      const text = await answer.text();
      if (answer.status >= 500) throw new Error(`${answer.status} ${text.slice(0, 200)}`);
      return { status: answer.status, headers: answer.headers, body: JSON.parse(text) };
    } catch (error) {
      if (tries === 30) throw error;
      await sleep(2000);
    }
  }
}

const atStripe = (path, options) =>
  ask("https://api.stripe.com/v1/" + path, { headers: { authorization: "Bearer sk_test_1" }, ...options });

exports.ask = ask;

// As Stripe.js does with the secret that the shop has given to the browser. An intent is paid at most once.
exports.confirm = (secret) =>
  atStripe(`payment_intents/${secret.split("_secret")[0]}/confirm`, {
    method: "POST",
    body: new URLSearchParams({ payment_method: "pm_card_visa" }),
  });

// Two buyers, APART_MS apart. One that is refused gives up.
exports.buy = (checkout) => {
  for (const buyer of [0, 1]) {
    sleep(1000 + buyer * process.env.APART_MS)
      .then(() => checkout(buyer))
      .then(
        () => console.log(`buyer ${buyer} has paid`),
        (error) => console.log(`buyer ${buyer} gives up: ${error.message}`),
      );
  }
};

// `query` gives a row with `intent` for each payment of an order that the shop takes for paid. These must be the
// charges that the bank has not refunded, once its webhooks have had ten minutes.
exports.audit = async (database, query) => {
  const client = new (require("pg").Client)(database);
  await client.connect();
  let wrong = [];
  for (let tries = 0; tries < 20; ++tries) {
    const intents = (await atStripe("payment_intents?limit=100")).body.data;
    const refunds = (await atStripe("refunds?limit=100")).body.data.filter((it) => it.status === "succeeded");
    const isRefunded = (intent) => refunds.some((it) => it.payment_intent === intent.id && it.amount === intent.amount);
    const charged = intents.filter((it) => it.status === "succeeded" && !isRefunded(it)).map((it) => it.id);
    const recorded = (await client.query(query)).rows.map((row) => row.intent);
    const count = (id) => recorded.filter((other) => other === id).length;
    wrong = [
      ...charged.filter((id) => count(id) !== 1).map((id) => `${id} is charged, and the shop has ${count(id)} paid orders or payments for it`),
      ...recorded.filter((id) => !charged.includes(id)).map((id) => `${id} is paid in the shop, but not charged`),
    ];
    if (wrong.length === 0) {
      console.log(`${charged.length} charges, each with its paid order`);
      process.exit(0);
    }
    await sleep(30_000);
  }
  console.log(wrong.join("; "));
  process.exit(1);
};
