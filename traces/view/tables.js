// The State tab: the system's own tables (traces/story/narration.h), as they were at the cursor.
const BAR_TONES = ["source-3", "state-0", "grid"];

// Those that the violation names and those that changed last, in the order in which they first came.
function rows_at(table, at) {
  const named = new Set(state.violation >= 0 ? violations[state.violation].named : []), latest = new Map();
  for (const row of table.rows) {
    if (row[0] > at) break;
    latest.set(row[1], row);
  }
  const rows = [...latest.values()].map(([since, , cells, wrong, settled, bar]) => (
    { since, cells: cells.map((cell) => texts[cell]), wrong, settled, bar, named: cells.some((cell) => named.has(texts[cell])) }));
  const others = rows.filter((row) => row.cells.length > 0 && !row.named && !row.settled);
  const recent = new Set(others.sort((a, b) => b.since - a.since).slice(0, table.most));
  return rows.filter((row) => row.named || recent.has(row));
}

function bar_row(row) {
  const parts = row.bar.map((size, place) => {
    const part = element("span");
    part.style.flexGrow = Math.max(0, size);
    part.style.background = "var(--" + (place === 0 && row.wrong ? "bad" : BAR_TONES[place]) + ")";
    return part;
  });
  return element("tr", { "aria-hidden": "true" }, element("td", { colspan: row.cells.length }, element("div", { class: "parts" }, ...parts)));
}

function table_at(table, at) {
  const rows = rows_at(table, at);
  if (rows.length === 0) return element("p", { class: "quiet", text: "Nothing at this moment." });
  const looks = table.columns.map((_, column) => (
    rows.every((row) => /^[-−\d.,/ ]*$/.test(row.cells[column])) ? "n" : rows.some((row) => String(row.cells[column]).length > 16) ? "key" : "id"));
  const line = (row) => element("tr", { class: row.named ? "named" : null }, ...row.cells.map((text, column) => (
    element("td", { text, class: looks[column] + (row.wrong && column === row.cells.length - 1 ? " bad" : "") }))));
  return element("table", {}, element("thead", {}, element("tr", {}, ...table.columns.map((text, column) => element("th", { text, scope: "col", class: looks[column] })))),
    element("tbody", {}, ...rows.flatMap((row) => (row.bar.length > 0 ? [line(row), bar_row(row)] : [line(row)]))));
}

function fill_tables() {
  const at = Math.min(end_us, Math.max(0, state.cursor));
  by_id("pane-tables").replaceChildren(element("p", {}, element("b", { text: "At " + seconds(at, 6) }), element("span", { class: "quiet", text: ", under the cursor" })),
    ...tables.flatMap((table) => [element("h2", { text: table.title }), table_at(table, at)]));
}
