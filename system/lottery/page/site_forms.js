// Sends the forms of a page (site.js), each under one key until there is an outcome. page_model.js
// decides when one is sent again. The server gets the same request as from a browser without scripts.
/* global says_nothing */

// `site`: {user(), happens(type, text), fetch_page(address, options), on_press(), on_outcome(form, answer)}.
// Returns the model's effects for orders, and what site.js needs to know.
function watch_forms(site) {
  var RESUME_WITHIN_MS = 600000;  // after that, nobody expects an old form to be carried out
  var WORDS = {
    pending: 'One moment\u2026',
    waiting: 'Many want tickets now. You are in line and keep your place.',
    unreachable: 'We cannot reach the lottery, and keep trying. This may have worked already. ' +
      'It counts only once, so nothing is charged or paid twice.'
  };
  var orders = {};   // by key: {form, action, body, amount, is_kept, at_ms, is_unsure, unlock}
  var current = '';  // the key of the order that the model speaks of

  function storage_name(key) {
    return 'form:' + site.user() + ':' + key;
  }

  // While `form` waits for its outcome, the page shows what was sent, and offers nothing else.
  function lock_page(form) {
    var fields = form.closest('main').querySelectorAll('form[method=post] :is(input, select, button):enabled');
    var locked = Array.from(fields).filter(function (field) { return field.form !== form || field.tagName !== 'BUTTON'; });
    var focused = document.activeElement;
    locked.forEach(function (field) { field.disabled = true; });
    if (locked.includes(focused)) {
      form.querySelector('button').focus({ preventScroll: true });
    }
    return function unlock() {
      locked.forEach(function (field) { field.disabled = false; });
    };
  }

  function press(key, order) {
    if (orders[key]) {
      return;  // it goes on from an earlier page
    }
    orders[key] = order;
    order.unlock = order.form && order.form.closest('main') ? lock_page(order.form) : null;
    current = key;
    site.on_press();
    site.happens('pressed', JSON.stringify({ operation: order.action, key: key, patience: 0, amount: order.amount }));
  }

  // A password or a code that has worked once is refused the second time.
  function warn_of_first_try(fresh) {
    var line = fresh && fresh.querySelector('.message, h1');
    if (line) {
      line.textContent = 'The connection broke, and this may have worked all the same. If you have chosen a new password, try it. ' +
        'If you have asked for recovery codes, ask again.';
    }
  }

  function send(key) {
    var order = orders[key];
    site.fetch_page(order.action, {
      method: 'POST', body: order.body,
      headers: { 'content-type': 'application/x-www-form-urlencoded', 'x-from-script': '1' }
    }).then(function (answer) {
      if (order.is_unsure && answer.status >= 400 && /^\/(security|recover)/.test(order.action)) {
        warn_of_first_try(answer.fresh);
      }
      order.is_unsure = order.is_unsure || says_nothing(answer.status);
      order.answer = answer;
      current = key;
      var waits = Boolean(answer.fresh && answer.fresh.querySelector('.page-waiting'));
      site.happens('form_answered', JSON.stringify({ key: key, status: answer.status, waits: waits }));
    });
  }

  function send_later(ms) {
    var key = current;
    setTimeout(function () { site.happens('go_on', key); }, ms);
  }

  document.addEventListener('submit', function (event) {
    var form = event.target;
    if (form.method !== 'post') {
      return;
    }
    event.preventDefault();
    var action = form.getAttribute('action');
    var is_sent = Object.values(orders).some(function (order) { return order.form === form; });
    if (is_sent) {
      return;  // a double click
    }
    var fields = new FormData(form);
    var has_secret = Boolean(fields.get('password') || fields.get('code'));
    press(action + ' ' + (fields.get('key') || ''), {
      form: form, action: action, body: new URLSearchParams(fields).toString(), amount: Number(form.dataset.amount || 0),
      is_kept: fields.has('key') && !has_secret, at_ms: Date.now()
    });
  });

  return {
    effects: {
      keep: function (effect) {
        var order = orders[effect.text];
        if (order.is_kept) {
          order.stored_as = storage_name(effect.text);
          localStorage.setItem(order.stored_as, JSON.stringify(order, ['action', 'body', 'amount', 'is_kept', 'at_ms']));
        }
      },
      request: function (effect) { send(effect.text); },
      line: function () { send_later(2000); },
      pause: function (effect) { send_later(effect.offset); },
      finished: function () {
        var order = orders[current];
        delete orders[current];
        if (order.unlock) {
          order.unlock();
        }
        if (order.stored_as) {
          localStorage.removeItem(order.stored_as);
        }
        site.on_outcome(order.form && order.form.isConnected ? order.form : null, order.answer);
      }
    },

    // Returns the words that no form on this page can show.
    show_status: function (key, status) {
      var form = orders[key].form;
      var words = WORDS[status] || '';
      if (!form || !form.isConnected || !form.closest('main')) {
        return status === 'unreachable' ? words : '';
      }
      form.closest('.card').classList.toggle('busy', Boolean(words));
      var line = form.querySelector('.status');
      if (line.textContent !== words) {
        line.textContent = words;
        line.scrollIntoView({ block: 'nearest' });
      }
      return '';
    },

    is_waiting: function () {
      return Object.keys(orders).some(function (key) { return orders[key].form && orders[key].form.isConnected; });
    },

    // What was under way when a page was closed goes on.
    resume: function () {
      var mine = storage_name('');
      Object.keys(localStorage).filter(function (name) { return name.indexOf(mine) === 0; }).forEach(function (name) {
        var order = JSON.parse(localStorage.getItem(name));
        localStorage.removeItem(name);
        if (Date.now() - order.at_ms < RESUME_WITHIN_MS) {
          press(name.slice(mine.length), order);
        }
      });
    }
  };
}

// The forms of a page get the key of the browser's history entry, which Back and a reload keep.
// A new entry takes the key that the server has put into the page.
function keep_key(main) {
  if (!history.state) {
    history.replaceState({ key: main.dataset.key }, '');
  }
  main.querySelectorAll('input[name=key]').forEach(function (input) {
    input.value = input.value.replace(main.dataset.key, history.state.key);
  });
}
