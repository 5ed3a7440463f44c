// For `medusa exec`: a region, a key for the store, and lamps in stock, which need no shipping.
const { writeFileSync } = require("fs");
const flows = require("@medusajs/medusa/core-flows");
const { provider, lamps } = require("./settings.json");

exports.default = async ({ container }) => {
  const run = async (name, input) => (await flows[name + "Workflow"](container).run({ input })).result;
  const [channel] = await run("createSalesChannels", { salesChannelsData: [{ name: "Web" }] });
  const [region] = await run("createRegions", {
    regions: [{ name: "Austria", currency_code: "eur", countries: ["at"], payment_providers: [provider] }],
  });
  const [location] = await run("createStockLocations", { locations: [{ name: "Store" }] });
  await run("linkSalesChannelsToStockLocation", { id: location.id, add: [channel.id] });
  const [key] = await run("createApiKeys", { api_keys: [{ title: "Web", type: "publishable", created_by: "" }] });
  await run("linkSalesChannelsToApiKey", { id: key.id, add: [channel.id] });
  const [item] = await run("createInventoryItems", {
    items: [{ sku: "lamp", requires_shipping: false, location_levels: [{ location_id: location.id, stocked_quantity: lamps }] }],
  });
  const variant = {
    title: "Lamp",
    options: { Size: "One" },
    prices: [{ amount: 10, currency_code: "eur" }],
    inventory_items: [{ inventory_item_id: item.id }],
  };
  const [product] = await run("createProducts", {
    products: [{ title: "Lamp", status: "published", options: [{ title: "Size", values: ["One"] }], variants: [variant], sales_channels: [{ id: channel.id }] }],
  });
  writeFileSync("seeded.json", JSON.stringify({ key: key.token, region: region.id, variant: product.variants[0].id }));
};
