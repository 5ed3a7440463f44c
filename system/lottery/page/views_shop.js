
// The pages on which people choose, pay and look at draws.

function every_in_words() {
  var seconds = every_us / 1e6;
  var unit = seconds % 3600 === 0 ? [3600, 'hour'] : seconds % 60 === 0 ? [60, 'minute'] : [1, 'second'];
  return seconds === unit[0] ? unit[1] : counted(seconds / unit[0], unit[1]);
}

function tier_name(tier) {
  if (tier.match === 'exact') { return 'All six digits'; }
  if (tier.match === 'neighbour') { return 'The number next to it'; }
  return (tier.match === 'first' ? 'The first ' : 'The last ') + (tier.figure === 1 ? 'digit' : tier.figure + ' digits');
}

// A ticket that wins this tier when 482917 is drawn.
function example_of(tier) {
  if (tier.match === 'neighbour') { return '<span class="hint">482916 or 482918</span>'; }
  var is_right = function (place) {
    return tier.match === 'exact' || (tier.match === 'first' ? place < tier.figure : place >= 6 - tier.figure);
  };
  return '<span aria-hidden="true">' + digits('482917'.replace(/./g, function (digit, place) {
    return is_right(place) ? digit : '\u00b7';
  }), is_right) + '</span>';
}

function one_in(winning) {
  return '1\u00a0in\u00a0' + grouped(Math.round(1e6 / winning));
}

function paid_out(view) {
  return view.odds.paid_out_permille / 10 + '\u00a0%';
}

function prize_table(view) {
  return table(['If 482917 is drawn', 'Prize and odds'], view.tiers.map(function (tier, i) {
    return row([example_of(tier) + '<span class="tier">' + tier_name(tier) + '</span>', '<b>' + round_money(tier.amount) +
      '</b><span class="tier">' + one_in(view.odds.winning[i]) + '</span>']);
  }), 'prizes') + '<p class="hint">Prizes add up: the last two digits also win the prize for the last one. On average ' + paid_out(view) +
    ' of what is paid comes back as prizes, so most people lose money.</p>';
}

function number_field(id, number) {
  return field(id, 'number', 'Your six digits', 'class="number' + (number ? ' written" value="' + escaped(number) : '') +
    '" inputmode="numeric" pattern="\\s*(([0-9][\\s.\\-]*){6})?" placeholder="\u00b7\u00b7\u00b7\u00b7\u00b7\u00b7" autocomplete="off" ' +
    'title="Six digits, such as 004711" aria-describedby="hint-' + id + '"') +
    '<p class="hint" id="hint-' + id + '">Or leave it empty, and we choose for you.</p>';
}

// The first draw stands open; the later one can be opened.
function sale(view, draw, first) {
  var name = draw_name(draw.draw) + ' ' + time_left(draw.closes_at_us);
  var number = number_field('number-' + draw.draw, first && view.number);
  if (!view.user) {
    return !first ? '' : '<section class="card sale"><h2>' + name + '</h2><form action="/sign-in">' + number +
      '<button class="main">Play for ' + money(draw.price) + '</button></form><p class="hint">You sign in next, and pay after that.</p></section>';
  }
  var order = form(view, '/buy', view.key + '-' + draw.draw + '-', hidden('draw', draw.draw) + hidden('version', draw.version) + number +
    '<button class="main">Reserve for ' + money(draw.price) + '</button>');
  return first ? '<section class="card sale"><h2>' + name + '</h2>' + order + '<p><a href="/several">Several tickets, or your usual numbers</a></p></section>' :
    '<details class="card sale" id="sale-' + draw.draw + '"><summary>' + name + '</summary>' + order + '</details>';
}

function stopped_card(view) {
  return card('Sales are stopped', '<p>We sell no tickets just now. Those that are paid take part in their draws, and your balance is safe.</p>' +
    view.draws.map(function (draw) { return '<p>' + link_to_draw(draw.draw) + '</p>'; }).join(''));
}

function news_of_numbers(numbers) {
  return news('The number that was drawn is ' + numbers.join(' ') + '.');
}

