const { key, region, variant } = require("./seeded.json");
const { ask, buy, confirm } = require("./stripe");

async function post(path, body = {}) {
  const headers = { "content-type": "application/json", "x-publishable-api-key": key };
  const answer = await ask("http://shop:21300" + path, { method: "POST", headers, body: JSON.stringify(body) });
  if (answer.status !== 200) throw new Error(`${answer.status} ${answer.body.message}`);
  return answer.body;
}

buy(async (buyer) => {
  const items = [{ variant_id: variant, quantity: 1 }];
  const { cart } = await post("/store/carts", { region_id: region, email: `buyer${buyer}@example.org`, items });
  const { payment_collection: payment } = await post("/store/payment-collections", { cart_id: cart.id });
  const made = await post(`/store/payment-collections/${payment.id}/payment-sessions`, { provider_id: "pp_stripe_stripe" });
  await confirm(made.payment_collection.payment_sessions[0].data.client_secret);
  if (buyer === 0) await post(`/store/carts/${cart.id}/complete`);
  await new Promise((done) => setTimeout(done, 7000)); // so that faults also meet the webhook, which waits 5 s
});
