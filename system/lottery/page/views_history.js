// The tickets and payments of a user, for the user and for staff.

function amount_of(amount) {
  return ' <span class="amount' + (amount > 0 ? ' plus' : '') + '">' + (amount > 0 ? '+' : '') + money(amount) + '</span>';
}

// By the kind of a HistoryRow. `it`: its payload. `all`: the rows of the page.
var events = {
  confirmed: function (it, view) {
    var prize = it.tiers ? prize_of(view, it) : 0;
    return 'Bought <a href="' + view.ticket_path + escaped(it.purchase) + '">' + ticket_digits(view, it) + '</a>' +
      (!it.drawn ? '' : ' <span class="outcome' + (prize ? ' plus">won ' + money(prize) : it.tiers ? '">no prize' : '">not drawn yet') + '</span>') + amount_of(-it.price);
  },
  won: function (it, view, row, all) {
    var bought = all.filter(function (other) {
      return other.kind === 'confirmed' && other.what.draw === it.draw && other.what.tickets.indexOf(it.ticket) >= 0;
    })[0];
    return '<strong>Won</strong> with ' + (bought ? ticket_digits(view, bought.what) : row.number ? digits(row.number) : 'ticket ' + it.ticket) + amount_of(it.amount);
  },
  refunded: function (it) { return 'Refunded' + amount_of(it.price); },
  credited: function (it) { return 'Refunded to your balance instead of a card' + amount_of(it.price); },
  disputed: function () { return 'You have disputed a payment'; },
  failed: function () { return 'Not paid'; },
  paid_out: function (it, view, row) { return 'Paid out to ' + escaped(row.account || 'your bank') + amount_of(-it.amount); },
  returned: function (it, view, row) {
    var to = row.account ? ' to ' + escaped(row.account) : '';
    return (row.was_unfunded ? 'We could not send a payout' + to + '. The fault is ours, and our staff know of it. Please ask for it again later' :
      'A payout' + to + ' did not go through, and is back in your balance') + amount_of(it.amount);
  },
  adjusted: function (it) {
    return (it.kind === 'payout' ? 'Earlier payout, booked again after a failure of ours' : 'We have corrected your balance') + amount_of(it.amount);
  },
  charged_too_often: function (it) { return 'The bank had charged too much' + amount_of(it.amount || 0); }
};

// Of a HistoryView, the latest first, each with its payload as `what`.
function events_of(history) {
  return (history ? history.rows : []).filter(function (row) { return events[row.kind]; }).map(function (row) {
    row.what = row.ticket || JSON.parse(row.payload);
    return row;
  }).reverse();
}

// What belongs to no draw comes first, then the draws from the latest on.
function history_list(view, history, ticket_path, earlier_path) {
  var all = events_of(history);
  var groups = {};
  view.ticket_path = ticket_path;
  all.forEach(function (row) {
    var group = row.what.draw || '';
    var at_us = row.kind === 'adjusted' ? row.what.at_us : row.at_us;
    groups[group] = (groups[group] || '') + '<li class="' + row.kind + '">' + events[row.kind](row.what, view, row, all) +
      (at_us ? ' <span class="when">' + time(at_us, true) + '</span>' : '') + '</li>';
  });
  return [''].concat(Object.keys(groups).filter(Boolean).sort().reverse()).map(function (draw) {
    return !groups[draw] ? '' : '<h3>' + (draw ? '<a href="/draws/' + escaped(draw) + '">Draw of ' + time(closing_of(draw), true) + '</a>' : 'Payouts and corrections') +
      '</h3><ul class="history">' + groups[draw] + '</ul>';
  }).join('') + (history.earlier ? '<p><a href="' + earlier_path + history.earlier + '">Earlier tickets and payments</a></p>' : '');
}

views.history = { title: 'Earlier tickets and payments', still: true, html: function (view) {
  return tabs('', view) + '<h1 class="unseen">My account</h1>' + card('Earlier tickets and payments',
    history_list(view, view.history, '/purchases/', '/history/') || '<p>There are none.</p>');
} };
