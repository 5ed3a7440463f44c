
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
  // A button or link keeps the focus only if the page has the same ones again.
  var stop = names_of(stops()) === names_of(stops(fresh)) ? stops().indexOf(document.activeElement) : -1;
  return function () {
    var same = (id && document.getElementById(id)) || stops()[stop];
    if (same) { same.focus(); }
  };
}

function carry_input_over(main, next) {
  main.querySelectorAll('input[type=radio]:checked').forEach(function (radio) {
    var same = next.querySelector('input[type=radio][value="' + CSS.escape(radio.value) + '"]');
    if (same) { same.checked = true; }
  });
  main.querySelectorAll('input.written').forEach(function (input) {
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
}
