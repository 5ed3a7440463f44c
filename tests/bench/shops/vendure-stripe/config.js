const { DefaultLogger, LogLevel } = require("@vendure/core");
const { StripePlugin } = require("@vendure/payments-plugin/package/stripe");

// The plugin records a payment twice if two deliveries of its event overlap. This repairs that for one server.
let previous = Promise.resolve();
function oneAtATime(request, response, next) {
  const end = response.end.bind(response);
  previous = previous.then(
    () =>
      new Promise((done) => {
        response.end = (...parts) => (done(), end(...parts));
        next();
      }),
  );
}
const middleware = process.env.REPAIRED ? [{ route: "/payments/stripe", handler: oneAtATime }] : [];

module.exports = {
  apiOptions: { port: +process.env.PORT, middleware },
  authOptions: { tokenMethod: "bearer", superadminCredentials: { identifier: "admin", password: "only-a-test" } },
  dbConnectionOptions: { type: "postgres", url: process.env.DATABASE, synchronize: !!process.env.SYNCHRONIZE },
  paymentOptions: { paymentMethodHandlers: [] },
  logger: new DefaultLogger({ level: LogLevel.Info }),
  plugins: [StripePlugin.init({})],
};