function result_line(result) {
  var is_drawn = result.numbers && result.numbers.length;
  return '<li' + (is_drawn ? news_of_numbers(result.numbers) : '') + '>' + link_to_draw(result.draw) + ' ' + (is_drawn ? digits(result.numbers.join('')) :
    '<span class="wait">' + (result.state === 'OPEN' ? 'is on sale' : 'numbers follow soon') + '</span>') + '</li>';
}

function pay_before(purchase) {
  return Math.min(purchase.expires_at_us, closing_of(purchase.draw));
}

// Tickets that are reserved, or being paid.
function under_way_list(view) {
  return '<ul class="under-way">' + view.under_way.purchases.map(function (it) {
    return '<li><a href="/purchases/' + escaped(it.purchase) + '">' + digits(it.sku) + '</a><span>' + draw_name(it.draw) + '</span><span class="wait">' +
      (it.state === 'HELD' ? money(it.price) + ', pay before ' + time(pay_before(it)) : 'being paid') + '</span></li>';
  }).join('') + '</ul>';
}

function under_way_card(view) {
  return view.under_way && view.under_way.purchases.length ?
    card('Not paid yet', under_way_list(view) + '<p><a class="button" href="/basket">Go on to pay</a></p>') : '';
}

views.home = { html: function (view) {
  var fact = function (name, value) { return '<div><dt>' + name + '</dt><dd>' + value + '</dd></div>'; };
  var next = view.draws[0];
  return '<div class="stage"><section class="hero"><h1>Six digits. Win up to <b>' +
    round_money(Math.max.apply(null, view.tiers.map(function (tier) { return tier.amount; }))) + '</b>.</h1>' +
    '<p>A lottery with a draw every ' + every_in_words() + '. Anybody can check each draw.</p><dl class="facts">' +
    fact('A ticket costs', money(next ? next.price : view.price)) + fact('Next draw', next ? time(next.closes_at_us) : '\u2013') +
    fact('Any prize', one_in(Math.max.apply(null, view.odds.winning))) + fact('Top prize', one_in(view.odds.winning[0])) + '</dl></section><div>' +
    (view.is_stopped ? stopped_card(view) : view.draws.map(function (draw, i) { return sale(view, draw, i === 0); }).join('')) +
    (next || view.is_stopped ? '' : view.is_incomplete ? card('Very many people are here', '<p>We cannot show the draws just now. This page loads itself again.</p>') :
      card('The next draw opens in a moment', '<p>Reload the page, or wait: it comes by itself.</p>')) +
    under_way_card(view) + '</div></div><div class="stage">' + card('What you can win', prize_table(view)) +
    card('Latest results', view.results.length ? '<ul class="results">' + view.results.map(result_line).join('') + '</ul>' : '<p class="hint">' +
      (view.is_incomplete ? 'They cannot be read just now.' : 'There are none yet of the latest draws. The next numbers are drawn soon after the next draw closes.') + '</p>') + '</div>';
} };

views.rules = { title: 'Rules', still: true, html: function (view) {
  var shop = view.shop;
  var line = function (text) { return text ? '<p>' + escaped(text) + '</p>' : ''; };
  return card('Rules', '<ol><li>You have to be at least ' + shop.least_age + '.</li><li>A ticket costs ' + money(view.price) +
    ' and has a number from 000000 to 999999. Each draw has ' + counted(view.copies, 'ticket') + ' of each number.</li>' +
    '<li>A ticket takes part once it is paid. A reservation costs nothing, and ends by itself.</li><li>One number is drawn every ' + every_in_words() +
    ', a little after the sale has ended. All numbers are equally likely, whatever was drawn before.</li>' +
    '<li>Prizes are fixed amounts, and come to your balance by themselves. You can have it paid out at any time.</li>' +
    '<li>You never pay twice for a ticket, however often you press a button.</li></ol>', 1) + card('Prizes and odds', prize_table(view)) +
    card('Help', '<p>Play only with money that you can spare. You can <a href="/limits">limit what you pay or lose, take a break, or exclude yourself</a>.</p>' +
      line(shop.help) + '<p>All your tickets and payments are <a href="/account">in your account</a>. If you have forgotten your password, ' +
      '<a href="/recover">use a recovery code</a>, or ask our staff for one.</p>') +
    card('Who runs this lottery', line(shop.run_by) + line(shop.address) + line(shop.contact) + line(shop.licence) || '<p>The operator has not said who he is.</p>');
} };

