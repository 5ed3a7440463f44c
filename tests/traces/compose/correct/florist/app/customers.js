// Seven customers and the staff. Each repeats a request until its answer is final, and notes what the shop has promised.
const { writeFileSync } = require("fs");
const { call, insist, sleep } = require("./web");

const told = { orders: {}, refunds: {}, slots: {} };

const ask = (method, path, body) => insist(() => call(method, `http://proxy:8000${path}`, body, {}, 8000));

async function step(id, method, path, body) {
  const { status, body: order } = await ask(method, path, body);
  console.log(`${id}: ${method} ${path}: ${order.status ?? order.error}`);
  if (status !== 200) return undefined;
  told.orders[id] = order.status;
  return order.status;
}

async function order(cart, lines, details) {
  for (const [sku, quantity] of Object.entries(lines)) {
    await ask("GET", `/products/${sku}`);
    await ask("PUT", `/carts/${cart}/lines`, { sku, quantity });
  }
  await ask("GET", "/slots");
  return step(cart, "POST", "/orders", { cart, ...details });
}

const pay = async (id, card = "pm_card_visa") => (await step(id, "POST", `/orders/${id}/pay`, { card })) === "paid";
const buy = async (id, lines, details) => (await order(id, lines, details)) && pay(id);

async function arrange(id) {
  await sleep(1500);
  await step(id, "POST", `/staff/orders/${id}/ready`, {});
  await sleep(3000);
  await ask("GET", `/orders/${id}`);
}

// When each visit begins, in milliseconds, and what happens in it.
const visits = [
  [0, async () => {
    if (await buy("o1", { roses: 1, vase: 1 }, { customer: "c1", slot: "morning", points: 200 })) await arrange("o1");
    await ask("GET", "/customers/c1");
  }],
  [900, async () => {
    if (!(await buy("o2", { tulips: 2 }, { customer: "c1", slot: "evening", points: 250 }))) return;
    await sleep(1000);
    if (await step("o2", "PUT", "/orders/o2/slot", { slot: "noon" })) told.slots.o2 = "noon";
    await arrange("o2");
  }],
  [1700, async () => {
    if (!(await buy("o3", { roses: 2 }, { customer: "c3", slot: "morning", coupon: "SPRING", points: 100 }))) return;
    await sleep(3000);
    await step("o3", "POST", "/orders/o3/cancel", {});
    await ask("GET", "/customers/c3");
  }],
  [2400, async () => {
    if (await order("o4", { tulips: 1 }, { customer: "c5", slot: "evening", coupon: "SPRING", points: 300 }))
      await pay("o4", "pm_card_chargeDeclined");
  }],
  [3200, async () => {
    if (!(await buy("o5", { peonies: 1 }, { customer: "c2", slot: "noon" }))) return;
    await arrange("o5");
    const { status, body } = await ask("POST", "/staff/orders/o5/refunds", { reason: "wilted", amount: 1500 });
    if (status === 200) told.refunds.o5 = body.refunded;
  }],
  [4100, async () => {
    const details = { customer: "c4", slot: "evening" };
    if (await buy("o6", { peonies: 1 }, details)) await arrange("o6");
    else if (await buy("o7", { tulips: 1, vase: 1 }, details)) await arrange("o7");
  }],
  [5600, async () => {
    if (!(await order("o8", { roses: 1 }, { customer: "c6", slot: "morning", coupon: "WELCOME" }))) return;
    await pay("o8", "pm_card_chargeDeclined");
    await sleep(800);
    if (await pay("o8")) await arrange("o8");
  }],
  [7000, async () => {
    await ask("GET", "/products/lilies");
    await ask("POST", "/staff/supplies", { note: "n1", sku: "roses", quantity: 6 });
    await sleep(1500);
    await ask("PUT", "/staff/prices", { sku: "lilies", price: 3200 });
  }],
  [7800, async () => {
    if (await buy("o9", { tulips: 1 }, { customer: "c7", slot: "noon" })) await arrange("o9");
  }],
];

Promise.all(visits.map(([start, visit]) => sleep(start).then(visit))).then(() =>
  writeFileSync("/told/told.json", JSON.stringify(told)));
