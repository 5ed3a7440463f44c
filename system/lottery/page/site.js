// Makes the lottery's pages live. All decisions are those of page_model.js, which the simulated
// users run as well; this file tells the model what happens in the browser and carries out its
// effects. Without it the pages work by plain forms.
'use strict';

(function () {
  var main = document.querySelector('main');
  var desk = part([]);   // of the model: orders, the balance, and what is loading
  var news = null;       // of the model: what is pushed
  var topics = null;     // that `news` has
  var orders = {};       // by key: {form, operation, api, body, amount}
  var current = '';      // the key of the order that the model speaks of
  var socket = null;
  var asked = 0;         // how often the main part was asked for, or is no longer wanted
  var soon = 0;          // the timer of a refresh
  var view = null;       // the latest answer for the main part: {mine, fresh, message, place, is_good}

  function part(names) {
    return { page: open_page({ topics: names }), wakes: 0 };
  }

  function happens(where, type, text) {
    var random = crypto.getRandomValues(new Uint32Array(1))[0];
    var event = { type: type, now_ms: Date.now(), random: random, text: text || '' };
    var step = step_page(where.page, event);
    step.effects.forEach(function (effect) { effects[effect.type](effect); });
    clearTimeout(where.wakes);
    if (step.wake_ms > 0) {
      where.wakes = setTimeout(function () { happens(where, 'time'); },
        Math.max(step.wake_ms - Date.now(), 0) + 1);
    }
  }

  // The page shows other draws than before: the model begins anew with them.
  function follow() {
    if (!main.dataset.user || main.dataset.topics === topics) {
      return;
    }
    topics = main.dataset.topics;
    if (news) {
      clearTimeout(news.wakes);
      close_page(news.page);
    }
    news = part(topics.split(' '));
    happens(news, socket && socket.readyState === WebSocket.OPEN ? 'connected' : 'started');
  }

  var effects = {
    connect: function () {
      socket = new WebSocket(location.origin.replace('http', 'ws') + '/v1/live');
      socket.onopen = function () { happens(news, 'connected'); };
      socket.onmessage = function (message) { happens(news, 'message', message.data); };
      socket.onclose = function () { socket = null; happens(news, 'disconnected'); };
    },
    disconnect: function () { if (socket) { socket.close(); } },
    send: function (effect) { if (socket) { socket.send(effect.text); } },
    show: function (effect) {
      if (effect.topic === 'here') {
        document.getElementById('here').textContent = effect.text === '0' ? '' :
          effect.text === '1' ? 'You are the only one here.' : effect.text + ' people are here.';
      } else {
        // A page that connects hears of all its topics at once.
        soon = soon || setTimeout(function () { soon = 0; refresh(); }, 100);
      }
    },
    status: function (effect) {
      var order = orders[effect.epoch];
      if (effect.topic === 'shop') {
        main.classList.toggle('loading', effect.text === 'loading' && main.dataset.path !== location.pathname);
        if (effect.text === 'error') {
          say_stale(true);
        }
      } else if (order && order.form) {
        tell(order.form, words[effect.text] || '');
      }
    },
    keep: function (effect) { store(effect.text, orders[effect.text]); },
    request: function (effect) { send(effect.text); },
    line: function () { later(2000, current); },
    look: function () { later(1000, current); },
    pause: function (effect) { later(effect.offset, current); },
    finished: function () {},
    refresh: ask_for_balance,
    balance: function (effect) {
      var shown = document.getElementById('balance');
      if (shown) { shown.textContent = money(effect.offset); }
    },
    put: function () { put(view); },
    again: function (effect) {
      var wanted = view;
      say_stale(true);
      setTimeout(function () { if (wanted.mine === asked) { load(wanted.message, wanted.place, wanted.is_good); } }, effect.offset);
    },
    buy: function () {},
    cart: function () {}
  };

  var words = {
    pending: 'One moment\u2026',
    waiting: 'Many want tickets now. You are in line and keep your place.',
    given_up: 'The bank needs longer. You find the outcome under your name.'
  };

  // Not every browser has AbortSignal.timeout.
  function within(ms) {
    var controller = new AbortController();
    setTimeout(function () { controller.abort(); }, ms);
    return controller.signal;
  }

  function later(ms, key) {
    setTimeout(function () {
      current = key;
      happens(desk, 'go_on', key);
    }, ms);
  }

  function ask_for_balance(effect) {
    setTimeout(function () {
      fetch('/v1/balance', { signal: within(8000) }).then(function (answer) {
        return answer.ok ? answer.json().then(function (view) {
          return { index: parseInt(answer.headers.get('x-watermark'), 10) || 0, amount: view.balance };
        }) : { index: 0, amount: 0 };
      }).catch(function () { return { index: 0, amount: 0 }; }).then(function (told) {
        happens(desk, 'balance_told', JSON.stringify({
          edition: Number(effect.text), index: told.index, amount: told.amount
        }));
      });
    }, effect.offset);
  }

  function money(amount) {
    return document.body.dataset.sign + (amount / 100).toLocaleString('en', { minimumFractionDigits: 2, maximumFractionDigits: 2 });
  }

  function tell(form, text) {
    form.querySelector('.status').textContent = text;
  }

  // A line above everything else, until the next page.
  function announce(text, place, is_good) {
    var line = main.querySelector('.message[role]:first-child') || main.insertBefore(document.createElement('p'), main.firstChild);
    line.className = is_good ? 'message good' : 'message';
    line.setAttribute('role', is_good ? 'status' : 'alert');
    speak(is_good ? text : '');
    line.textContent = text;
    if (place) {
      var link = line.appendChild(document.createElement('a'));
      link.href = place;
      link.textContent = 'Show it';
    }
  }

  // For screen readers.
  function speak(text) {
    document.getElementById('spoken').textContent = text;
  }

  function say_stale(is_stale) {
    document.getElementById('stale').textContent = is_stale ? 'Our servers are busy. This is what we knew last; we keep asking.' : '';
  }

  // ---- Orders: what the user asked for, under one key until there is an outcome

  function store(key, order) {
    var kept = { operation: order.operation, api: order.api, body: order.body, amount: order.amount };
    localStorage.setItem('order:' + main.dataset.user + ':' + key, JSON.stringify(kept));
  }

  function forget(key) {
    localStorage.removeItem('order:' + main.dataset.user + ':' + key);
    delete orders[key];
  }

  function press(key, order) {
    if (orders[key]) {
      return;  // a double click
    }
    orders[key] = order;
    current = key;
    ++asked;  // a page that is on its way would bring the button back
    happens(desk, 'pressed', JSON.stringify({
      operation: order.operation, key: key, patience: 0, amount: order.amount
    }));
  }

  function send(key) {
    var order = orders[key];
    current = key;
    fetch(order.api, {
      method: 'POST', body: order.body, signal: within(8000),
      headers: {
        'content-type': 'application/json', 'idempotency-key': key, 'x-page-user': encodeURIComponent(main.dataset.user)
      }
    }).then(function (answer) {
      return answer.json().catch(function () { return {}; }).then(function (body) {
        return { status: answer.status, ledger: answer.headers.has('x-ledger'),
          waits: answer.headers.has('x-place'), body: body };
      });
    }).catch(function () {
      return { status: 0, ledger: false, waits: false, body: {} };
    }).then(function (answer) {
      // The site itself refuses for good what nobody may ask for; the ledger never hears of that.
      var refused = !answer.ledger && [400, 401, 403, 404, 405, 413].indexOf(answer.status) >= 0;
      var open = !refused && (!answer.ledger || answer.status === 202);
      current = key;
      happens(desk, 'answered', JSON.stringify({
        key: key, status: answer.status, ledger: answer.ledger || refused, waits: answer.waits
      }));
      if (!open) {
        end(key, order, answer);
      }
    });
  }

  function end(key, order, answer) {
    var here = order.form && order.form.isConnected;  // else he has gone elsewhere in the meantime
    var place = answer.status < 300 && answer.body.purchase ? '/purchases/' + answer.body.purchase : '';
    forget(key);
    var why = answer.body.error === 'sold_out' ? document.body.dataset.soldOut : answer.body.detail;
    if (place && (here || place === location.pathname)) {
      show_outcome(order, place);
      go(place);
    } else if (place) {
      refresh(outcomes[order.operation], place, true);
    } else if (here && order.operation === 'hold') {
      tell(order.form, why || 'That did not work.');
      order.form.key.value = new_key();
    } else {
      if (here) {  // also while the page cannot be loaded again
        tell(order.form, why || 'That did not work.');
        order.form.key.value = new_key();
      }
      refresh(why);
    }
  }

  var outcomes = { hold: 'Your ticket is reserved.', pay: 'Paid. The ticket is yours.', spend: 'Paid. The ticket is yours.',
    cancel: 'The ticket is given back.' };

  // The answer to an order is the newest that the page knows, and the next page may take a while.
  function show_outcome(order, place) {
    var card = place === main.dataset.path && main.querySelector('.purchase');
    speak(outcomes[order.operation]);
    if (card) {
      card.querySelector('h1').textContent = outcomes[order.operation];
      card.querySelectorAll('form, .say, #pay-at').forEach(function (old) { old.remove(); });
    } else if (order.form) {
      tell(order.form, outcomes[order.operation]);
    }
  }

  function new_key() {
    return Array.from(crypto.getRandomValues(new Uint8Array(16)), function (byte) {
      return ('0' + byte.toString(16)).slice(-2);
    }).join('');
  }

  var bodies = {
    hold: function (form) {
      return { draw: form.draw.value, sku: form.number.value.replace(/[\s.-]/g, '') || 'lucky', count: 1, seen_available: 0,
        seen_version: Number(form.version.value) };
    },
    pay: function (form) { return { card: form.card.value }; }
  };

  document.addEventListener('submit', function (event) {
    var form = event.target;
    var make = bodies[form.dataset.order];
    if (!form.dataset.order) {
      return;
    }
    event.preventDefault();
    press(form.key.value, {
      form: form, operation: form.dataset.order, api: form.dataset.api,
      amount: Number(form.dataset.amount), body: make ? JSON.stringify(make(form)) : ''
    });
  });

  // ---- The main part, which the server renders

  // Asks for the page again. Not while an order is under way: its button must not come back.
  function refresh(message, place, is_good) {
    if ('still' in main.dataset) {
      if (message) { announce(message, place, is_good); }
    } else if (Object.keys(orders).length === 0) {
      load(message, place, is_good);
    }
  }

  function go(path) {
    if (path !== location.pathname) {
      history.pushState(null, '', path);
    }
    load();
  }

  // The model decides whether the answer is shown. One that is no page of ours, but of a proxy, counts as none.
  function load(message, place, is_good) {
    var mine = ++asked;
    var address = location.pathname + ('incomplete' in main.dataset ? location.search : '');
    happens(desk, 'visited');
    fetch(address, { headers: { accept: 'text/html' }, signal: within(10000) }).then(function (answer) {
      return answer.text().then(function (text) {
        var fresh = new DOMParser().parseFromString(text, 'text/html');
        return { status: fresh.querySelector('main[data-user]') ? answer.status : 0, fresh: fresh };
      });
    }).catch(function () { return { status: 0 }; }).then(function (answer) {
      happens(desk, 'shop_answered', answer.status > 0 && answer.status < 500 ? 'ok' : '');
      if (mine === asked) {
        view = { mine: mine, fresh: answer.fresh, message: message, place: place, is_good: is_good };
        happens(desk, 'viewed', JSON.stringify({ name: address, status: answer.status }));
      }
    });
  }

  function put(wanted) {
    var fresh = wanted.fresh;
    var next = fresh.querySelector('main');
    var line = main.querySelector('.message[role]:first-child');
    if (line && !wanted.message && main.dataset.path === location.pathname && !next.querySelector('.message[role]:first-child')) {
      next.insertBefore(line, next.firstChild);
    }
    say_stale(false);
    next.dataset.path = location.pathname;
    var restore_focus = remember_focus(fresh);
    carry_input_over(main, next);
    var moved = carry_number_over(main, next);
    document.title = fresh.title;
    main.replaceWith(next);
    main = next;
    document.querySelector('nav').replaceWith(fresh.querySelector('nav'));
    restore_focus();
    if (moved) {
      moved.focus();
      tell_of_next_draw(moved);
    }
    if (wanted.message) {
      announce(wanted.message, wanted.place, wanted.is_good);
    }
    begin();
    document.dispatchEvent(new Event('renewed'));
  }

  addEventListener('popstate', function () { load(); });
  addEventListener('pageshow', function (event) { if (event.persisted) { refresh(); } });
  document.addEventListener('input', function (event) { event.target.classList.add('written'); });

  function begin() {
    show_local_times(main);
    count_down(main, refresh);
    follow();
    var seconds = Number(main.dataset.reload);
    if (seconds > 0) {
      var mine = asked;
      setTimeout(function () { if (mine === asked) { refresh(); } }, seconds * 1000);
    }
  }

  setInterval(function () { count_down(main, refresh); }, 500);

  // What was under way when the page was closed goes on under its key.
  function resume() {
    var mine = 'order:' + main.dataset.user + ':';
    Object.keys(localStorage).filter(function (name) { return name.indexOf(mine) === 0; })
      .forEach(function (name) {
        press(name.slice(mine.length), JSON.parse(localStorage.getItem(name)));
      });
  }

  main.dataset.path = location.pathname;
  begin();
  resume();
})();