views.several = { title: 'Several tickets', html: function (view) {
  var bought = events_of(view.history).filter(function (event) { return event.kind === 'confirmed'; }).map(function (event) { return event.what; });
  var times = {};
  bought.forEach(function (it) { times['n' + it.sku] = (times['n' + it.sku] || 0) + 1; });
  var usual = Object.keys(times).filter(function (name) { return times[name] > 1; })
    .sort(function (a, b) { return times[b] - times[a]; }).map(function (name) { return name.slice(1); });
  var last = bought.filter(function (it) { return it.draw === bought[0].draw; }).map(function (it) { return it.sku; }).reverse();
  var offer = function (words, numbers) {
    var list = escaped(numbers.slice(0, 10).join(' '));
    return list ? '<p><a href="/several?numbers=' + list.replace(/ /g, '+') + '">' + words + '</a>: ' + list + '</p>' : '';
  };
  var draw = view.draws[view.draws.length > 1 && view.draws[0].closes_at_us - now_us < 60e6 ? 1 : 0];
  return card('Several tickets', !draw ? '<p>No draw can be shown just now. <a href="/">To the draws</a></p>' :
    '<p>' + draw_name(draw.draw) + ' ' + time_left(draw.closes_at_us, 'The sale for that draw has ended. Your numbers are now for the next one.') +
    '. Up to ten tickets, for ' + money(draw.price) + ' each.</p>' + offer('The same again', last) + offer('Your favourite numbers', usual) +
    form(view, '/several', view.key + '-' + draw.draw, hidden('draw', draw.draw) + hidden('version', draw.version) +
      field('numbers', 'numbers', 'Your numbers, with spaces between them', 'autocomplete="off" placeholder="123456 004711" value="' + escaped(view.numbers) + '"') +
      field('lucky', 'lucky', 'More tickets whose numbers we choose', 'type="number" min="0" max="10" value="' + escaped(view.lucky || 0) + '"') + '<button class="main">Reserve them</button>'), 1);
} };

function test_cards() {
  return '<fieldset><legend>Card of the test bank</legend>' +
    '<label class="radio"><input type="radio" name="card" value="tok_visa" checked> one that works</label>' +
    '<label class="radio"><input type="radio" name="card" value="tok_declined"> one that is declined</label></fieldset>';
}

function held_in(view) {
  return view.under_way.purchases.filter(function (it) { return it.state === 'HELD'; }).slice(0, 10);
}

// Those that the basket had, and whose time has run out.
function lapsed_card(view) {
  var lapsed = (view.subjects || []).filter(function (it) { return it && it.state === 'EXPIRED'; });
  var numbers = lapsed.map(function (it) { return it.sku; });
  var why = lapsed.length && closing_of(lapsed[0].draw) <= now_us ? 'The sale for their draw has ended.' : 'Their reservation has ended.';
  return !lapsed.length ? '' : card('No longer reserved', '<p' + news(why) + '>' + why + ' Nothing was charged for them.</p>' +
    numbers.map(function (number) { return '<p>' + digits(number) + '</p>'; }).join('') + '<p><a class="button" href="/several?numbers=' +
    escaped(numbers.join('+')) + '">Reserve these numbers again</a></p>');
}

