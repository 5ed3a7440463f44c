
// The back office.

var acts = 0;  // forms on this page

// A button that opens a form for the reason. `fields`: hidden ones, by name.
function act(view, deed, fields, words, more) {
  var id = 'act-' + ++acts;
  var is_refused = view.sent && view.sent.action === '/staff/' + deed && Object.keys(fields).every(function (name) {
    return view.sent.fields[name] === fields[name];
  });
  return '<details class="act" id="' + id + (is_refused ? '" open>' : '">') + '<summary>' + words + '</summary>' +
    form(view, '/staff/' + deed, view.key, hidden('q', view.q) +
      Object.keys(fields).map(function (name) { return hidden(name, fields[name]); }).join('') + (more || '') +
      field(id + '-reason', 'reason', 'Why?', 'required maxlength="200"') + '<button>' + words + '</button>', { is_other: !is_refused }) + '</details>';
}

function signed(it) {
  return escaped(it.staff) + ', ' + time(it.at_us, true) + ': ' + escaped(it.reason);
}

function acts_card(all) {
  return !all || !all.length ? '' : card('Latest refunds and corrections', '<ul>' + all.map(function (it) {
    return '<li><span>' + (it.is_refund ? 'Refund of ' + look_up(it.id) : 'Correction') + '</span> <span class="wait">' + money(it.amount) +
      '</span> <span class="when">' + signed(it) + '</span></li>';
  }).join('') + '</ul>');
}

function look_up(id) {
  return '<a href="/staff?q=' + escaped(encodeURIComponent(id)) + '">' + escaped(id) + '</a>';
}

function customer_card(view, is_manager) {
  var it = view.customer;
  var own = it.conduct.standing;
  var mark = function (name, is_set, set, unset) {
    return act(view, 'mark', { id: view.q, mark: name, value: is_set ? 'no' : 'yes' }, is_set ? unset : set);
  };
  var change = function (value, words) {
    return act(view, 'balance', { id: view.q, value: value }, words,
      field('amount-' + value, 'amount', 'Amount, in ' + sign, 'inputmode="decimal" required'));
  };
  return card(escaped(view.q), hindrances(it.conduct) + '<p class="balance">' + money(it.balance.balance) + '</p>' +
    (it.balance.leaving ? '<p>' + money(it.balance.leaving) + ' are being paid out.</p>' : '') +
    (own.blocked ? '<p>Blocked by ' + escaped(own.blocked) + '</p>' : '') +
    '<p>' + (own.verified ? 'Age and identity were checked by ' + escaped(own.verified) : 'Nobody has checked age and identity.') + '</p>' +
    (own.limits.length ? limit_table(it.conduct) : '') + it.under_way.purchases.map(function (purchase) {
      return '<p>' + look_up(purchase.purchase) + ' is ' + (purchase.state === 'HELD' ? 'reserved.' : 'being paid.') + '</p>';
    }).join('') + mark('blocked', own.blocked, 'Block', 'Unblock') + mark('verified', own.verified, 'Confirm age and identity', 'Withdraw the confirmation') +
    (!is_manager ? '' : change('yes', 'Add to the balance') + change('no', 'Take from the balance') + act(view, 'reset', { id: view.q }, 'Make a recovery code',
      '<p class="hint">Whoever gets it can take the account over, so check first who asks. It replaces all other recovery codes.</p>'))) +
    acts_card(it.acts) + card('Tickets and payments', history_list(view, it.history, '/staff?q=', '/staff?q=' + encodeURIComponent(view.q) + '&amp;earlier=') || '<p>There are none.</p>');
}

function trail_card(view) {
  var it = view.trail.money;
  var is_purchase = it.reference[0] === 'p';
  var refund = (view.trail.acts || []).filter(function (each) { return each.id === it.reference; })[0];
  var steps = [look_up(it.user) + (is_purchase ? ' has reserved ' + (view.trail.number ? digits(view.trail.number) + ' in the ' + link_to_draw(view.trail.draw) : 'tickets') + ' for ' : ' has asked for a payout of ') + money(it.amount) + '.'].concat(
    it.payments.map(function (payment) {
      return time(payment.since_us) + ': ' + escaped(payment.kind + ' ' + payment.object + ' is ' + payment.state.toLowerCase()) + '.';
    }), it.disputes.map(function (dispute) { return escaped('The dispute ' + dispute.dispute + ' is ' + dispute.state + '. ' + dispute.decision); }),
    view.trail.at_provider.map(escaped), ['It is ' + escaped(it.state) + (it.is_refunded_by_staff ? ', and staff have refunded it' + (refund ? ': ' + signed(refund) : '.') : '.')]);
  return card((is_purchase ? 'Purchase ' : 'Payout ') + escaped(it.reference), '<ol><li>' + steps.join('</li><li>') + '</li></ol>' +
    (it.state === 'CONFIRMED' && !it.is_refunded_by_staff ?
      act(view, 'refund', { id: it.reference }, 'Refund ' + money(it.amount), '<p class="hint">This cannot be undone. The tickets stay in the draw.</p>') : ''));
}

