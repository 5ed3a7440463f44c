// Makes the lottery's pages live. All decisions are those of page_model.js, which the simulated
// users run as well; this file tells the model what happens in the browser and carries out its
// effects. Without it the pages work by plain forms.
'use strict';

(function () {
  var main = document.querySelector('main');
  var desk = part([]);   // of the model: orders, the balance, and what is loading
  var news = null;       // of the model: what is pushed
  var topics = null;     // that `news` has
  var socket = null;
  var has_connected = false;
  var asked = 0;         // how often the main part was asked for, or is no longer wanted
  var soon = 0;          // the timer of a refresh
  var view = null;       // the latest answer for the main part: {mine, fresh, how}
  var note = null;       // a message of this script, until the next page: {text, place, is_good}
  var arrived_ms = 0;    // of this page
  var forms = watch_forms({
    user: function () { return main.dataset.user; },
    happens: function (type, text) { happens(desk, type, text); },
    fetch_page: fetch_page,
    on_press: function () { ++asked; },  // a page that is on its way would bring the button back
    on_outcome: show_outcome
  });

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
    if (main.dataset.topics === topics || (!main.dataset.topics && !news)) {
      return;
    }
    topics = main.dataset.topics;
    if (news) {
      clearTimeout(news.wakes);
      close_page(news.page);
    }
    news = part(topics.split(' ').filter(Boolean));
    happens(news, socket && socket.readyState === WebSocket.OPEN ? 'connected' : 'started');
  }

  var effects = Object.assign({
    connect: function () {
      socket = new WebSocket(location.origin.replace('http', 'ws') + '/v1/live');
      socket.onopen = function () {
        happens(news, 'connected');
        if (has_connected) { refresh_soon(); }  // the sign-in may have ended
        has_connected = true;
      };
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
        refresh_soon();
      }
    },
    status: function (effect) {
      if (effect.topic === 'shop') {
        main.classList.toggle('loading', effect.text === 'loading' && main.dataset.path !== location.pathname);
        if (effect.text === 'error') {
          say_stale(true);
        }
      } else if (effect.epoch) {
        document.getElementById('stale').textContent = forms.show_status(effect.epoch, effect.text);
      }
    },
    refresh: ask_for_balance,
    balance: function (effect) {
      var shown = document.getElementById('balance');
      if (shown) { shown.textContent = money(effect.offset); }
    },
    put: function () { put(view); },
    again: function (effect) {
      var wanted = view;
      say_stale(true);
      setTimeout(function () { if (wanted.mine === asked) { load(wanted.how); } }, effect.offset);
    },
    buy: function () {},
    cart: function () {}
  }, forms.effects);

  // Not every browser has AbortSignal.timeout.
  function within(ms) {
    var controller = new AbortController();
    setTimeout(function () { controller.abort(); }, ms);
    return controller.signal;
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

  // A line above everything else.
  function announce(message) {
    var line = main.querySelector('.message[role]:first-child') || main.insertBefore(document.createElement('p'), main.firstChild);
    line.className = message.is_good ? 'message good' : 'message';
    line.setAttribute('role', message.is_good ? 'status' : 'alert');
    line.textContent = message.text;
    if (message.place) {
      var link = line.appendChild(document.createElement('a'));
      link.href = message.place;
      link.textContent = 'Show it';
    }
  }

  // For screen readers.
  function speak(text) {
    document.getElementById('spoken').textContent = text;
  }

  function say_stale(is_stale) {
    document.getElementById('stale').textContent = is_stale ? 'We cannot reach the lottery. This is what we knew last; we keep asking.' : '';
  }

  // ---- The main part, which the server renders

  // Resolves to {status, location, fresh}. An answer that is not ours, but a proxy's, counts as none.
  function fetch_page(address, options) {
    options.headers.accept = 'text/html';
    options.signal = within(12000);
    return fetch(address, options).then(function (answer) {
      return answer.text().then(function (text) {
        var fresh = new DOMParser().parseFromString(text, 'text/html');
        var is_page = Boolean(fresh.querySelector('main[data-user]'));
        var location = answer.headers.get('location');
        return { status: is_page || location || answer.status >= 400 ? answer.status : 0, location: location,
          fresh: is_page ? fresh : null, redirected_to: answer.redirected ? answer.url : '' };
      });
    }).catch(function () { return { status: 0 }; });
  }

  // `form`: null if the user has gone elsewhere in the meantime.
  function show_outcome(form, answer) {
    var is_refusal = answer.status >= 400;
    var next = answer.location ? new URL(answer.location, location.href) : null;
    var is_here = next && next.origin === location.origin && next.pathname === location.pathname;
    var text = next ? next.searchParams.get('told') || next.searchParams.get('said') :
      answer.fresh && (answer.fresh.querySelector('.message, h1') || {}).textContent;
    var message = { text: text || (is_refusal ? 'That has not worked.' : 'What you sent has arrived.'), is_good: !is_refusal };
    if ((!form && !is_here) || (!next && !answer.fresh)) {
      message.place = is_refusal ? '' : answer.location;
      note = message;
      announce(note);
      refresh();
    } else if (next && next.origin !== location.origin) {
      history.replaceState(null, '');
      location.assign(next.href);
    } else {
      // The next page takes a moment, and perhaps much longer.
      if (text && next) {
        say_in_advance(form, message);
      }
      var stays = is_refusal ? !next || is_here : is_here;
      history[stays ? 'replaceState' : 'pushState'](null, '', next ? next.href : location.href);
      note = null;
      var how = { is_new: true, keeps_input: is_refusal };
      if (next) {
        load(how);
      } else {
        put({ fresh: answer.fresh, how: how });
      }
    }
  }

  function say_in_advance(form, message) {
    var ticket = message.is_good && main.querySelector('.purchase');
    speak(message.text);
    if (ticket) {
      ticket.querySelector('h1').textContent = message.text;
      main.querySelectorAll('form, .say, #pay-at, .message').forEach(function (old) { old.remove(); });
    } else if (form) {
      form.querySelector('.status').textContent = message.text;
    }
  }

  // Not while a form waits for its outcome: its button must not come back.
  function refresh() {
    if (view && view.is_awaited) {
      load(view.how);
    } else if (!('still' in main.dataset) && !forms.is_waiting()) {
      load({ keeps_input: true });
    }
  }

  // A page that connects hears of all its topics at once.
  function refresh_soon() {
    soon = soon || setTimeout(function () { soon = 0; refresh(); }, 100);
  }

  // `how`: {is_new: it is shown from its top; keeps_input}. The model decides whether the answer is shown.
  function load(how) {
    var mine = ++asked;
    var address = new URL(location.href);
    if (!how.is_new && main.dataset.about) {
      address.searchParams.set('about', main.dataset.about);
    }
    view = { mine: mine, how: how, is_awaited: Boolean(how.is_new) };
    happens(desk, 'visited');
    fetch_page(address.href, { headers: {} }).then(function (answer) {
      var status = answer.fresh ? answer.status : 0;
      happens(desk, 'shop_answered', status > 0 && status < 500 ? 'ok' : '');
      if (mine === asked) {
        view.fresh = answer.fresh;
        view.redirected_to = answer.redirected_to;
        happens(desk, 'viewed', JSON.stringify({ name: address.pathname, status: status }));
      }
    });
  }

  function put(wanted) {
    var fresh = wanted.fresh;
    var old = main;
    var is_new = wanted.how.is_new || Boolean(wanted.redirected_to);
    var restore_focus = remember_focus(fresh);
    main = fresh.querySelector('main');
    wanted.is_awaited = false;
    say_stale(false);
    if (wanted.redirected_to) {
      history.replaceState(null, '', wanted.redirected_to);
    }
    var moved = wanted.how.keeps_input ? carry_input_over(old, main) : null;
    arrived_ms = is_new ? Date.now() : arrived_ms;
    main.classList.toggle('settled', Date.now() - arrived_ms > 1000);  // see site.css
    document.title = fresh.title;
    old.replaceWith(main);
    document.querySelector('nav').replaceWith(fresh.querySelector('nav'));
    if (socket && old.dataset.user !== main.dataset.user) {
      socket.close();
    }
    note = is_new ? null : words_for_ended(old) || note;
    if (note) {
      announce(note);
    }
    begin();
    if (is_new) {
      scrollTo(0, 0);
      focus_beginning(main);
    } else {
      restore_focus();
      speak_news(old, main, speak);
    }
    if (moved) {
      moved.focus();
      tell_of_next_draw(moved);
    }
    document.dispatchEvent(new Event('renewed'));
  }

  addEventListener('popstate', function () { load({ is_new: true }); });
  addEventListener('pageshow', function (event) { if (event.persisted) { refresh(); } });
  document.addEventListener('input', function (event) { event.target.classList.add('written'); });

  function begin() {
    main.dataset.path = location.pathname;
    keep_key(main);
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
  arrived_ms = Date.now();
  begin();
  if (main.querySelector('.message[role=alert]')) {
    focus_beginning(main);
  }
  forms.resume();
})();