views.basket = { title: 'Not paid yet', about: function (view) {
  var held = held_in(view);
  return held.concat((view.subjects || []).filter(function (it) { return it && it.state !== 'HELD'; })).map(function (it) { return it.purchase; });
}, html: function (view) {
  var held = held_in(view);
  var sum = held.reduce(function (all, it) { return all + it.price; }, 0);
  var which = hidden('purchases', held.map(function (it) { return it.purchase; }).join(' '));
  var what = money(sum) + ' for ' + counted(held.length, 'ticket');
  return card('Not paid yet', (view.under_way.purchases.length ? under_way_list(view) : '<p>Nothing waits to be paid.</p>') + (!held.length ? '' :
    '<p class="say">' + time_left(Math.min.apply(null, held.map(pay_before))) + '</p>' + (view.balance >= sum ? form(view, '/basket', view.key + 'b', which + hidden('card', 'balance') + '<button class="main">Pay ' + what + ' from your balance</button>') : '') +
    (view.provider ? '<p>To pay by card, choose a ticket. Each one is a payment of its own.</p>' :
      form(view, '/basket', view.key, which + test_cards() + '<button class="main">Pay ' + what + '</button>'))) +
    '<p class="links"><a href="/">Another ticket</a> <a href="/account">My tickets</a></p>', 1) + lapsed_card(view);
} };

