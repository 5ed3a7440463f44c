// The lottery's pages as HTML: a function of what the server knows. Only servers run these files
// (web/responses.cc); the pages work without any script in the browser. ES5, because Duktape knows no
// more. This one has what all pages share, and the other views_*.js add theirs to `views`.
//
//   render(view)   view: {"page", "user", "token", "message", ...}, as JSON. Returns a whole page.
//
// Every text from outside passes through escaped(). Amounts are in minor units, times in
// microseconds of Unix time. Idempotency keys begin with `view.key`, which is new for each page
// (web/form_keys.cc). `view.sent` is the form to which the page is the response, if any.
'use strict';

// By name: {title, html: function (view), still, about}. A page that is `still` never loads itself again. When
// another one does, it asks about the purchases that `about(view)` names, if it has that.
var views = {};
var SIGNS = { eur: '\u20ac', gbp: '\u00a3', usd: '$' };
var sign = '';     // in front of amounts
var every_us = 0;  // between two draws
var now_us = 0;

var ENTITIES = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;', '\'': '&#39;' };
var MARKUP = /[&<>"']/g;  // up here, because Duktape builds a new object wherever it meets a literal

function entity(character) {
  return ENTITIES[character];
}

function escaped(text) {
  return String(text).replace(MARKUP, entity);
}

function grouped(number) {
  return String(number).replace(/\B(?=(\d{3})+$)/g, ',');
}

// As a form takes it.
function plain_money(amount) {
  return Math.floor(Math.abs(amount) / 100) + '.' + two(Math.abs(amount) % 100);
}

function money(amount) {
  return (amount < 0 ? '\u2212' : '') + sign + plain_money(amount).replace(/^\d+/, grouped);
}

function round_money(amount) {
  return money(amount).replace(/\.00$/, '');
}

function counted(number, what) {
  return number + ' ' + what + (number === 1 ? '' : 's');
}

function two(number) {
  return (number < 10 ? '0' : '') + number;
}

// `days` since 1970. The servers' engine has no Date, so that no script can read a clock.
function date(days) {
  for (var year = 1970; ; year++) {
    var is_leap = year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0);
    if (days < (is_leap ? 366 : 365)) {
      var months = [31, is_leap ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];
      for (var month = 0; days >= months[month]; month++) days -= months[month];
      return year + '-' + two(month + 1) + '-' + two(days + 1);
    }
    days -= is_leap ? 366 : 365;
  }
}

// The script in the browser replaces it by the user's own time. Today's date is left out unless `is_dated`.
function time(us, is_dated) {
  var s = Math.floor(us / 1e6) || 0;
  var day = Math.floor(s / 86400);
  return '<time data-at="' + Math.floor(us / 1000) + (is_dated ? '" data-dated>' : '">') + (!is_dated && day === Math.floor(now_us / 86400e6) ? '' : date(day) + ' ') +
    two(Math.floor(s / 3600) % 24) + ':' + two(Math.floor(s / 60) % 60) + (s % 60 ? ':' + two(s % 60) : '') + ' UTC</time>';
}

// `then`: what the next page says once the time has run out; may be missing.
function time_left(us, then) {
  return '<span class="left" data-until="' + Math.floor(us / 1000) + (then ? '" data-then="' + then : '') + '"></span>';
}

// The script has screen readers say it when it appears.
function news(text) {
  return ' data-news="' + escaped(text) + '"';
}

function hidden(name, value) {
  return '<input type="hidden" name="' + name + '" value="' + escaped(value) + '">';
}

function as_typed(inside, typed) {
  return inside.replace(/<input id="[^"]*" name="(\w+)"[^>]*/g, function (tag, name) {
    return name in typed ? tag.replace(/ value="[^"]*"/, '') + ' value="' + escaped(typed[name]) + '"' : tag;
  }).replace(/<input type="checkbox" name="(\w+)"/g, function (tag, name) {
    return name in typed ? tag + ' checked' : tag;
  }).replace(/<select id="[^"]*" name="(\w+)">.*?<\/select>/g, function (select, name) {
    var option = 'value="' + escaped(typed[name]) + '"';
    return select.split(option).join(option + ' selected');
  });
}

// A form that was refused has what was typed. `options`, all optional: {amount: what it takes from the
// balance; is_other: the refused form has the same action, but is another one}.
function form(view, action, key, inside, options) {
  var is_refused = view.sent && view.sent.action === action && !(options && options.is_other);
  return '<form method="post" action="' + escaped(action) + '"' + (options && options.amount ? ' data-amount="' + options.amount + '"' : '') + '>' +
    hidden('token', view.token) + (key ? hidden('key', key) : '') + (is_refused ? as_typed(inside, view.sent.fields) : inside) +
    '<p class="status" role="status"></p></form>';
}

// All fields of the form that was sent, but its secrets.
function sent_again(view) {
  return Object.keys(view.sent.fields).map(function (name) { return hidden(escaped(name), view.sent.fields[name]); }).join('');
}

function field(id, name, label, more) {
  return '<label for="' + id + '">' + label + '</label><input id="' + id + '" name="' + name + '" ' + more + '>';
}

function card(title, inside, level) {
  var h = 'h' + (level || 2);
  return '<section class="card"><' + h + '>' + title + '</' + h + '>' + inside + '</section>';
}

// `is_right(place)`: whether that digit is marked; may be missing.
function digits(text, is_right) {
  return '<span class="digits" role="img" aria-label="' + escaped(text) + '">' +
    String(text).split('').map(function (digit, place) {
      return '<span aria-hidden="true"' + (is_right && is_right(place) ? ' class="right"' : '') + '>' + escaped(digit) + '</span>';
    }).join('') + '</span>';
}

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

