// The headline, which describes the violation in plain words, and the Story tab, which shows what
// led to it.
const QUIET_US = 400000;  // pauses between steps that are at least this long are shown

function show_violation(index) {
  state.violation = index;
  state.story = { events: new Set(), messages: new Set(), spans: new Set(), named: new Set() };
  state.selected = null;
  if (index >= 0) {
    for (const [of, i] of violations[index].steps) (of === OF_EVENT ? state.story.events : of === OF_MESSAGE ? state.story.messages : state.story.spans).add(i);
    violations[index].named.forEach((name) => state.story.named.add(name));
    state.cursor = is_told_by_calls() ? raw.timeline.parts_at : violations[index].at;
  }
  apply_filter();
  place_lanes();
  fill_headline();
  fill_story();
  show_story_range();
  if (open_tab !== "story") show_tab(open_tab);
}

function fill_headline() {
  const bad = state.violation >= 0, violation = violations[state.violation];
  by_id("head").classList.toggle("bad", bad);
  by_id("pager").hidden = violations.length < 2;
  by_id("violation-place").textContent = bad ? "violation " + (state.violation + 1) + " of " + violations.length : "";
  if (!bad) {
    const passes = run.outcome === "holds" && !run.recorded_failure && !run.gap;
    by_id("head").classList.toggle("open", !passes);
    by_id("badge").textContent = passes ? "✓" : "?";
    by_id("title").textContent = passes ? "Every property passed"
      : run.outcome !== "holds" ? "The run ended: " + run.outcome.replace(/_/g, " ")
      : run.recorded_failure ? "The recorded failure did not reproduce" : "Inconclusive";
    by_id("what").textContent = "Scenario " + run.scenario + ", " + run.branch_of + "seed " + run.seed + ": " + grouped(events.count) + " events and " + grouped(messages.count) + " messages in " + seconds(end_us, 1) + " of virtual time, under " + counted(run.faults, "fault") + ".";
    by_id("rule").textContent = run.gap || (run.recorded_failure ? "Recorded: " + run.recorded_failure : run.about);
    return;
  }
  by_id("badge").textContent = /^[SL]\d+$/.test(violation.property) ? violation.property : "!";
  by_id("title").textContent = violation.headline + (violation.at_end ? ", found at the end" : ", at " + seconds(violation.at));
  by_id("what").textContent = violation.what.charAt(0).toUpperCase() + violation.what.slice(1) + "." + (violation.times > 1 ? " Found " + violation.times + " times until " + seconds(violation.last) + "." : "");
  by_id("rule").textContent = violation.statement === violation.property ? "" : "Must hold (" + violation.property + "): " + violation.statement + ".";
}

// Shows the time from the first step of the story to the violation. A final check may find it long
// after the calls that tell the story, so then it shows only those.
function show_story_range() {
  if (state.violation < 0) { show_range(0, end_us); return; }
  if (is_told_by_calls() && raw.timeline.has_suspects) {
    const margin = Math.max(2000, (raw.timeline.until - raw.timeline.from) * 0.08);
    show_range(raw.timeline.from - margin, raw.timeline.until + margin);
    return;
  }
  const violation = violations[state.violation], steps = violation.steps.filter(([of]) => of !== OF_SPAN);
  const first = steps.length > 0 ? time_of(steps[0]) : violation.at - 2e6;
  const width = Math.max(20000, violation.at - first);
  show_range(violation.at - width * 1.04, violation.at + width * 0.1);
}
// Shows the moment of the violation, with the steps since the last long pause.
function show_moment() {
  if (state.violation < 0) { show_range(0, end_us); return; }
  const violation = violations[state.violation], times = violation.steps.filter(([of]) => of !== OF_SPAN).map(time_of);
  let first = violation.at;
  for (let i = times.length - 1; i >= 0 && first - times[i] < QUIET_US; --i) first = times[i];
  const width = Math.max(2000, violation.at - first);
  show_range(violation.at - width * 1.1, violation.at + width * 0.15);
}

