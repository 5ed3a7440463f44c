
// The pages about a user's own account.

var NO_LIMIT = 1e15;
var PERIODS = { 1: 'a day', 7: '7 days', 30: '30 days' };
var NEW_PASSWORD = 'type="password" required minlength="8" autocomplete="new-password"';

function name_field(id) {
  return field(id, 'name', 'Name', 'required maxlength="60" autocapitalize="none" autocomplete="username"');
}

function password_field(id, label) {
  return field(id, 'password', label, 'type="password" required autocomplete="current-password"');
}

function code_field(id, label) {
  return field(id, 'code', label, 'inputmode="numeric" autocomplete="one-time-code" maxlength="20"');
}

views.sign_in = { title: 'Sign in', still: true, html: function (view) {
  var numbers = hidden('numbers', view.numbers) + hidden('next', view.next);
  return (/^\d{6}$/.test(view.numbers) ? '<p class="message good">Sign in or create an account to play ' + digits(view.numbers) + '</p>' : '') +
    '<div class="stage">' + card('Sign in', form(view, '/sign-in', '', numbers + name_field('in-name') + password_field('in-password', 'Password') +
      code_field('in-code', 'Code of your app, if you use one') + '<button class="main">Sign in</button>') + '<p><a href="/recover">I have forgotten my password</a></p>', 1) +
    card('New here?', form(view, '/sign-up', '', numbers + name_field('up-name') + '<p class="hint">3 to 24 letters, digits, hyphens and underscores.</p>' +
      field('up-password', 'password', 'Password', NEW_PASSWORD) + '<p class="hint">At least 8 characters. Three or four words make a good one.</p>' +
      '<p>With an account you say that you are at least ' + view.shop.least_age + ', and accept <a href="/rules">the rules</a>.</p><button>Create an account</button>')) + '</div>';
} };

views.recover = { title: 'A new password', still: true, html: function (view) {
  return card('A new password', '<p>You need one of the recovery codes that you got with your account, or have made under Security. It also turns your second factor off. ' +
    'If you have none, <a href="/rules">ask our staff</a> for one: they check who you are.</p>' +
    form(view, '/recover', '', name_field('name') + field('code', 'code', 'Recovery code', 'required autocomplete="off"') +
      field('new-password', 'new_password', 'New password', NEW_PASSWORD) + '<button class="main">Set the password</button>'), 1);
} };

function tabs(current, view) {
  var all = [['/account', 'Tickets and money'], ['/limits', 'Limits'], ['/security', 'Security']];
  if (view.conduct && view.conduct.standing.role) { all.push(['/staff', 'Back office']); }
  return '<p class="tabs">' + all.map(function (tab) {
    return '<a href="' + tab[0] + '"' + (tab[0] === current ? ' aria-current="page">' : '>') + tab[1] + '</a>';
  }).join(' ') + '</p>';
}

views.security = { title: 'Security', still: true, html: function (view) {
  var guard = view.guard;
  var proof = function (id) { return password_field(id + '-password', 'Your password') + (guard.has_factor ? code_field(id + '-code', 'Code of your app') : ''); };
  return tabs('/security', view) +
    card('Security', '<p>You have ' + counted(guard.codes_left, 'recovery code') + '. Without one, only our staff can help you when you forget your password. ' +
      'Changing the password here, or turning a second factor on, makes them void, so make new ones then.</p>' +
      form(view, '/security/codes', view.key, proof('codes') + '<button>Make new recovery codes</button>'), 1) +
    card('Password', form(view, '/security/password', '', proof('change') + field('new-password', 'new_password', 'New password', NEW_PASSWORD) + '<button>Change the password</button>')) +
    card('Second factor', guard.has_factor ? '<p>It is on.</p>' + form(view, '/security/no-factor', '', proof('off') + '<button>Turn it off</button>') :
      '<p>Add this key to an authenticator app, or <a href="otpauth://totp/Six%20digits:' + escaped(view.user) + '?secret=' + guard.secret +
      '&amp;issuer=Six%20digits">open it there</a>. Then signing in also takes the code that the app shows.</p><p><code id="secret">' +
      guard.secret.replace(/.{4}/g, '$& ') + '</code></p>' +
      form(view, '/security/factor', '', hidden('salt', guard.salt) + proof('on') + code_field('on-code', 'Code of the app') + '<button>Turn it on</button>')) +
    card('Lost a phone?', form(view, '/sign-out-all', '', '<button>Sign out everywhere</button>'));
} };

views.codes = { title: 'Recovery codes', still: true, html: function (view) {
  return card('Your recovery codes', '<p>Print them or write them down now: later we cannot show them. Each one lets you set a new password, once. ' +
    (view.next ? 'Your account is ready.' : 'Your earlier codes are void.') + '</p><ul class="codes">' + view.codes.map(function (code) { return '<li><code>' + escaped(code) + '</code></li>'; }).join('') +
    '</ul><p><a class="button main" href="' + escaped(view.next || '/security') + '">I have kept them</a></p>', 1);
} };

