// POST /SID saves that session.
const { ConnectSessionKnexStore } = require("connect-session-knex");
const knex = require("knex")({ client: "pg", connection: "postgres://shop@db:21301/postgres" });

const store = new ConnectSessionKnexStore({ knex, cleanupInterval: 0 });
const server = require("http").createServer((request, answer) =>
  store.set(request.url.slice(1), { cookie: {} }).then(
    () => answer.end("saved\n"),
    (error) => answer.writeHead(500).end(`${error.message}\n`),
  ),
);
store.ready.then(() => server.listen(21300));
