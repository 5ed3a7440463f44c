
// The times on a page (site.js): in the user's own zone, and counted down.

function show_local_times(main) {
  main.querySelectorAll('time[data-at]').forEach(function (time) {
    time.textContent = local_time(new Date(Number(time.dataset.at)), 'dated' in time.dataset);
  });
}

// "14:35", with seconds if there are any, and with the date if it is another day.
function local_time(at, is_dated) {
  var style = { hour: '2-digit', minute: '2-digit' };
  if (at.getSeconds() > 0) {
    style.second = '2-digit';
  }
  if (is_dated) {
    style.year = 'numeric';
  }
  if (is_dated || at.toDateString() !== new Date().toDateString()) {
    style.day = 'numeric';
    style.month = 'short';
  }
  return at.toLocaleString([], style);
}

// Counts by the server's clock, because that of the device may be wrong. Calls `refresh` soon after a time has run out.
function count_down(main, refresh) {
  main.dataset.behind = main.dataset.behind || Number(main.dataset.now) - Date.now();
  var now_ms = Date.now() + Number(main.dataset.behind);
  main.querySelectorAll('[data-until]').forEach(function (place) {
    var left = Math.max(0, Math.ceil((Number(place.dataset.until) - now_ms) / 1000));
    if (left === 0 && !('ended' in place.dataset)) {
      place.dataset.ended = '';
      place.closest('.card').querySelectorAll('button').forEach(function (button) { button.disabled = true; });
      setTimeout(refresh, 1500);
    }
    place.textContent = left >= 3600 ? Math.floor(left / 3600) + ' h ' + Math.floor(left / 60) % 60 + ' min left'
      : Math.floor(left / 60) + ':' + ('0' + left % 60).slice(-2) + ' min left';
  });
}

// The message for the page that follows one whose time has run out, or null.
function words_for_ended(main) {
  var place = main.querySelector('[data-ended][data-then]');
  return place && { text: place.dataset.then, is_good: false };
}
