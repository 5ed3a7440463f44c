// Makes the tables, a country, a way to ship and to pay, and enough lamps for all.
const { bootstrap } = require("@vendure/core");
const { populate } = require("@vendure/core/cli");

const keys = [
  { name: "apiKey", value: "sk_test_1" },
  { name: "webhookSecret", value: "whsec_test" },
];
const shop = {
  defaultLanguage: "en",
  defaultZone: "Europe",
  collections: [],
  countries: [{ name: "Austria", code: "AT", zone: "Europe" }],
  taxRates: [{ name: "standard", percentage: 20 }],
  shippingMethods: [{ name: "Post", price: 500 }],
  paymentMethods: [{ name: "stripe", handler: { code: "stripe", arguments: keys } }],
};
populate(() => bootstrap(require("./config")), shop, __dirname + "/products.csv")
  .then((app) => app.close())
  .then(() => process.exit(0));
