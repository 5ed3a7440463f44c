// The words for the lottery's events and settings (narration.h). It runs after traces/story/words.js, and is ES5
// like that.
/* global counted, grouped, lasting, percent */

// Amounts are in hundredths of the currency.
function money(amount) {
  var cents = Math.abs(Math.round(amount)), rest = cents % 100;
  return (amount < 0 ? "-" : "") + grouped((cents - rest) / 100) + "." + (rest < 10 ? "0" : "") + rest;
}

function call_words(call) {
  return call.kind + " of " + call.purchase + " under key " + call.key +
    (call.send > 1 ? ", now for the " + (call.send === 2 ? "second" : call.send === 3 ? "third" : call.send + "th") + " time" : "");
}
function body_state(body) {
  if (!body || typeof body !== "object") return "";
  if (body.calls) return body.calls.length === 0 ? "nothing due" : "hands out " + body.calls.map(call_words).join("; ");
  return body.state || body.error || "";
}
function reply_words(reply) { return (reply.status + " " + body_state(reply.body)).trim(); }
function command_words(command) {
  return command.type + (command.purchase ? " " + command.purchase : "") +
    (command.bank_key ? " under " + command.bank_key : "") +
    (command.payment ? " " + command.payment + " " + (command.state || command.kind) : "");
}
function commands_of(entry) {
  return (entry && entry.commands ? entry.commands : []).map(command_words).join(", ");
}

var MOVES = {
  charge: "CHARGES ", refund: "REFUNDS ", refund_failure: "FAILS TO REFUND ", dispute: "HAS A DISPUTE ABOUT ",
  dispute_reversal: "ends a dispute and returns ",
};