// What keeps somebody from buying, as sentences.
function hindrances(conduct) {
  var own = conduct.standing;
  var is_for_good = own.break_until_us - now_us > 50 * 365 * 86400e6;
  return (own.break_until_us > now_us ? '<p class="message good">' + (is_for_good ? 'This account is excluded from playing for good.' :
    'This account is on a break until ' + time(own.break_until_us) + '.') + ' Its balance can still be paid out.</p>' : '') +
    (own.blocked ? '<p class="message">Staff have blocked this account.</p>' : '') +
    (conduct.rules.verified_only && !own.verified ? '<p class="message">Age and identity have to be checked before this account can buy.</p>' : '');
}

function limit_table(conduct) {
  var day_us = conduct.rules.day_us;
  var amount = function (value) { return value === NO_LIMIT ? 'none' : money(value); };
  return table(['Limit on', 'At most', 'So far'], conduct.standing.limits.map(function (limit) {
    var waits = limit.next_from_us > now_us;
    var used = conduct.standing.days.reduce(function (sum, day) {
      return sum + (day.from_us >= (Math.floor(now_us / day_us) - limit.days + 1) * day_us ? day[limit.kind] : 0);
    }, 0);
    return row([(limit.kind === 'losses' ? 'Losses' : 'Card payments') + ' in ' + PERIODS[limit.days],
      amount(waits || !limit.next_from_us ? limit.amount : limit.next_amount) +
      (waits ? '<br><span class="hint">' + amount(limit.next_amount) + ' from ' + time(limit.next_from_us) + '</span>' : ''), money(used)]);
  }));
}

function choice(id, name, label, options) {
  return '<label for="' + id + '">' + label + '</label><select id="' + id + '" name="' + name + '">' + options.map(function (option) {
    return '<option value="' + option[0] + '">' + option[1] + '</option>';
  }).join('') + '</select>';
}

views.limits = { title: 'Limits', still: true, html: function (view) {
  return tabs('/limits', view) + hindrances(view.conduct) +
    card('Your limits', (view.conduct.standing.limits.length ? limit_table(view.conduct) : '') +
      '<p>A lower limit holds at once, and a higher one after 24 hours. We count from your first limit on, and a day begins at midnight UTC.</p>' +
      form(view, '/limits', view.key, choice('kind', 'kind', 'Limit on', [['losses', 'what I lose'], ['deposits', 'what I pay by card']]) +
        choice('period', 'days', 'Within', Object.keys(PERIODS).map(function (days) { return [days, PERIODS[days]]; })) +
        field('amount', 'amount', 'At most, in ' + sign, 'inputmode="decimal" placeholder="empty: no limit"') + '<button class="main">Set the limit</button>'), 1) +
    card('Take a break', form(view, '/breaks', view.key, choice('break', 'days', 'I want to buy nothing for',
      [[1, '24 hours'], [7, 'a week'], [30, 'a month'], [183, 'six months'], [365, 'a year'], [36500, 'ever (self-exclusion)']]) +
      '<label class="radio"><input type="checkbox" name="sure" required> I know that nobody can end it early.</label><button>Begin the break</button>'));
} };

views.payout = { title: 'Pay out', still: true, html: function (view) {
  var has_nothing = view.balance <= 0 && !view.sent;
  return card('Pay out', (view.balance === undefined ? '' : '<p>Your balance is ' + money(view.balance) + '.</p>') + (has_nothing ? '' : form(view, '/payouts', view.key,
    field('amount', 'amount', 'Amount, in ' + sign, 'inputmode="decimal" required title="An amount such as 20 or 20.50" value="' + plain_money(view.balance || 0) + '"') +
    field('iban', 'account', view.provider ? 'Your account at our payment provider' : 'Account at the test bank', 'required maxlength="40" ' +
      (view.provider ? 'placeholder="acct_\u2026" pattern="acct_.+" title="It begins with acct_"' : 'value="my account"')) +
    field('payout-password', 'password', 'Your password, if the account is new to us', 'type="password" autocomplete="current-password"') +
    code_field('payout-code', 'With it the code of your app, if you use one') + '<button class="main">Pay out</button>')) +
    '<p class="links"><a href="/account">Back to my account</a></p>', 1);
} };

views.account = { title: 'My account', html: function (view) {
  return tabs('/account', view) + (view.conduct ? hindrances(view.conduct) : '') + card('My account', '<p class="balance">' + money(view.balance) + '</p>' +
    (view.leaving ? '<p class="hint">' + money(view.leaving) + ' are on their way to your bank.</p>' : '') +
    (view.balance > 0 ? '<p><a class="button" href="/payouts">Pay out</a></p>' :
      view.balance < 0 ? '<p class="hint">What you win next makes up for this first.</p>' :
      '<p class="hint">What you win appears here. You can buy tickets from it, or have it paid out.</p>'), 1) + under_way_card(view) +
    card('My tickets and payments', view.history.rows.length ? history_list(view, view.history, '/purchases/', '/history/') + '<p><a href="/several">Play the same again</a></p>' :
      '<p>Nothing yet. <a href="/">Buy the first ticket</a></p>');
} };
