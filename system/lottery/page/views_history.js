// The tickets and payments of a user, for the user and for staff.

// The amounts at the right add up to the balance. Payments by card stand in the text.
function amount_of(row) {
  var amount = row.to_balance;
  return amount ? ' <span class="amount' + (amount > 0 ? ' plus' : '') + '">' + (amount > 0 ? '+' : '') + money(amount) + '</span>' : '';
}

function link_to_ticket(view, it) {
  return '<a href="' + view.ticket_path + escaped(it.purchase) + '">' + ticket_digits(view, it) + '</a>';
}

function payout_name(view, it, row) {
  var id = view.page === 'staff' ? '<a href="' + view.ticket_path + escaped(it.payout) + '">' + escaped(it.payout) + '</a>' : escaped(it.payout);
  return '<span>Payout ' + id + ' of ' + money(it.amount) + ' to ' + escaped(row.account || 'your bank');
}

// By the kind of a HistoryRow. `it`: its payload. `all`: the rows of the page.
var events = {
  confirmed: function (it, view, row) {
    var prize = it.tiers ? prize_of(view, it) : 0;
    return 'Bought ' + link_to_ticket(view, it) + (row.to_card ? ' <span class="outcome">for ' + money(-row.to_card) + ' by card</span>' : '') +
      (!it.drawn ? '' : ' <span class="outcome' + (prize ? ' plus">won ' + money(prize) + ' ' : it.tiers ? '">no prize' : '">not drawn yet') + '</span>');
  },
  won: function (it, view, row, all) {
    var bought = all.filter(function (other) {
      return other.kind === 'confirmed' && other.what.draw === it.draw && other.what.tickets.indexOf(it.ticket) >= 0;
    })[0];
    return '<strong>Won</strong> with ' + (bought ? ticket_digits(view, bought.what) : row.number ? digits(row.number) : 'ticket ' + it.ticket);
  },
  refunded: function (it, view, row) { return 'Refunded ' + money(row.to_card) + ' to your card for ' + link_to_ticket(view, it); },
  credited: function (it, view) { return 'Refunded to your balance for ' + link_to_ticket(view, it); },
  disputed: function (it, view) { return 'You have disputed the payment for ' + link_to_ticket(view, it); },
  taken_back: function (it, view) { return 'Taken back after your dispute about ' + link_to_ticket(view, it); },
  failed: function (it, view) { return 'Not paid: ' + link_to_ticket(view, it); },
  paying: function (it, view, row) { return payout_name(view, it, row) + ' is under way</span>'; },
  paid_out: function (it, view, row) { return payout_name(view, it, row) + '</span>'; },
  returned: function (it, view, row) {
    return payout_name(view, it, row) + (row.was_unfunded ? ' could not be sent. The fault is ours, and our staff know of it. Please ask for it again later.' :
      ' did not go through.') + ' The money is in your balance.</span>';
  },
  adjusted: function (it) {
    return it.kind === 'payout' ? 'Earlier payout, booked again after a failure of ours' : 'We have corrected your balance';
  },
  charged_too_often: function (it, view) { return 'The bank had charged too much for ' + link_to_ticket(view, it); }
};

// Of a HistoryView, the latest first, each with its payload as `what`.
function events_of(history) {
  return (history ? history.rows.concat(history.others || []) : []).filter(function (row) {
    return events[row.kind] && (row.kind !== 'refunded' || row.to_card);  // a refund may have moved nothing in the end
  }).map(function (row) {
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
    groups[group] = (groups[group] || '') + '<li class="' + row.kind + '">' + events[row.kind](row.what, view, row, all) + amount_of(row) +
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
