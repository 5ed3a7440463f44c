const { defineConfig } = require("@medusajs/framework/utils");

const origin = "http://shop:21300";
module.exports = defineConfig({
  admin: { disable: true },
  projectConfig: {
    databaseUrl: process.env.DATABASE_URL + "?sslmode=disable",
    databaseDriverOptions: { connection: { ssl: false } },
    http: { storeCors: origin, adminCors: origin, authCors: origin, jwtSecret: "only-a-test", cookieSecret: "only-a-test" },
  },
  modules: require("./settings.json").modules,
});