var EVENT_WORDS = {
  "traffic.servers": function (f) { return "knows " + f.servers.join(", "); },
  "traffic.asked": function (f) { return "passes a request on to " + f.server + (f.choice > 1 ? ", its choice number " + f.choice : ""); },
  "traffic.answered": function (f) { return f.server + (f.answered ? " has answered" : f.reached ? " DOES NOT ANSWER" : " CANNOT BE REACHED"); },
  "traffic.returned": function (f) { return f.server + " is well again and gets its users back little by little"; },
  "traffic.refused": function (f) { return "REFUSES somebody who wants to " + f.importance + ": " + counted(f.calls, "request") + " of " + f.limit + " are under way"; },
  "traffic.breaker": function (f) { return "DOES NOT CALL " + f.service + " for " + lasting(f.for_ms * 1000) + ", because most calls fail"; },
  "traffic.ejected": function (f) { return "LEAVES OUT " + f.server + " for " + lasting(f.for_ms * 1000); },
  "controller.planned": function (f) { return "counts " + counted(f.users, "user") + " and plans " + counted(f.servers, "app server") + (f.complete ? "" : ", although not every edge answered"); },
  "provider.applied": function (f) { return "accepts plan " + f.generation + ": " + (f.servers.length ? f.servers.join(", ") + " should run" : "no spare server should run"); },
  "edge.spares": function (f) { return "may use " + (f.servers.length ? f.servers.join(", ") : "no spare server") + " from now on"; },
  "edge.passes_on": function (f) { return "passes on request " + f.number + ", a " + f.method; },
  "edge.request_over": function (f) { return "is done with request " + f.number; },
  "edge.share": function (f) { return "may let in " + counted(f.share, "user") + " in ten seconds"; },
  "client.sent_away": function (f) { return "is told to come back later with " + f.method + " " + f.target; },
  "worker.bank_call_over": function (f) { return (f.answered ? "has the bank's answer after " : "has no answer from the bank after ") + f.took_ms + " ms"; },
  "edge.served": function (f) { return "answers " + f.status + " to " + f.user + " for " + f.target + " under key " + f.key; },
  "edge.admitted": function (f) { return "lets " + f.user + " into the sale"; },
  "edge.queued": function (f) { return "asks " + f.user + " to wait, behind " + counted(f.ahead, "other"); },
  "client.left_queue": function () { return "does not want to wait, and leaves"; },
  "page.opened": function (f) { return "shows the page to " + f.user; },
  "page.calls": function (f) { return "looks for an edge for " + f.user; },
  "page.connected": function (f) { return "connects " + f.user + " to " + f.edge; },
  "page.disconnected": function (f) { return f.user + " has lost the connection"; },
  "page.status": function (f) { return "shows " + f.what + (f.key ? " " + f.key : "") + " as " + f.status.replace("_", " "); },
  "staff.asked": function (f) { return "answers " + f.staff + "'s request for " + f.target + " with " + f.status; },
  "page.viewed": function (f) { return (f.again_ms ? "keeps what it knows of " : "shows what it is told of ") + f.target + " after " + (f.status ? "a " + f.status : "no answer"); },
  "page.balance": function (f) { return "shows a balance of " + money(f.amount) + (f.open ? ", less " + counted(f.open, "order") + " under way" : ""); },
  "page.showed": function (f) { return "shows " + f.user + " message " + f.offset + " of " + f.topic + (f.anew ? ", and begins anew" : "") + (f.body && f.body.state ? ": " + f.body.state : ""); },
  "app.started": function () { return "takes requests"; },
  "server.ended": function (f) { return "ends as asked" + (f.cut_off ? ", and leaves " + counted(f.cut_off, "request") + " UNANSWERED" : ""); },
  "auditor.kept": function (f) { return "writes notification " + f.sequence + " (" + f.kind + ") to the journal"; },
  "client.started": function () { return "opens the page"; },
  "client.intent": function (f) { return "wants " + counted(f.count, "ticket"); },
  "client.replied": function (f) { return f.operation + " is answered " + f.status + " " + body_state(f.body) + (f.body.purchase ? ", " + f.body.purchase : ""); },
  "client.looked": function (f) { return "looks at " + f.target + " (" + f.level + ")"; },
  "client.saw": function (f) { return "sees " + f.status + " " + body_state(f.body) + " as of entry " + f.index; },
  "client.cart_sent": function (f) { return "asks to store version " + f.version + " of the session"; },
  "client.cart_stored": function (f) { return "session version " + f.version + " is stored"; },
  "client.repeated": function (f) { return f.why === "retry" ? "does not know the outcome and repeats the request" : "presses the button twice"; },
  "client.withdrawal": function (f) { return "wants " + money(f.amount) + " paid out"; },
  "player.asked": function (f) { return (f.method === "GET" ? "opens " : "sends the form ") + f.path; },
  "player.read": function (f) { return "reads " + f.path + (f.status === 200 ? "" : ", which came with a " + f.status); },
  "curious.tried": function (f) { return "tries " + f.attempt + " as " + f.user + ": " + f.target; },
  "curious.got": function (f) { return ("is answered " + f.status + " " + body_state(f.body)).trim() + " as " + f.user; },
  "client.done": function () { return "is done"; },
  "worker.bank_call": function (f) { return "calls the bank: " + f.kind + " for " + f.purchase + " under key " + f.key; },
  "bank.moved": function (f) { return (MOVES[f.kind] || "PAYS OUT ") + money(f.amount) + " for " + f.reference + (f.object ? " with " + f.object : " under key " + f.key); },
  "worker.provider_call": function (f) { return "asks the provider to " + f.step + " " + (f.object || f.key) + " for " + f.purchase; },
  "worker.provider_trouble": function (f) { return "has trouble with the provider: " + f.what; },
  "bank.declined": function (f) { return "declines " + f.reference + " under key " + f.key; },
  "ledger.committed": function (f) { return "entry " + f.index + " is committed: " + (commands_of(f.entry) || "no command"); },
  "ledger.applied": function (f) { return "entry " + f.index + " is applied to the books: " + (f.replies.map(reply_words).join(", ") || "no command"); },
  "ledger.recovered": function (f) { return "opens its books at entry " + f.applied_index; },
  "ledger.restored": function (f) { return "installs the books of a snapshot up to entry " + f.applied_index; },
  "raft.opened": function (f) { return "opens its log: term " + f.term + ", " + (f.vote ? "vote for node " + f.vote : "no vote") + ", " + (f.last_index < f.first_index ? "no entries" : "entries " + f.first_index + " to " + f.last_index); },
  "raft.hard_state": function (f) { return "is in term " + f.term + (f.vote ? ", votes for node " + f.vote : ", no vote") + " (durable)"; },
  "raft.appended": function (f) { return "appends entry " + f.first_index + (f.terms.length > 1 ? " to " + (f.first_index + f.terms.length - 1) : ""); },
  "raft.elected": function (f) { return "LEADS term " + f.term; },
  "raft.commit": function (f) { return "learns that entry " + f.index + " is committed"; },
  "raft.snapshot": function (f) { return "installs a snapshot up to entry " + f.index; },
  "player.ordered": function (f) { return "fills in the form " + f.action; },
  "staff.correction": function (f) { return "wants the balance of " + f.customer + " corrected by " + money(f.amount) + ", as " + f.id; },
  "visitor.came": function (f) { return "takes the name " + f.user; },
  "account.asked": function (f) { return "sends request " + f.request + " (" + f.deed + ")"; },
  "account.answered": function (f) { return "request " + f.request + (f.refused ? " has its " + f.refused + " refused" : " is accepted"); },
  "clerk.asked": function (f) { return "asks the back office: " + f.deed + " " + f.id; },
  "clerk.answered": function (f) { return f.message ? "is told: " + f.message : "learns no outcome"; },
  "restore.payment_lost": function (f) { return "rehearses a restore that loses the " + f.kind + " for " + f.reference; },
  "restore.neighbour_pays": function (f) { return "makes " + f.reference + " for another lottery with the same account"; },
  "restore.ended": function () { return "is told that the restore is confirmed"; },
  "contract.call_began": function (f) { return "calls the provider's client for " + f.reference; },
  "contract.call_ended": function (f) { return "learns from " + f.call + " that " + f.key + " is " + f.standing; },
  "contract.list_read": function (f) { return "has read the provider's list " + f.direction + " to its end"; },
  "tester.got": function (f) { return "gets a " + f.status + " for " + f.request; },
};

