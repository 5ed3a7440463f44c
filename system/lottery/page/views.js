// The lottery's pages as HTML: a function of what the server knows. Only servers run this file
// (web/website.cc); the pages work without any script in the browser. ES5, because Duktape knows no
// more.
//
//   render(view)   view: {"page", "user", "token", "message", ...}, as JSON. Returns a whole page.
//   render_for_operators(view)   view: serve::Overview and a few more.
//
// Every text from outside passes through escaped(). Amounts are in minor units, times in
// microseconds of Unix time. `key` is the idempotency key of the form that it stands in.
'use strict';

function escaped(text) {
  return String(text).replace(/&/g, '&amp;').replace(/</g, '&lt;').replace(/>/g, '&gt;')
    .replace(/"/g, '&quot;').replace(/'/g, '&#39;');
}

function money(amount) {
  var whole = String(Math.floor(Math.abs(amount) / 100)).replace(/\B(?=(\d{3})+$)/g, ',');
  var cents = String(Math.abs(amount) % 100);
  return (amount < 0 ? '\u2212' : '') + whole + '.' + (cents.length < 2 ? '0' : '') + cents;
}

function counted(number, what) {
  return number + ' ' + what + (number === 1 ? '' : 's');
}

function six_digits(number) {
  return ('000000' + number).slice(-6);
}

function two(number) {
  return (number < 10 ? '0' : '') + number;
}

// The script in the browser replaces it by the user's own time.
function time(us) {
  var s = Math.floor(us / 1000000);
  var text = two(Math.floor(s / 3600) % 24) + ':' + two(Math.floor(s / 60) % 60) +
    (s % 60 ? ':' + two(s % 60) : '') + ' UTC';
  return '<time data-at="' + Math.floor(us / 1000) + '">' + text + '</time>';
}

function hidden(name, value) {
  return '<input type="hidden" name="' + name + '" value="' + escaped(value) + '">';
}

// A form whose request may be repeated: `order` tells the script in the browser what it asks for.
function form(view, action, key, inside, order) {
  return '<form method="post" action="' + escaped(action) + '"' +
    (order ? ' data-order="' + order.operation + '" data-api="' + escaped(order.api) +
      '" data-amount="' + (order.amount || 0) + '"' : '') + '>' +
    hidden('token', view.token) + (key ? hidden('key', key) : '') + inside +
    '<p class="status" role="status"></p></form>';
}

function digits(text) {
  return '<span class="digits" role="img" aria-label="' + escaped(text) + '">' +
    String(text).split('').map(function (digit) {
      return '<span aria-hidden="true">' + escaped(digit) + '</span>';
    }).join('') + '</span>';
}

var every_us = 0;  // between two draws

// Draw number n closes when n such times have passed since 1970 (calendar.h).
function closing_of(id) {
  return Number(String(id).replace(/^.*-/, '')) * every_us;
}

function draw_name(id) {
  return 'Draw of ' + time(closing_of(id));
}

function link_to_draw(id) {
  return '<a href="/draws/' + escaped(id) + '">' + draw_name(id) + '</a>';
}

// What a tier of the game asks for.
function tier_name(tier) {
  if (tier.match === 'exact') { return 'All six digits'; }
  if (tier.match === 'neighbour') { return 'One more or one less'; }
  return (tier.match === 'first' ? 'The first ' : 'The last ') +
    (tier.figure === 1 ? 'digit' : tier.figure + ' digits');
}

function prize_table(tiers, results) {
  var rows = tiers.map(function (tier, i) {
    var result = results && results[i];
    return '<tr><th scope="row">' + tier_name(tier) + '</th><td>' + money(tier.amount) + '</td>' +
      (results ? '<td>' + (result ? result.winners : '') + '</td>' : '') + '</tr>';
  }).join('');
  return '<table class="prizes"><thead><tr><th scope="col">Right</th><th scope="col">You win</th>' +
    (results ? '<th scope="col">Winners</th>' : '') + '</tr></thead><tbody>' + rows +
    '</tbody></table>';
}

function time_left(us) {
  return '<span class="left" data-until="' + Math.floor(us / 1000) + '"></span>';
}

// The first draw stands open; later ones can be opened.
function sale(view, draw, first) {
  var choice = 'number-' + draw.draw;
  var name = draw_name(draw.draw) + ' ' + time_left(draw.closes_at_us);
  return (first ? '<section class="card sale"><h2>' + name + '</h2>' :
    '<details class="card sale" id="sale-' + draw.draw + '"><summary>' + name + '</summary>') +
    (view.user ? form(view, '/buy', draw.key,
      hidden('draw', draw.draw) + hidden('version', draw.version) +
      '<label for="' + choice + '">Your number</label>' +
      '<input id="' + choice + '" name="number" class="number" inputmode="numeric" maxlength="6" ' +
      'pattern="[0-9]{6}" placeholder="000000" autocomplete="off" title="Six digits"' +
      ' aria-describedby="hint-' + draw.draw + '">' +
      '<p class="hint" id="hint-' + draw.draw + '">Six digits, or leave it empty and get a lucky one. ' +
      'There are ' + counted(draw.capacity, 'ticket') + ' of each number.</p>' +
      '<button class="main">Reserve for ' + money(draw.price) + '</button>',
      { operation: 'hold', api: '/v1/holds' })
      : '<p><a class="button main" href="/sign-in">Sign in to play</a> A ticket costs ' +
        money(draw.price) + '.</p>') + (first ? '</section>' : '</details>');
}

function result_line(result) {
  return '<li>' + link_to_draw(result.draw) + ' ' +
    (result.numbers && result.numbers.length ? digits(result.numbers.join(''))
      : '<span class="wait">' + (result.state === 'OPEN' ? 'is on sale' : 'numbers follow soon') + '</span>') +
    '</li>';
}

// With a provider it is a plain form, whose answer leads to the provider's page.
function pay_form(view, path) {
  var button = '<button class="main">Pay ' + money(view.purchase.price) + '</button>';
  if (view.provider) {
    return form(view, path, view.keys[1], hidden('card', 'provider') + button +
      '<p class="hint">You enter your card at ' + escaped(view.provider.pages.replace(/^.*\/\//, '')) +
      ', and then come back here. We never see its number.</p>');
  }
  return form(view, path, view.keys[1],
    '<fieldset><legend>Card of the test bank</legend>' +
    '<label class="radio"><input type="radio" name="card" value="tok_visa" checked> one that works</label>' +
    '<label class="radio"><input type="radio" name="card" value="tok_declined"> one that is declined</label>' +
    '</fieldset>' + button, { operation: 'pay', api: '/v1' + path });
}

var views = {
  home: function (view) {
    return '<h1 class="lead">Six digits. A draw every ' + escaped(view.every) + '.</h1>' +
      view.draws.map(function (draw, i) { return sale(view, draw, i === 0); }).join('') +
      (view.draws.length ? '' : '<section class="card"><h2>The next draw opens in a moment</h2>' +
        '<p>Reload the page, or wait: it comes by itself.</p></section>') +
      '<section class="card"><h2>What you can win</h2>' + prize_table(view.tiers) +
      '<p class="hint">A ticket may win several prizes.</p></section>' +
      '<section class="card"><h2>Results</h2>' + (view.results.length ? '<ul class="results">' +
      view.results.map(result_line).join('') + '</ul>' :
      '<p class="hint">There are none yet. The first numbers are drawn soon after the first draw closes.</p>') +
      '</section>';
  },

  sign_in: function (view) {
    function fields(id, again) {
      return '<label for="' + id + '-name">Name</label><input id="' + id + '-name" name="name" required ' +
        'minlength="3" maxlength="24" pattern="[a-z0-9\\-]+" autocapitalize="none" autocomplete="username">' +
        '<label for="' + id + '-password">Password</label><input id="' + id + '-password" type="password" ' +
        'name="password" required minlength="8" maxlength="200" autocomplete="' +
        (again ? 'new-password' : 'current-password') + '">';
    }
    return '<section class="card"><h1>Sign in</h1>' +
      form(view, '/sign-in', '', fields('in') + '<button class="main">Sign in</button>') + '</section>' +
      '<section class="card"><h2>New here?</h2><p class="hint">A name has 3 to 24 small letters, digits ' +
      'and hyphens; a password at least 8 characters.</p>' +
      form(view, '/sign-up', '', fields('up', true) + '<button>Create an account</button>') + '</section>';
  },

  purchase: function (view) {
    var purchase = view.purchase;
    var path = '/purchases/' + purchase.purchase;
    var what = counted(purchase.count, 'ticket') + ' for ' + link_to_draw(purchase.draw);
    var say = view.pay_at ? waits_for_buyer : states[purchase.state] || states.EXPIRED;
    var give_back = form(view, path + '/cancel', view.keys[2], '<button class="quiet">Give it back</button>',
      { operation: 'cancel', api: '/v1' + path + '/cancel' });
    return '<section class="card purchase" data-state="' + purchase.state + '"><h1>' + say.title + '</h1>' +
      '<p class="ticket">' + digits(purchase.sku) + '</p><p>' + what + ', ' + money(purchase.price) + '</p>' +
      '<p>' + say.text(purchase) + '</p>' +
      (purchase.state !== 'HELD' ? '' :
        (view.balance >= purchase.price ? form(view, path + '/spend', view.keys[0],
          '<button class="main">Pay from your balance of ' + money(view.balance) + '</button>',
          { operation: 'spend', api: '/v1' + path + '/spend', amount: purchase.price }) : '') +
        pay_form(view, path + '/pay') + give_back) +
      (view.pay_at ? '<p><a class="button main" id="pay-at" href="' + escaped(view.pay_at) +
        '">Go on to pay</a></p>' + give_back : '') +
      '<p><a href="/">Another ticket</a> <a href="/account">My tickets</a></p></section>';
  },

  account: function (view) {
    return '<section class="card"><h1>My account</h1><p class="balance">' + money(view.balance) + '</p>' +
      (view.leaving ? '<p class="hint">' + money(view.leaving) + ' are on their way to your bank.</p>' : '') +
      (view.balance > 0 ? form(view, '/payouts', view.key,
        '<label for="amount">Pay out</label><input id="amount" name="amount" inputmode="decimal" required ' +
        'pattern="[0-9]+([.][0-9]{2})?" value="' + money(view.balance).replace(/,/g, '') + '">' +
        '<label for="iban">' + (view.provider ? 'Your account at our payment provider' : 'Account at the test bank') +
        '</label><input id="iban" name="account" required maxlength="40" ' +
        (view.provider ? 'placeholder="acct_\u2026" pattern="acct_.+" title="It begins with acct_"' : 'value="my account"') +
        '><button>Pay out</button>') :
        '<p class="hint">What you win appears here. You can buy tickets from it, or have it paid out.</p>') +
      '</section><section class="card"><h2>My tickets and payments</h2>' +
      (view.history.length ? '<ul class="history">' + view.history.map(event_line).join('') + '</ul>'
        : '<p>Nothing yet. <a href="/">Buy the first ticket</a></p>') + '</section>';
  },

  draw: function (view) {
    var draw = view.draw;
    var result = view.result;
    var drawn = result.numbers && result.numbers.length > 0;
    return '<section class="card"><h1>' + draw_name(draw.draw) + '</h1>' +
      (drawn ? '<p class="ticket">' + digits(result.numbers.join('')) + '</p>' : '') +
      '<p>' + (draw.state === 'OPEN' ? 'On sale until ' + time(draw.closes_at_us) + '.' :
        'The sale ended at ' + time(draw.closes_at_us) + '.') + ' ' +
      (drawn ? '' : 'The numbers are drawn at ' + time(draw.numbers_at_us) + '.') + '</p>' +
      (drawn ? prize_table(view.tiers, result.tiers) : '') +
      (result.notice ? '<p>' + escaped(result.notice) + '</p>' : '') + '</section>' +
      '<section class="card"><h2>How to check it</h2><p>Before the first ticket was sold we published ' +
      'the SHA-256 of our secret seed, and which value of a public beacon would count. ' +
      'When the sale had ended, two separate computations agreed on the list of tickets; the root stands for that list. ' +
      'Seed, root and beacon together give the numbers, by a rule that everybody can run. ' +
      'So nobody could know the numbers while tickets were sold, and nobody could choose them.</p>' +
      '<dl class="record">' + record_line('SHA-256 of the seed', draw.commitment) +
      record_line('Seed', result.seed) + record_line('Tickets', result.root ? result.count : '') +
      record_line('Root', result.root) +
      record_line('Beacon', result.chain ? 'drand ' + result.chain : '') +
      record_line('Round of the beacon', result.round) + record_line('Value of the beacon', result.beacon) +
      '</dl></section>';
  },

  waiting: function () {
    return '<section class="card"><h1>You are in line</h1><p>Many want tickets now. Keep this page open: ' +
      'you keep your place, and go on by yourself.</p><div class="bar" aria-hidden="true"></div></section>';
  },

  problem: function (view) {
    return '<section class="card"><h1>' + escaped(view.title) + '</h1><p><a href="/">To the draws</a></p></section>';
  }
};

function record_line(name, value) {
  return value ? '<dt>' + name + '</dt><dd>' + escaped(value) + '</dd>' : '';
}

var waits_for_buyer = { title: 'Waiting for your payment', text: function () {
  return 'The ticket is kept for a while, but not beyond the end of the sale. If you have paid already, this page ' +
    'says so in a moment. You cannot pay twice.';
} };

var states = {
  HELD: { title: 'Reserved for you', text: function (purchase) {
    var until = Math.min(purchase.expires_at_us, closing_of(purchase.draw));
    return 'The ticket is yours if you pay before ' + time(until) + ' ' + time_left(until) + '.';
  } },
  CHARGING: { title: 'Your payment is under way', text: function () {
    return 'The bank has not answered yet. You need not do anything, and you will not pay twice.';
  } },
  CONFIRMED: { title: 'The ticket is yours', text: function () {
    return 'It is paid. If it wins, the money comes to your balance by itself.';
  } },
  EXPIRED: { title: 'No longer reserved', text: function () { return 'Nothing was charged.'; } },
  FAILED: { title: 'Not paid', text: function () {
    return 'The bank declined three times. Nothing was charged.';
  } },
  ABANDONING: { title: 'Given back', text: function () {
    return 'If the bank has taken money for it, you get it back.';
  } },
  REFUNDING: { title: 'Given back', text: function () { return 'Your money is on its way back.'; } },
  REFUNDED: { title: 'Given back', text: function () { return 'You have your money back.'; } },
  CANCELLED: { title: 'Given back', text: function () { return 'Nothing was charged.'; } }
};

var events = {
  confirmed: function (it) {
    return 'Bought ' + digits(it.sku) + ' for ' + link_to_draw(it.draw) + amount_of(-it.price);
  },
  won: function (it) {
    return '<strong>Won</strong> in ' + link_to_draw(it.draw) + amount_of(it.amount);
  },
  refunded: function (it) { return 'Refunded, ' + link_to_draw(it.draw) + amount_of(it.price); },
  credited: function (it) { return 'Refunded to your balance instead of a card, ' + link_to_draw(it.draw) + amount_of(it.price); },
  disputed: function (it) {
    return 'You have disputed the payment for ' + link_to_draw(it.draw);
  },
  failed: function (it) { return 'Not paid, ' + link_to_draw(it.draw); },
  paid_out: function (it) { return 'Paid out to your bank' + amount_of(-it.amount); },
  returned: function (it) { return 'Your bank refused a payout' + amount_of(it.amount); },
  charged_too_often: function (it) { return 'The bank had charged too much' + amount_of(it.amount || 0); }
};

function amount_of(amount) {
  return ' <span class="amount' + (amount > 0 ? ' plus' : '') + '">' + (amount > 0 ? '+' : '') +
    money(amount) + '</span>';
}

function event_line(event) {
  var say = events[event.kind];
  return say ? '<li class="' + event.kind + '">' + say(event.what) + '</li>' : '';
}

function render(text) {
  var view = JSON.parse(text);
  every_us = view.every_us;
  var user = view.user ?
    '<a href="/account">' + escaped(view.user) + (view.balance === undefined ? '' :
      '<span id="balance">' + money(view.balance) + '</span>') + '</a>' +
    '<form method="post" action="/sign-out">' + hidden('token', view.token) +
    '<button class="quiet">Sign out</button></form>' : '<a href="/sign-in">Sign in</a>';
  return '<!doctype html><html lang="en"><head><meta charset="utf-8">' +
    '<meta name="viewport" content="width=device-width, initial-scale=1">' +
    '<title>' + escaped(view.title || 'Six digits') + '</title>' +
    '<link rel="stylesheet" href="' + view.style + '">' +
    '<link rel="icon" href="data:,">' +
    (view.reload_s ? '<noscript><meta http-equiv="refresh" content="' + view.reload_s + '"></noscript>' : '') +
    view.scripts.map(function (path) { return '<script defer src="' + path + '"></script>'; }).join('') +
    '</head><body><header class="top"><a class="brand" href="/">six<b>digits</b></a><nav>' + user +
    '</nav></header><main data-user="' + escaped(view.user || '') + '" data-topics="' +
    escaped((view.topics || []).join(' ')) + '" data-reload="' + (view.reload_s || 0) + '">' +
    (view.message ? '<p class="message" role="alert">' + escaped(view.message) + '</p>' : '') +
    views[view.page](view) + '</main><footer><p>' + (view.provider ?
      'All amounts are in ' + escaped(view.provider.currency.toUpperCase()) + '. ' :
      'A demonstration with a bank of its own: no real money moves. ') +
    '<span id="here"></span></p></footer></body></html>';
}

function row(cells) {
  return '<tr>' + cells.map(function (cell, i) {
    return i ? '<td>' + cell + '</td>' : '<th scope="row">' + cell + '</th>';
  }).join('') + '</tr>';
}

function table(title, heads, rows) {
  return '<section><h2>' + title + '</h2><table><thead><tr>' + heads.map(function (head) {
    return '<th scope="col">' + head + '</th>';
  }).join('') + '</tr></thead><tbody>' + (rows.join('') || row(['none'])) + '</tbody></table></section>';
}

function size_of(bytes) {
  return bytes < 1e9 ? (bytes / 1e6).toFixed(1) + ' MB' : (bytes / 1e9).toFixed(1) + ' GB';
}

// A draw of six digits has `capacity` copies of each number.
function all_of(draw) {
  return draw.capacity * (draw.game === 'numbered' ? 1000000 : 1);
}

// The page of operators (serve/operators.h), which loads itself again.
function render_for_operators(text) {
  var view = JSON.parse(text);
  return '<!doctype html><html lang="en"><head><meta charset="utf-8">' +
    '<meta name="viewport" content="width=device-width, initial-scale=1">' +
    '<meta http-equiv="refresh" content="5"><title>Six digits: operators</title>' +
    '<link rel="stylesheet" href="' + view.style + '"><link rel="icon" href="data:,"></head>' +
    '<body><header class="top"><span class="brand">six<b>digits</b></span><nav>' + time(view.now_us) +
    '</nav></header><main class="figures"><h1>What the lottery does</h1>' +
    (view.restored ? '<section class="card"><h2>What a restore has lost</h2><p>' +
      escaped(view.restored).split('\n').join('<br>') + '</p></section>' : '') +
    table('Draws', ['Draw', 'State', 'Sold or reserved', 'Closes'], view.draws.map(function (draw) {
      return row([escaped(draw.draw), escaped(draw.state), all_of(draw) - draw.available,
                  time(draw.closes_at_us)]);
    })) +
    table('Purchases', ['State', 'Number'], view.purchases.map(function (count) {
      return row([escaped(count.state), count.purchases]);
    })) +
    table('Users', ['Edge', 'Connected', 'In the waiting room'], view.edges.map(function (edge) {
      return row([escaped(edge.name)].concat(edge.answers ? [edge.connected, edge.waiting] :
                                                            ['no answer', '']));
    })) +
    table('Ledger', ['Replica', 'Standing', 'Entries behind'], view.ledger.map(function (replica) {
      return row([escaped(replica.name), escaped(replica.standing), replica.behind]);
    })) +
    table('Disk of this process', ['Data', 'Free'],
          [row([size_of(view.data_bytes), size_of(view.free_bytes)])]) +
    '</main></body></html>';
}
