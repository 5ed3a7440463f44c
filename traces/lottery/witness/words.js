// The words for the lottery's events and settings, beyond those of traces/story/released/words.js or in their
// place. It runs after that, and is ES5 like it.

function add_words(table, words) {
  Object.keys(words).forEach(function (name) { table[name] = words[name]; });
}

add_words(EVENT_WORDS, {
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
});

add_words(SETTINGS, {
  "payments.gateway_ppm": function (value) { return "has its gateway fail " + percent(value) + " of requests, carried out or not"; },
  "payments.turned_away_ppm": function (value) { return "turns away " + percent(value) + " of requests"; },
  "payments.invalid_ppm": function (value) { return "answers " + percent(value) + " of requests with 400, and does nothing"; },
  "payments.again_ppm": function (value) { return "fails " + percent(value) + " of the requests that follow an error"; },
  "payments.balance_low_ppm": function (value) { return "lacks the funds for " + percent(value) + " of transfers"; },
  "payments.row_late_ppm": function (value) { return "lists " + percent(value) + " of its movements behind later ones"; },
});