// Values in ppm are shares of a service's calls.
var SETTINGS = {
  "beacon.late_ms": function (value) { return "publishes its values " + lasting(value * 1000) + " late"; },
  "provider.boot_ms": function (value) { return "needs " + lasting(value * 1000) + " to boot a machine"; },
  "provider.refuse_ppm": function (value) { return "refuses " + percent(value) + " of requests"; },
  "provider.dud_ppm": function (value) { return "delivers " + percent(value) + " of machines broken"; },
  "app.carts_off": function () { return "offers no carts"; },
  "app.latency_ms": function (value) { return "answers " + lasting(value * 1000) + " late"; },
  "worker.job_fails_ppm": function (value) { return "fails to write " + Math.round(value / 1e4) + " % of the receipts"; },
  "worker.job_takes_ms": function (value) { return "needs " + lasting(value * 1000) + " for each receipt"; },
  "payments.slow_ppm": function (value) { return "takes seconds for " + percent(value) + " of requests"; },
  "payments.refuse_ppm": function (value) { return "answers " + percent(value) + " of requests with 429"; },
  "payments.mute_ppm": function (value) { return "executes but does not answer " + percent(value) + " of requests"; },
  "payments.fail_after_ppm": function (value) { return "executes but answers " + percent(value) + " of requests with 500"; },
  "payments.fail_before_ppm": function (value) { return "answers " + percent(value) + " of requests with 500, and does nothing"; },
  "payments.event_lost_ppm": function (value) { return "loses " + percent(value) + " of its events"; },
  "payments.event_twice_ppm": function (value) { return "sends " + percent(value) + " of its events twice"; },
  "payments.event_late_ppm": function (value) { return "sends " + percent(value) + " of its events late"; },
  "payments.event_forged_ppm": function (value) { return "has a stranger forge a success for " + percent(value) + " of unpaid intents"; },
  "payments.customer_late_ppm": function (value) { return "has " + percent(value) + " of customers confirm late"; },
  "payments.customer_gone_ppm": function (value) { return "has " + percent(value) + " of customers walk away"; },
  "payments.processing_ppm": function (value) { return "leaves " + percent(value) + " of payments processing for a while"; },
  "payments.refund_fails_ppm": function (value) { return "fails " + percent(value) + " of refunds afterwards"; },
  "payments.dispute_ppm": function (value) { return "has " + percent(value) + " of charges disputed"; },
  "payments.list_lag_ms": function (value) { return "lists its movements " + lasting(value * 1000) + " late"; },
  "bank.latency_ms": function (value) { return "answers " + lasting(value * 1000) + " late"; },
  "bank.refuse_ppm": function (value) { return "refuses " + percent(value) + " of calls"; },
  "bank.fail_after_ppm": function (value) { return "executes but answers " + percent(value) + " of calls with an error"; },
  "bank.calls_max": function (value) { return "takes only " + counted(value, "call") + " at once"; },
  "bank.settlement_lag_ms": function (value) { return "publishes its settlement file " + lasting(value * 1000) + " late"; },
  "bank.forget_ppm": function (value) { return "forgets the key of " + percent(value) + " of its charges"; },
  "bank.query_lag_ms": function (value) { return "tells outcomes " + lasting(value * 1000) + " late when asked"; },
  "bank.mute_ppm": function (value) { return "executes but does not answer " + percent(value) + " of calls"; },
  "payments.gateway_ppm": function (value) { return "has its gateway fail " + percent(value) + " of requests, carried out or not"; },
  "payments.turned_away_ppm": function (value) { return "turns away " + percent(value) + " of requests"; },
  "payments.invalid_ppm": function (value) { return "answers " + percent(value) + " of requests with 400, and does nothing"; },
  "payments.again_ppm": function (value) { return "fails " + percent(value) + " of the requests that follow an error"; },
  "payments.balance_low_ppm": function (value) { return "lacks the funds for " + percent(value) + " of transfers"; },
  "payments.row_late_ppm": function (value) { return "lists " + percent(value) + " of its movements behind later ones"; },
};

// For narration.cc. Empty: there are no words for it.
function event_text(name, fields) {
  try { return EVENT_WORDS[name](JSON.parse(fields)); } catch (error) { return ""; }
}
function setting_text(name, value) { return SETTINGS[name] ? SETTINGS[name](value) : ""; }
