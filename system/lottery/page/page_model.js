// What the lottery's page shows, and what it sends: a function of what has happened. A browser runs
// this file, and so do the simulated users (page.h). So it touches neither clock, nor random
// numbers, nor network, nor document; whoever runs it passes events in and carries effects out.
// ES5, because Duktape knows no more.
//
//   open_page(options)      options: {"topics": [...]}. Returns the number of the new page.
//   step_page(page, event)  event: {"type", "now_ms", "random", "text"}. `random`: a whole number
//                           below 2^32, another one each time. Returns {"effects": [...],
//                           "wake_ms"}. `wake_ms`: when the page wants an event "time", at the
//                           latest; 0: never. An effect has a "type" and the fields that its type
//                           needs: "topic", "epoch", "offset", "anew", "text". A missing number
//                           counts as 0, and a missing text as empty.
//   close_page(page)        Forgets the page.
//
// What is new: events started; connected, disconnected: the WebSocket to an edge; message: it
// brought `text`; time. Effects connect, disconnect, send `text`, and show `text` about a topic.
//
// Orders: event pressed: the user asks for something, {"operation", "key", "patience", "amount"};
// `key` is new, or the one that was kept when the page was closed; `amount`: what it takes off the
// balance. Effects keep: store the key before anything is sent; request: send the request under the
// key `text`; line: wait in front of the sale; look: find out what became of it; pause for `offset`
// ms; finished; status: say `text` about `topic`. After request comes event answered, {"key",
// "status", "ledger", "waits"}, with status 0 when there is no answer; after line, look and pause
// comes go_on with the key, or left when the user has had enough. Several orders may be under way.
// A form of the website is an order too. Its response is event form_answered, {"key", "status",
// "waits"}. Until there is a definite one, the status is "unreachable".
//
// The shop: events visited; shop_answered, cart_answered with "ok" or "". Effects buy: the user may
// buy now; cart: store what he is about to buy, after `offset` ms. Nobody waits for that. A part of
// the page that loads has PART_MS; then the page says "error", until the part comes after all.
//
// What a server has rendered or told: event viewed, {"name", "status"}, with status 0 when there is
// no answer. Effect put: show the answer in the place of what was known under the name `text`.
// Effect again: keep that, say so, and ask again after `offset` ms.
//
// The balance: event account: the user wants to see it. Effect refresh: ask the ledger, after
// `offset` ms, and pass event balance_told, {"edition", "index", "amount"}: `edition` is the
// effect's `text`, `index` the state that the answer shows, 0 when there was none. Effect balance:
// show `offset`, of which `anew` orders are not in the books yet, as far as the page knows.
'use strict';

var pages = [];

// Nothing was heard for so long: the connection is dead, even if nobody has said so. The edge
// speaks every 20 s.
var SILENCE_MS = 45000;
// When an edge fails, all its users return, but not at once.
var RETURN_MS = 5000;
var RETURN_MAX_MS = 30000;
// A request without an answer is repeated under its key: after a random time, which may be longer
// after each failure.
var REPEAT_MS = 200;
var REPEAT_MAX_MS = 5000;
var CART_TRIES = 4;
var PART_MS = 5000;

function open_page(options) {
  var topics = {};
  options.topics.forEach(function (name) {
    // `epoch` and `offset`: of the newest message that is shown. `held`: messages that cannot be
    // shown yet, by offset. `asked`: the edge is about to send what was missed.
    topics[name] = { epoch: '', offset: 0, held: {}, asked: false };
  });
  pages.push({
    topics: topics, connected: false, failures: 0, heard_ms: 0, connect_ms: 0,
    orders: {}, parts: {}, views: { failures: 0 }, cart_tries: 0,
    // `index`: of the ledger's state that `amount` is from; 0: none is known. `spent`: orders that
    // this state may not contain. `edition` grows with each of them.
    balance: { index: 0, amount: 0, spent: [], edition: 0, failures: 0 }
  });
  return pages.length - 1;
}

function close_page(number) {
  pages[number] = null;
  return number;
}

function step_page(number, event) {
  var page = pages[number];
  var effects = [];
  handlers[event.type](page, event, effects);
  return { effects: effects, wake_ms: wake_time(page) };
}

// The earliest of the times at which something is due; 0 if nothing is.
function wake_time(page) {
  var earliest = page.connected ? page.heard_ms + SILENCE_MS : page.connect_ms;
  for (var name in page.parts) {
    var due = page.parts[name];
    if (due > 0 && (earliest === 0 || due < earliest)) {
      earliest = due;
    }
  }
  return earliest;
}

function effect(type, fields) {
  fields.type = type;
  return fields;
}