// Says between which moments the failure was decided; nothing when nobody has tried other futures.
function decided() {
  const share = ([, failed, tried]) => failed / tried, list = raw.futures;
  let best = 0.5, turn = -1;
  for (let i = 1; i < list.length; ++i) {
    if (share(list[i]) - share(list[i - 1]) >= best) { best = share(list[i]) - share(list[i - 1]); turn = i; }
  }
  if (list.length === 0) return [];
  const words = turn < 0 ? "Other futures fail at times, too, whenever they begin." : "It was decided between " + seconds(list[turn - 1][0], 0) + " and " + seconds(list[turn][0], 0)
    + ": of the runs that went on with other chances from then on, " + list[turn - 1][1] + " of " + list[turn - 1][2] + " and then " + list[turn][1] + " of " + list[turn][2] + " failed.";
  return [element("h2", { text: "When it was decided" }), element("p", { text: words + " The red curve at the bottom shows this for the whole run." })];
}

// Says which faults the run's first failure needs, if other runs have shown that.
function needed() {
  const note = !raw.causes ? "Not known: some of its " + counted(run.faults, "fault") + " may not be needed. The command explain finds those that are, and writes a trace with only them."
    : raw.causes.length === 0 ? "None." : "The run has no others, and was made again without each.";
  const item = ([row, without]) => element("li", { text: seconds(row[0]) + ": " + span_words(span_from(row)) + ". Without it: " + without + "." });
  return [element("h2", { text: "Faults that the run needs to fail" }), element("p", { class: "quiet", text: note }), element("ol", { id: "causes" }, ...(raw.causes || []).map(item))];
}

function step_line(thing, before) {
  const line = told(thing);
  const button = element("button", { type: "button", onclick: () => select(thing) },
    element("time", { text: seconds(line.at) }),
    element("span", {}, element("span", { class: "who", text: line.who + " " }), shortened(line.what, 220), line.more ? element("span", { class: line.bad ? "bad" : "quiet", text: " · " + line.more }) : ""));
  button.style.setProperty("--tone", "var(" + line.tone + ")");
  button.dataset.thing = thing.join(":");
  const pause = line.at - before;
  const parts = before >= 0 && pause >= QUIET_US ? [element("div", { class: "pause", text: "⋮ " + lasting(pause) + " later" })] : [];
  return element("li", {}, ...parts, button);
}

// On a phone the long list is closed at first, so that the timeline below it is not far away.
function all_steps(count, list) {
  const box = element("details", { class: "all" }, element("summary", { text: "What led to it: " + counted(count, "step") + ", in the order of time" }), list);
  box.open = window.innerWidth > 900;
  return box;
}

function fill_story() {
  const pane = by_id("pane-story");
  if (state.violation < 0) {
    pane.replaceChildren(element("p", { text: "No property was violated, so there is no story. The timeline shows everything that happened. Press ? for the list of keys." }), ...curve_charts(),
      element("h2", { text: "Faults" }), element("ol", { class: "steps" }, ...spans.flatMap((span, i) => (span.family === "fault" ? [step_line([OF_SPAN, i], -1)] : []))));
    return;
  }
  const violation = violations[state.violation], steps = violation.steps;
  const chips = violation.named.map((name) => element("button", { class: "chip", type: "button", text: name, title: "Search for " + name, onclick: () => search_for(name) }));
  let before = -1;
  const list = element("ol", { class: "steps" }, ...steps.map((thing) => {
    const item = step_line(thing, before);
    before = time_of(thing);
    return item;
  }));
  const end = element("button", { type: "button", class: "end", onclick: () => { state.cursor = violation.at; show_moment(); } },
    element("time", { text: seconds(violation.at) }), element("span", {}, element("span", { class: "bad", text: violation.property + " violated " }), shortened(violation.what, 260)));
  list.append(element("li", {}, end));
  const end_again = end.cloneNode(true);
  end_again.addEventListener("click", () => end.click());
  const in_short = is_told_by_calls() ? []
    : [element("h2", { text: "In short" }), element("ol", { class: "steps" }, ...violation.short.map((thing) => step_line(thing, -1)), element("li", {}, end_again))];
  pane.replaceChildren(
    element("div", { class: "chips", "aria-label": "Named by the violation" }, ...chips),
    ...in_short, ...difference_parts(), ...needed(), ...decided(), all_steps(steps.length, list));
  pane.scrollTop = 0;
}

function mark_step() {
  const wanted = state.selected ? state.selected.join(":") : "";
  for (const button of by_id("pane-story").querySelectorAll("button[data-thing]")) {
    const current = button.dataset.thing === wanted;
    button.setAttribute("aria-current", String(current));
    if (current && open_tab === "story") button.scrollIntoView({ block: "nearest" });
  }
}
