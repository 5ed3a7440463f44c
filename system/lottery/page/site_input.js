
// What the user has typed, chosen and opened outlasts the renewal of a page (site.js), and so does the focus.

// What the key Tab leads to.
function stops(page) {
  return Array.from((page || document).querySelectorAll('a[href], button, summary, input:not([type=hidden])'));
}

function names_of(elements) {
  return elements.map(function (each) { return each.tagName + (each.getAttribute('href') || (each.form && each.form.getAttribute('action')) || ''); }).join();
}

// Returns the function that puts the focus back, once the document `fresh` is shown.
function remember_focus(fresh) {
  var id = document.activeElement && document.activeElement.id;
  var was_at_beginning = document.activeElement && document.activeElement.matches('main [tabindex="-1"]');
  // A button or link keeps the focus only if the page has the same ones again.
  var stop = names_of(stops()) === names_of(stops(fresh)) ? stops().indexOf(document.activeElement) : -1;
  return function () {
    var same = (id && document.getElementById(id)) || stops()[stop];
    if (same) { same.focus({ preventScroll: true }); } else if (was_at_beginning) { focus_beginning(document.querySelector('main')); }
  };
}

// Screen readers and keyboards begin at the page's error, or else at its message or heading.
function focus_beginning(main) {
  var first = main.querySelector('.message[role]:first-child') || main.querySelector('h1');
  if (first) {
    first.tabIndex = -1;
    first.focus({ preventScroll: true });
  }
}

// Results that `main` has and `old` has not.
function speak_news(old, main, speak) {
  var news_in = function (page) {
    return Array.from(page.querySelectorAll('[data-news]'), function (each) { return each.dataset.news; });
  };
  var known = news_in(old);
  var news = news_in(main).filter(function (text) { return known.indexOf(text) < 0; });
  if (news.length > 0) {
    speak(news.join(' '));
  }
}

// Returns the field that has got digits which were typed for a draw that has closed, or null.
function carry_input_over(main, next) {
  main.querySelectorAll('input[type=radio]:checked').forEach(function (radio) {
    var same = next.querySelector('input[type=radio][value="' + CSS.escape(radio.value) + '"]');
    if (same) { same.checked = true; }
  });
  main.querySelectorAll('input.written, select.written').forEach(function (input) {
    var same = input.id && next.querySelector('#' + CSS.escape(input.id));
    if (same) {
      same.value = input.value;
      same.classList.add('written');
    }
  });
  main.querySelectorAll('details[open]').forEach(function (details) {
    var same = next.querySelector('#' + CSS.escape(details.id));
    if (same) { same.open = true; }
  });
  return carry_number_over(main, next);
}

var homeless_number = '';  // typed for a draw that has closed, while the page offers no other

// Digits that were typed for a draw that is no longer on sale go to the next one. Returns the field that has got them.
function carry_number_over(main, next) {
  var typed = main.querySelector('input.number.written');
  if (typed && !next.querySelector('#' + CSS.escape(typed.id))) {
    homeless_number = typed.value;
  }
  var first = next.querySelector('input.number');
  var is_taken = first && first.value && main.querySelector('#' + CSS.escape(first.id) + '.written');
  if (!next.classList.contains('page-home') || is_taken) {
    homeless_number = '';
  }
  if (!first || !homeless_number) {
    return null;
  }
  first.value = homeless_number;
  first.classList.add('written');
  homeless_number = '';
  return first;
}

function tell_of_next_draw(input) {
  document.getElementById('hint-' + input.id).textContent = 'The sale for that draw has ended. Your digits are now for this one.';
}