function row(cells) {
  return '<tr>' + cells.map(function (cell, i) {
    return i ? '<td>' + cell + '</td>' : '<th scope="row">' + cell + '</th>';
  }).join('') + '</tr>';
}

function table(heads, rows, kind) {
  return '<table class="' + (kind || '') + '"><thead><tr>' + heads.map(function (head) {
    return '<th scope="col">' + head + '</th>';
  }).join('') + '</tr></thead><tbody>' + (rows.join('') || row(['none'])) + '</tbody></table>';
}

function head(title, style) {
  return '<!doctype html><html lang="en"><head><meta charset="utf-8">' +
    '<meta name="viewport" content="width=device-width, initial-scale=1"><title>' + escaped(title) + '</title>' +
    '<link rel="stylesheet" href="' + style + '"><link rel="icon" href="data:,">';
}

var BRAND = 'six<b>digits</b> <small>lottery</small>';

function navigation(view) {
  if (!view.user) {
    return '<nav><a href="/rules">Rules</a> ' + (view.is_incomplete ? '' : '<a href="/sign-in">Sign in</a>') + '</nav>';
  }
  return '<nav><a href="/account"><span class="unseen">Account of </span>' + escaped(view.user) +
    (view.balance === undefined ? '' : '<span class="unseen">, balance</span> <span id="balance">' + money(view.balance) + '</span>') +
    '</a><form method="post" action="/sign-out">' + hidden('token', view.token) +
    '<button class="quiet">Sign out</button></form></nav>';
}

function footer(view) {
  var shop = view.shop;
  return '<footer><p><span class="age">' + shop.least_age + '+</span> Playing can be addictive. <a href="/limits">Set a limit or take a break</a>. ' +
    '<a href="/rules">Rules, odds and help</a>.</p><p>' +
    (shop.run_by ? 'Run by ' + escaped([shop.run_by, shop.address].filter(Boolean).join(', ')) + '. ' : '') +
    (shop.licence ? escaped(shop.licence) + ' ' : '') +
    (view.provider ? 'All amounts are in ' + escaped(view.currency.toUpperCase()) + '. ' :
      'A demonstration with a bank of its own: no real money moves. ') + '<span id="here"></span></p></footer>';
}

// The page's message, as it is true now of the purchases or the payout that it is about: [text, whether it is good].
function message_of(view) {
  var all = view.subjects || [];
  var are = function (states) { return all.every(function (it) { return states.indexOf(it.state) >= 0; }); };
  if (!view.message || !all.length || all.indexOf(null) >= 0) {
    return [view.message, view.is_good];
  }
  if (all[0].payout) {
    var payout = 'payout ' + all[0].payout + ' of ' + money(all[0].amount);
    return are(['RETURNED']) ? ['The ' + payout + ' did not go through. The money is back in your balance.', false] :
      [view.message + ' The ' + payout + (are(['PAID']) ? ' is made.' : ' is on its way.'), true];
  }
  if (!view.is_good && !are(['CONFIRMED', 'CHARGING'])) {
    return [view.message, false];
  }
  return view.page === 'purchase' ? [''] :  // its heading says it
    are(['CONFIRMED']) ? ['All tickets are paid. Good luck!', true] :
    are(['CONFIRMED', 'CHARGING']) ? ['Your payments are under way.', true] : ['Not all of these tickets were paid.', false];
}

function render(text) {
  var view = JSON.parse(text);
  var page = views[view.page];
  every_us = view.every_us;
  now_us = view.now_us;
  sign = SIGNS[view.currency] || escaped(view.currency.toUpperCase()) + '\u00a0';
  var message = message_of(view);
  return head((view.title || page.title ? (view.title || page.title) + ' \u2013 ' : '') + 'Six digits lottery', view.style) +
    (view.reload_s ? '<noscript><meta http-equiv="refresh" content="' + view.reload_s + '"></noscript>' : '') +
    view.scripts.map(function (path) { return '<script defer src="' + path + '"></script>'; }).join('') +
    '</head><body data-sign="' + sign + '"><header class="top"><a class="brand" href="/">' + BRAND + '</a>' +
    navigation(view) + '<p id="spoken" class="unseen" role="status"></p><p id="stale" role="status"></p></header>' +
    '<main class="page-' + view.page + '" data-user="' + escaped(view.user || '') + '" data-topics="' +
    escaped((view.topics || []).join(' ')) + '" data-reload="' + (view.reload_s || 0) + '" data-key="' + escaped(view.key) +
    '" data-now="' + Math.floor(now_us / 1000) + '"' + (page.about ? ' data-about="' + escaped(page.about(view).join(' ')) + '"' : '') +
    (page.still && !view.is_incomplete ? ' data-still' : '') + (view.is_incomplete ? ' data-incomplete' : '') + '>' +
    (message[0] ? '<p class="message' + (message[1] ? ' good" role="status">' : '" role="alert">') + escaped(message[0]) + '</p>' : '') +
    page.html(view) + '</main>' + footer(view) + '</body></html>';
}

// Only browsers without scripts show it. The script sends the form again by itself.
views.again = { title: 'No answer yet', still: true, html: function (view) {
  return card('This may have worked, or not', '<p>Please send it again until you get an answer. It counts only once, so nothing is charged or paid twice.</p>' +
    form(view, view.sent.action, '', sent_again(view) + '<button class="main">Send it again</button>'), 1);
} };

views.problem = { still: true, html: function (view) {
  return card(escaped(view.title), (view.is_incomplete ? '<p>Your tickets and your money are safe. This page loads itself again.</p>' : '') +
    '<p><a href="/">To the draws</a></p>', 1);
} };