var handlers = {
  started: function (page, event) {
    page.connect_ms = event.now_ms + 1 + event.random % RETURN_MS;
  },

  connected: function (page, event, effects) {
    page.connected = true;
    page.failures = 0;
    page.heard_ms = event.now_ms;
    ask(page, Object.keys(page.topics), effects);
  },

  // Each failure in a row doubles the time within which the page comes back.
  disconnected: function (page, event) {
    var within = Math.min(RETURN_MS * Math.pow(2, page.failures), RETURN_MAX_MS);
    page.connected = false;
    page.failures += 1;
    page.connect_ms = event.now_ms + 1 + event.random % within;
  },

  message: function (page, event, effects) {
    var message = JSON.parse(event.text);
    page.heard_ms = event.now_ms;
    take(page, message, effects);
  },

  time: function (page, event, effects) {
    if (page.connected && event.now_ms >= page.heard_ms + SILENCE_MS) {
      page.connected = false;
      effects.push(effect('disconnect', {}));
    } else if (!page.connected && page.connect_ms > 0 && event.now_ms >= page.connect_ms) {
      page.connect_ms = 0;
      effects.push(effect('connect', {}));
    }
    Object.keys(page.parts).forEach(function (name) {
      if (page.parts[name] > 0 && event.now_ms >= page.parts[name]) {
        late(page, name, event, effects);
      }
    });
  },

  pressed: function (page, event, effects) {
    var order = JSON.parse(event.text);
    order.failures = 0;
    order.open = 0;
    page.orders[order.key] = order;
    say(order.operation, order.key, 'pending', effects);
    if (order.amount > 0) {
      page.balance.edition += 1;
      page.balance.spent.push({ key: order.key, amount: order.amount, known: false });
      show_balance(page, effects);
    }
    effects.push(effect('keep', { text: order.key }));
    effects.push(effect('request', { text: order.key }));
  },

  // Only the ledger knows what became of a request. 202: it does not know yet.
  answered: function (page, event, effects) {
    var answer = JSON.parse(event.text);
    var order = page.orders[answer.key];
    if (answer.ledger && !answer.waits && order.amount > 0) {
      settle(page, answer, effects);
    }
    if (answer.waits) {
      say(order.operation, order.key, 'waiting', effects);
      effects.push(effect('line', {}));
    } else if (!answer.ledger) {
      effects.push(effect('pause', { offset: repeat_after(order, event.random) }));
    } else if (answer.status === 429) {  // not stored under the key, so a repeat may still succeed
      finish(page, order, 'not_now', effects);
    } else if (answer.status !== 202) {
      finish(page, order, answer.status < 300 ? 'confirmed' : 'rejected', effects);
    } else if (++order.open === order.patience) {
      finish(page, order, 'given_up', effects);
    } else {
      effects.push(effect('look', {}));
    }
  },

  // The website responds with a 5xx as long as it has no word from the ledger.
  form_answered: function (page, event, effects) {
    var answer = JSON.parse(event.text);
    answer.ledger = !says_nothing(answer.status);
    if (!answer.ledger && !answer.waits) {
      say(page.orders[answer.key].operation, answer.key, 'unreachable', effects);
    }
    handlers.answered(page, { text: JSON.stringify(answer), random: event.random }, effects);
  },

  go_on: function (page, event, effects) {
    effects.push(effect('request', { text: event.text }));
  },

  left: function (page, event, effects) {
    finish(page, page.orders[event.text], 'given_up', effects);
  },

  visited: function (page, event, effects) {
    page.cart_tries = 0;
    load(page, 'shop', event.now_ms, effects);
    say('sale', '', 'loading', effects);
  },

  shop_answered: function (page, event, effects) {
    var in_time = page.parts.shop > 0;
    loaded(page, 'shop', event.text ? 'ready' : 'error', effects);
    if (in_time) {
      handlers.sale_opens(page, event, effects);
    }
  },

  // Nothing but the shop is needed to buy, and not even that when it is late.
  sale_opens: function (page, event, effects) {
    sell(effects);
    load(page, 'cart', event.now_ms, effects);
    effects.push(effect('cart', {}));
  },

  cart_answered: function (page, event, effects) {
    page.cart_tries += 1;
    if (event.text || page.cart_tries >= CART_TRIES) {
      loaded(page, 'cart', event.text ? 'ready' : 'error', effects);
    } else {
      effects.push(effect('cart', { offset: 1 + event.random % (REPEAT_MS << page.cart_tries) }));
    }
  },

  // A server that is busy or has failed says nothing about tickets and draws.
  viewed: function (page, event, effects) {
    var answer = JSON.parse(event.text);
    if (says_nothing(answer.status)) {
      effects.push(effect('again', { text: answer.name, offset: repeat_after(page.views, event.random) }));
    } else {
      page.views.failures = 0;
      effects.push(effect('put', { text: answer.name }));
    }
  },

  account: function (page, event, effects) {
    refresh(page, 0, effects);
  },

  // An answer counts when nothing was spent since it was asked for: otherwise nobody knows whether
  // it contains that. And answers may overtake each other.
  balance_told: function (page, event, effects) {
    var told = JSON.parse(event.text);
    var balance = page.balance;
    if (told.edition !== balance.edition) {
      return;
    }
    if (told.index === 0) {
      refresh(page, repeat_after(balance, event.random), effects);
    } else if (told.index >= balance.index) {
      balance.index = told.index;
      balance.amount = told.amount;
      balance.spent = [];
      balance.failures = 0;
      show_balance(page, effects);
    }
  }
};