// With a provider its answer leads to the provider's page.
function pay_form(view, path) {
  var button = '<button class="main">Pay ' + money(view.purchase.price) + '</button>';
  if (view.provider) {
    return form(view, path, view.key + 'p', hidden('card', 'provider') + button +
      '<p class="hint">You enter your card at ' + escaped(view.provider.pages.replace(/^.*\/\//, '')) +
      ', and then come back here. We never see its number.</p>');
  }
  return form(view, path, view.key + 'p', test_cards() + button);
}

// Of a purchase whose numbers are drawn.
function prize_of(view, purchase) {
  return purchase.count * purchase.tiers.reduce(function (sum, tier) { return sum + view.tiers[tier].amount; }, 0);
}

function ticket_digits(view, purchase) {
  return digits(purchase.sku, function (place) {
    return (purchase.tiers || []).some(function (i) {
      var tier = view.tiers[i];
      return tier.match === 'first' ? place < tier.figure : tier.match !== 'last' || place >= 6 - tier.figure;
    });
  });
}

function outcome_of(view, purchase) {
  var prize = prize_of(view, purchase);
  return { title: prize ? 'You have won ' + money(prize) : 'No prize this time', text: function () {
    return 'It is paid, and the number that was drawn is ' + digits(purchase.drawn.join('')) + '.' + (!prize ? '' : '</p><p>' +
      purchase.tiers.map(function (i) { return tier_name(view.tiers[i]) + ': ' + money(view.tiers[i].amount) + '. '; }).join('') + 'Prizes come to your balance by themselves.');
  } };
}

var waits_for_buyer = { title: 'Waiting for your payment', text: function () {
  return 'The ticket is kept for a while, but not beyond the end of the sale. If you have paid already, this page ' +
    'says so in a moment. You cannot pay twice.';
} };

var waits_for_provider = { title: 'Waiting for our payment provider', text: function () {
  return 'Unless you have entered your card there already, you have yet to pay. The button for that appears here as soon as its page is ready.';
} };

var states = {
  HELD: { title: 'Reserved for you', text: function (purchase) {
    var until = pay_before(purchase);
    return (purchase.attempt > 0 ? 'Your last payment did not go through, and nothing was charged. ' : '') + 'The ticket is yours if you pay before ' + time(until) + ' ' + time_left(until) + '.';
  } },
  CHARGING: { title: 'Your payment is under way', text: function () {
    return 'The bank has not answered yet. You need not do anything, and you will not pay twice.';
  } },
  CONFIRMED: { title: 'The ticket is yours', text: function (purchase) {
    return 'It is paid. ' + (purchase.drawn ? 'Its result appears here after the draw, and a prize comes to your balance by itself.' : 'We cannot read its result just now.');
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

views.purchase = { title: 'My ticket', html: function (view) {
  var purchase = view.purchase;
  var path = '/purchases/' + purchase.purchase;
  var is_at_provider = view.provider && purchase.state === 'CHARGING';
  var say = purchase.tiers ? outcome_of(view, purchase) : view.pay_at ? waits_for_buyer : is_at_provider ? waits_for_provider :
    states[purchase.state] || states.EXPIRED;
  var give_back = form(view, path + '/cancel', view.key + 'c', '<button class="quiet">Give it back</button>');
  return (view.is_stopped ? '<p class="message">Sales are stopped, so this ticket cannot be paid just now.</p>' : '') +
    '<section class="card purchase" data-state="' + purchase.state + '"><h1' + news(say.title) + '>' + say.title + '</h1>' +
    '<div class="stub"><p class="ticket">' + ticket_digits(view, purchase) + '</p><p>' + counted(purchase.count, 'ticket') + ' for ' +
    link_to_draw(purchase.draw) + ', ' + money(purchase.price) + '</p><p class="hint">Purchase ' + escaped(purchase.purchase) + '</p></div>' +
    '<p class="say">' + say.text(purchase) + '</p>' +
    (purchase.state !== 'HELD' ? '' :
      (view.balance >= purchase.price ? form(view, path + '/spend', view.key + 's',
        '<button class="main">Pay from your balance of ' + money(view.balance) + '</button>',
        { amount: purchase.price }) : '') +
      pay_form(view, path + '/pay') + give_back) +
    (view.pay_at ? '<p><a class="button main" id="pay-at" href="' + escaped(view.pay_at) + '">Go on to pay</a></p>' : '') + (is_at_provider ? give_back : '') +
    '<p class="links"><a href="/">Another ticket</a> <a href="/?number=' + escaped(purchase.sku) + '">This number again</a> <a href="/account">My tickets</a></p></section>';
} };

function record_line(name, value, id) {
  return value ? '<dt>' + name + '</dt><dd' + (id ? ' id="' + id + '"' : '') + '>' + escaped(value) + '</dd>' : '';
}

views.draw = { title: 'A draw', html: function (view) {
  var draw = view.draw;
  var result = view.result;
  var drawn = result.numbers && result.numbers.length > 0;
  return card(draw_name(draw.draw), (drawn ? '<p class="ticket" id="drawn"' + news_of_numbers(result.numbers) + '>' + digits(result.numbers.join('')) + '</p>' : '') +
    '<p>' + (draw.state === 'OPEN' ? 'On sale until ' : 'The sale ended at ') + time(draw.closes_at_us) + '. ' +
    (drawn ? '' : 'The numbers are drawn at ' + time(draw.numbers_at_us) + '.') + '</p>' +
    (drawn ? table(['Right', 'Prize', 'Winners'], view.tiers.map(function (tier, i) {
      return row([tier_name(tier), round_money(tier.amount), result.tiers[i] ? result.tiers[i].winners : '']);
    }), 'prizes') : '') + (result.notice ? '<p>' + escaped(result.notice) + '</p>' : ''), 1) +
    card('How to check it', '<p>Before the first ticket was sold we published the SHA-256 of our secret seed, and which value of a beacon would count. ' +
      'When the sale had ended, two separate computations agreed on the list of tickets; the root stands for that list. ' +
      'Seed, root and beacon together give the numbers, by a rule that everybody can run.</p>' +
      '<dl class="record">' + record_line('Draw', draw.draw) + record_line('SHA-256 of the seed', draw.commitment, 'commitment') +
      record_line('Seed', result.seed, 'seed') + record_line('Tickets', result.root ? result.count : '') + record_line('Root', result.root, 'root') +
      record_line('Beacon', result.chain ? 'drand ' + result.chain : drawn ? 'run by the operator of this lottery' : '') +
      record_line('Round of the beacon', result.round) + record_line('Value of the beacon', result.beacon, 'beacon') + '</dl>' +
      (drawn ? '<p id="checked" role="status"></p><p class="hint">Your browser computes this with <a href="' + view.scripts[2] + '">a short script</a>. ' +
        'It does not check the list of tickets or the beacon. <a href="/v1/results/' + escaped(draw.draw) + '">The record as JSON</a></p>' : ''));
} };

views.waiting = { title: 'In line', still: true, html: function (view) {
  return card('You are in line', '<p>Many want tickets now. You keep your place.</p><div class="bar" aria-hidden="true"></div>' +
    form(view, view.sent.action, '', sent_again(view) + '<button class="main">Try again</button>'), 1);
} };
