// The words of release 0.2.0 for properties, events and settings (narration.h). It runs after
// traces/story/words.js, and is ES5 like that.
/* global counted, grouped, lasting, percent */

var HEADLINES = {
  S1: "More tickets were sold than exist",
  S2: "Two people own the same copy of a number",
  S3: "A user was charged more than once",
  S4: "A purchase and its payment do not match",
  S5: "The ledger's books are wrong",
  S6: "An account went below zero",
  S7: "The ledger gave a wrong answer",
  S8: "A read returned wrong or outdated data",
  S9: "Acknowledged data were lost",
  S10: "Two replicas have different books",
  S11: "A ticket was issued after the close",
  S12: "The numbers are not those that were drawn",
  S13: "A prize is missing, wrong or paid twice",
  S14: "A lock did not protect its resource",
  S15: "A hold was not respected",
  S16: "A page showed a result that is not the ledger's",
  S17: "A page left out a message, or showed one twice",
  S18: "A user saw what belongs to another one",
  S19: "A page showed or asked for something wrong",
  S20: "The replicas violated a guarantee of Raft",
  S21: "Two payments or jobs of one account ran at once",
  S22: "A server left out too many others, or asked one that it should have spared",
  S23: "A server ended without answering what it had accepted",
  S24: "App servers were given up although they were needed",
  S25: "The number of users who are here is wrong",
  S26: "A stored session was lost",
  S27: "More users were let into the sale than it can take",
  S28: "A user who was in the sale was sent to the queue",
  S29: "A buyer pays another price than he was shown",
  S30: "The auditor's journal is not what the ledger announced",
  S31: "More was paid out than a user asked for",
  S32: "Money that the bank owes a user is not on his balance, or is there twice",
  S33: "Phones came back all at once",
  S34: "The lottery's time ran ahead of the clocks",
  S35: "A page says something other than the ledger",
  S36: "The numbers were drawn, or could be known, before their time",
  S37: "Somebody got what he should have been refused",
  S38: "A replica led or committed without a majority of the voters",
  S39: "A user has the wrong home server",
  S40: "The waiting room is unfair, or keeps somebody waiting without need",
  S41: "Something went wrong that no fault explains",
  S42: "An edge used a server that fails, or kept away from one that is well",
  S43: "Requests were held back without an overload, or not held back in one",
  S44: "The planner did not follow its rules",
  S45: "A page does not say what is going on",
  S46: "The log of an edge lacks an answer",
  S47: "A dispute did not block the payouts of its buyer",
  S48: "Somebody bought what a limit, a break or staff forbid",
  S49: "A page forgot what it knew because a server was busy",
  S50: "The first page did not tell truly what is on offer",
  S51: "A page lost a ticket, or said something untrue of it",
  S52: "A message did not fit what had happened",
  L1: "A purchase never came to an end",
  L2: "Stock never came back",
  L3: "A replica never caught up",
  L4: "Somebody with the page open did not learn the result in time",
  L5: "Winners wait for their money",
  L6: "A failure outlived its cause: users were not served again",
  L7: "A rush began before the servers for it were ready",
  L8: "A page shows for ever that something is under way",
  L9: "A user waits for the sale and is never let in",
  L10: "A user never learned what became of his purchase or payout",
  L11: "A voter lost its vote",
  L12: "Somebody was not served although nothing was broken",
  L13: "Buyers wait because prizes are being paid",
  L14: "Work was late or was done twice although nothing was broken",
  L15: "The planner did not know the load, or its plan was not carried out",
  L16: "An edge asked for what it should have known",
  L17: "A page lost its connection, or stayed empty, although nothing was broken",
};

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
};

// For narration.cc. Empty: there are no words for it.
function event_text(name, fields) {
  try { return EVENT_WORDS[name](JSON.parse(fields)); } catch (error) { return ""; }
}
function setting_text(name, value) { return SETTINGS[name] ? SETTINGS[name](value) : ""; }
function headline_text(property) {
  if (!/^[SL]\d+$/.test(property)) return "";
  return HEADLINES[property] || "A property was violated";
}