function stray_line(view, it, is_manager) {
  if (it.kind === 'unfunded_payout') {
    return '<p>The provider has refused ' + money(Math.abs(it.amount)) + ' for ' + look_up(it.payment.replace(/^payout-/, '')) + ', because our balance there is too low. ' +
      'The customer has the amount back, and can ask again when you have added funds.</p>' + (is_manager ? act(view, 'settle', { id: it.movement }, 'We have added funds') : '');
  }
  return '<p>The ' + escaped(it.kind + ' ' + it.movement) + ' of ' + money(it.amount) + ' fits no payment.</p>' + (!is_manager ? '' :
    act(view, 'settle', { id: it.movement }, 'Book it', field('customer-' + (acts + 1), 'customer', 'To the balance of', 'autocapitalize="none" placeholder="empty: to the operator"')));
}

function matters_card(view, is_manager) {
  var all = view.matters;
  return card('Waiting for staff', all.disputes.map(function (it) {
    return '<p>' + look_up(it.user) + ' disputes ' + money(it.amount) + ' for ' + look_up(it.purchase) + ', and gets no payouts.</p>' + (!is_manager ? '' :
      act(view, 'decide', { id: it.dispute }, 'Allow payouts again', '<label class="radio"><input type="checkbox" name="value" value="yes"> and take the amount from the balance</label>'));
  }).join('') + all.doubts.map(function (it) {
    return '<p>The ' + escaped(it.kind) + ' for ' + look_up(it.reference) +
      (it.kind === 'refund' && !it.object ? ' was refused or not answered by the provider. We go on trying.</p>' : ' has had no outcome for a day.</p>') +
      (is_manager && it.kind === 'payout' ? act(view, 'return', { id: it.reference }, 'Put it back on the balance') : '');
  }).join('') + (Math.max(all.disputes.length, all.doubts.length, all.strays.length) >= view.matters_at_once ?
    '<p>More may be waiting. They appear here as these are settled, and <code>drawproof payments</code> lists all.</p>' : '') +
    all.strays.map(function (it) { return stray_line(view, it, is_manager); }).join('') || '<p>Nothing.</p>');
}

function sales_card(view, is_manager) {
  var rules = view.own.rules;
  var rule = function (name, set, unset) { return act(view, 'rule', { id: name, value: rules[name] ? 'no' : 'yes' }, rules[name] ? unset : set); };
  return card('Sales', (rules.sales_stopped ? '<p class="message">Stopped by ' + escaped(rules.sales_stopped) + '</p>' : '<p>Staff have not stopped them.</p>') +
    (rules.restored_us ? '<p class="message">The ledger was restored from a backup of ' + time(rules.restored_us) +
      '. Nothing is sold or paid out until an operator runs <code>drawproof payments confirm-restore</code>.</p>' : '') +
    (rules.verified_only ? '<p>Only verified customers may buy, by ' + escaped(rules.verified_only) + '</p>' : '') + (!is_manager ? '' :
      rule('sales_stopped', 'Stop sales', 'Resume sales') + rule('verified_only', 'Sell to verified customers only', 'Sell to everybody') +
      act(view, 'correct', {}, 'Correct the notice of a result', '<p class="hint">Numbers and prizes follow from the record of a draw, so nobody can change them.</p>' +
        field('draw', 'id', 'Draw, as its page names it', 'required') + field('notice', 'notice', 'Notice', 'maxlength="500"'))));
}

views.staff = { title: 'Back office', still: true, html: function (view) {
  var is_manager = view.own.standing.role === 'manager';
  acts = 0;
  return card('Back office', '<form action="/staff">' + field('q', 'q', 'Customer, purchase or payout',
    'placeholder="anna or p12.0" autocapitalize="none" value="' + escaped(view.q) + '"') + '<button class="main">Look up</button></form>', 1) +
    (view.trail ? trail_card(view) : view.customer && view.customer.has_account ? customer_card(view, is_manager) :
      view.q ? '<p class="message">' + (view.is_incomplete ? 'That cannot be read just now.' : 'The lottery does not know ' + escaped(view.q) + '.') + '</p>' : '') +
    matters_card(view, is_manager) + sales_card(view, is_manager);
} };

views.correction = { title: 'Correct a balance', still: true, html: function (view) {
  var typed = view.sent.fields;
  return card('Correct the balance of ' + escaped(typed.id) + '?', '<table><tbody>' + row(['Old balance', money(view.before)]) +
    row(['Change', (view.change > 0 ? '+' : '') + money(view.change)]) + row(['New balance', '<b>' + money(view.before + view.change) + '</b>']) +
    '</tbody></table><p>Reason: ' + escaped(typed.reason) + '</p>' +
    form(view, '/staff/balance', '', sent_again(view) + hidden('sure', 'yes') + '<button class="main">Book it</button>') +
    '<p class="links"><a href="/staff?q=' + escaped(encodeURIComponent(typed.id)) + '">Book nothing</a></p>', 1);
} };

views.reset = { title: 'A recovery code', still: true, html: function (view) {
  return card('A recovery code', '<p>Give this code to ' + look_up(view.customer) + ', who can set a new password with it under \u201cI have forgotten my password\u201d. ' +
    'It cannot be shown again. Your name and your reason are in the log.</p><ul class="codes"><li><code>' + escaped(view.reset.code) + '</code></li></ul>', 1);
} };
