
// The page of operators (serve/operators.h), which loads itself again.
//
//   render_for_operators(view)   view: serve::Overview and a few more, as JSON.

function size_of(bytes) {
  return bytes < 1e9 ? (bytes / 1e6).toFixed(1) + ' MB' : (bytes / 1e9).toFixed(1) + ' GB';
}

// A draw of six digits has `capacity` copies of each number.
function all_of(draw) {
  return draw.capacity * (draw.game === 'numbered' ? 1000000 : 1);
}

function verdict_of(verdict) {
  return '<section class="verdict ' + (!verdict.can_buy ? 'no' : verdict.problems.length ? 'but' : 'yes') + '"><h1>People can buy: ' +
    (verdict.can_buy ? 'yes' : 'no') + ', since ' + time(verdict.since_us) + '</h1>' + (verdict.problems.map(function (problem) {
      return '<p><b>' + escaped(problem.what) + '</b> ' + escaped(problem.remedy) + '</p>';
    }).join('') || '<p>Nothing needs your attention.</p>') + '</section>';
}

function render_for_operators(text) {
  var view = JSON.parse(text);
  now_us = view.now_us;
  return head((view.verdict.can_buy ? '' : 'DOWN: ') + 'Six digits: operators', view.style) + '<meta http-equiv="refresh" content="5"></head>' +
    '<body><header class="top"><span class="brand">' + BRAND + '</span><nav>' + time(view.now_us) + '</nav></header><main class="figures">' + verdict_of(view.verdict) +
    (view.restored ? card('What a restore has lost', '<p>' + escaped(view.restored).split('\n').join('<br>') + '</p>') : '') + '<div class="stage"><div>' +
    card('Ledger', table(['Replica', 'Standing', 'Entries behind'], view.ledger.map(function (replica) {
      return row([escaped(replica.name), escaped(replica.standing), replica.answers === false ? 'unknown' : replica.behind]);
    }))) +
    card('Other servers', table(['Server', 'Standing'], view.services.map(function (service) {
      return row([escaped(service.name), service.answers ? 'answers' : 'no answer']);
    }))) +
    card('Disks', table(['Of', 'Free', 'In all'], view.disks.map(function (disk) {
      return row([escaped(disk.name), size_of(disk.free_bytes), size_of(disk.all_bytes)]);
    })) + '<p class="hint">This process has stored ' + size_of(view.data_bytes) + '.</p>') + '</div><div>' +
    card('Draws', table(['Draw', 'State', 'Sold', 'Closes'], view.draws.map(function (draw) {
      return row([escaped(draw.draw), escaped(draw.state), all_of(draw) - draw.available, time(draw.closes_at_us)]);
    }))) +
    card('Purchases', table(['State', 'Number'], view.purchases.map(function (count) {
      return row([escaped(count.state), count.purchases]);
    }))) +
    card('Users', table(['Edge', 'Connected', 'In the waiting room'], view.edges.map(function (edge) {
      return row([escaped(edge.name)].concat(edge.answers ? [edge.connected, edge.waiting] : ['no answer', '']));
    }))) + '</div></div></main></body></html>';
}
