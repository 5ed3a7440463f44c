const { DefaultLogger, LogLevel } = require("@vendure/core");
const { StripePlugin } = require("@vendure/payments-plugin/package/stripe");

module.exports = {
  apiOptions: { port: +process.env.PORT },
  authOptions: { tokenMethod: "bearer", superadminCredentials: { identifier: "admin", password: "only-a-test" } },
  dbConnectionOptions: { type: "postgres", url: process.env.DATABASE, synchronize: !!process.env.SYNCHRONIZE },
  paymentOptions: { paymentMethodHandlers: [] },
  logger: new DefaultLogger({ level: LogLevel.Info }),
  plugins: [StripePlugin.init({})],
};
