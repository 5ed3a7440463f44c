// Stands in for the courier or the mail provider. Both honour idempotency keys.
const { accepted, call, insist, serve, sleep } = require("./web");

const items = [];

function create({ body, headers }, after) {
  const key = headers["idempotency-key"];
  const known = key && items.find((item) => item.key === key);
  if (known) return known;
  const item = { ...body, key, id: `${process.argv[2]}-${items.length + 1}` };
  items.push(item);
  if (after) after(item);
  return item;
}

async function drive(parcel) {
  await sleep(1500);
  const event = { id: `delivered-${parcel.id}`, reference: parcel.reference };
  await insist(async () => accepted(await call("POST", "http://proxy:8000/hooks/courier", event)));
  parcel.reported = true;
}

if (process.argv[2] === "courier") serve({ "POST /parcels": (request) => create(request, drive), "GET /parcels": () => items });
else serve({ "POST /messages": (request) => create(request), "GET /messages": () => items });