function says_nothing(status) {
  return status === 0 || status === 408 || status === 429 || status >= 500;
}

function say(what, key, status, effects) {
  effects.push(effect('status', { topic: what, epoch: key, text: status }));
}

function sell(effects) {
  say('sale', '', 'ready', effects);
  effects.push(effect('buy', {}));
}

function finish(page, order, status, effects) {
  delete page.orders[order.key];
  say(order.operation, order.key, status, effects);
  effects.push(effect('finished', {}));
}

// A part is shown as loading for a limited time, also when it is asked for again meanwhile. `parts`
// holds when that ends, and 0 afterwards.
function load(page, name, now_ms, effects) {
  page.parts[name] = page.parts[name] || now_ms + PART_MS;
  say(name, '', 'loading', effects);
}

function loaded(page, name, status, effects) {
  if (page.parts[name] > 0 || status === 'ready') {
    say(name, '', status, effects);
  }
  page.parts[name] = 0;
}

function late(page, name, event, effects) {
  loaded(page, name, 'error', effects);
  if (name === 'shop') {
    handlers.sale_opens(page, event, effects);
  }
}

// The ledger has answered an order: it has taken the amount, or never will. Other orders stay as
// they are.
function settle(page, answer, effects) {
  var balance = page.balance;
  var mine = balance.spent.filter(function (each) { return each.key === answer.key; })[0];
  if (mine) {
    mine.known = true;
  }
  if (mine && answer.status >= 300) {
    balance.spent.splice(balance.spent.indexOf(mine), 1);
    show_balance(page, effects);
  }
  if (mine || answer.status !== 202) {
    refresh(page, 0, effects);
  }
}

// Asks for the balance. While the outcome of an order is unknown, nobody could say whether the
// answer contains it; so the page asks when it is known.
function refresh(page, later_ms, effects) {
  var balance = page.balance;
  if (balance.spent.every(function (each) { return each.known; })) {
    effects.push(effect('refresh', { offset: later_ms, text: String(balance.edition) }));
  }
}

// An order may be larger than the balance that the page knows, but nobody is ever in debt.
function show_balance(page, effects) {
  var balance = page.balance;
  if (balance.index > 0) {
    var amount = balance.spent.reduce(function (rest, each) {
      return Math.max(0, rest - each.amount);
    }, balance.amount);
    effects.push(effect('balance', { offset: amount, anew: balance.spent.length }));
  }
}

function repeat_after(order, random) {
  var within = Math.min(REPEAT_MS * Math.pow(2, order.failures), REPEAT_MAX_MS);
  order.failures += 1;
  return 1 + random % within;
}

// Asks the edge for all that follows what the page shows.
function ask(page, names, effects) {
  var wanted = names.map(function (name) {
    var topic = page.topics[name];
    topic.asked = true;
    return { topic: name, epoch: topic.epoch, offset: topic.offset };
  });
  effects.push(effect('send', { text: JSON.stringify({ topics: wanted }) }));
}

// A message is shown when it follows the one that is shown. "state" replaces everything; "position"
// says what the newest one is, once the edge has sent what was missed.
function take(page, message, effects) {
  var topic = page.topics[message.topic];
  if (!topic) {
    return;
  }
  if (message.kind === 'state') {
    if (message.epoch !== topic.epoch || message.offset >= topic.offset) {
      show(topic, message, 1, effects);
    }
  } else if (message.kind === 'position') {
    topic.asked = false;
  } else if (message.epoch !== topic.epoch || message.offset > topic.offset) {
    topic.held[message.offset] = message;
  }
  show_held(topic, effects);
  var behind = message.epoch !== topic.epoch || message.offset > topic.offset;
  if (behind && !topic.asked) {
    ask(page, [message.topic], effects);
  }
}

function show_held(topic, effects) {
  var next = topic.held[topic.offset + 1];
  while (next && next.epoch === topic.epoch) {
    show(topic, next, 0, effects);
    next = topic.held[topic.offset + 1];
  }
}

function show(topic, message, anew, effects) {
  topic.epoch = message.epoch;
  topic.offset = message.offset;
  Object.keys(topic.held).forEach(function (offset) {
    if (topic.held[offset].epoch !== topic.epoch || Number(offset) <= topic.offset) {
      delete topic.held[offset];
    }
  });
  effects.push(effect('show', {
    topic: message.topic,
    epoch: message.epoch,
    offset: message.offset,
    anew: anew,
    text: message.body
  }));
}
