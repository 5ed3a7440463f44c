// The part of the Story tab that shows where the run parts from a passing one: the two columns of a
// race, the calls that differ, and stack traces.
/* global element, raw, seconds, select, state */
const SIGN_WORDS = { "+": "only in the failing run", "-": "only in the passing run", "~": "another answer or order" };

// That of the violation on the screen; null: it has none.
function timeline_shown() {
  return raw.timeline && raw.timeline.violation === state.violation ? raw.timeline : null;
}
function is_told_by_calls() {
  const timeline = timeline_shown();
  return timeline !== null && timeline.is_whole_story;
}

// What only the passing run has cannot be selected.
function step_button(step, ...parts) {
  const button = element("button", { type: "button", onclick: () => select(step) }, ...parts);
  button.disabled = step === null;
  if (step !== null) button.dataset.thing = step.join(":");
  return button;
}

function race_table(timeline) {
  if (timeline.columns.length === 0) return [];
  const cell = (row, column) => element("td", {}, row.column !== column ? ""
    : step_button(row.step, row.call, row.answer ? element("span", { class: "quiet", text: " → " + row.answer }) : ""));
  const head = element("tr", {}, ...timeline.columns.map((title) => element("th", { scope: "col", text: title })));
  const rows = timeline.race.map((row) => element("tr", {}, ...timeline.columns.map((_, column) => cell(row, column))));
  return [element("h2", { text: "The race" }), element("table", { id: "race" }, element("thead", {}, head), element("tbody", {}, ...rows))];
}

function difference_line(row) {
  const words = element("span", { class: row.nested ? "nested" : "" },
    row.sign === " " ? "" : element("span", { class: "bad", title: SIGN_WORDS[row.sign], text: row.sign + " " }),
    row.request ? element("span", { class: "quiet", text: row.request + " " }) : "",
    element("span", { class: "who", text: row.who + " " }), row.what,
    row.more ? element("span", { class: "quiet", text: " · " + row.more }) : "");
  return element("li", {}, step_button(row.step, element("time", { text: seconds(row.at) }), words));
}

function difference_parts() {
  const timeline = timeline_shown();
  if (timeline === null || (timeline.rows.length === 0 && !timeline.is_whole_story)) return [];
  const signs = Object.keys(SIGN_WORDS).filter((sign) => timeline.rows.some((row) => row.sign === sign));
  const note = !timeline.has_suspects && timeline.is_whole_story ? "Nothing stands out among the calls and log lines."
    : signs.length === 0 ? "" : "Compared with " + timeline.passing_run + ", which passes: " + signs.map((sign) => sign + " " + SIGN_WORDS[sign]).join(", ") + ".";
  const stack = (trace) => [element("h2", { text: "Stack trace of " + trace.host + " at " + seconds(trace.at) }),
    element("pre", { class: "stack", tabindex: "0", text: trace.lines.join("\n") })];
  const wrong_rows = timeline.wrong_rows.length === 0 ? [] : [
    element("h2", { text: timeline.passing_run === "" ? "The rows that it concerns" : "The rows that differ" }),
    element("ul", { id: "wrong-rows" }, ...timeline.wrong_rows.map((text) => element("li", { text })))];
  const other_writes = timeline.other_writes === "" ? [] : [element("p", { text: timeline.other_writes })];
  return [...wrong_rows, ...race_table(timeline), element("h2", { text: signs.length > 0 ? "Where the runs diverge" : "What it concerns" }),
    note ? element("p", { class: "quiet", text: note }) : "",
    element("ol", { id: "difference", class: "steps" }, ...timeline.rows.map(difference_line)), ...other_writes,
    ...timeline.stack_traces.flatMap(stack)];
}
