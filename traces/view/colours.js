// The colours of the style sheet. A canvas cannot use the variables of CSS, so they are read once
// per theme.
const colour = {};
const COLOUR_NAMES = ["ground", "paper", "lane", "lane-other", "ink", "soft", "line", "grid", "accent", "accent-soft", "bad", "bad-soft", "good", "mark",
  "source-0", "source-1", "source-2", "source-3", "source-4", "request", "call", "replication", "vote", "connect", "machine", "network", "clock", "disk",
  "service", "down", "state-0", "state-1", "state-2", "state-3", "leader"];

function read_colours() {
  const style = getComputedStyle(document.documentElement);
  for (const name of COLOUR_NAMES) colour[name] = style.getPropertyValue("--" + name).trim();
  colour.events = EVENT_CATEGORIES.map((category) => colour[category]);
  colour.messages = MESSAGE_CATEGORIES.map((category) => colour[MESSAGE_TONES[category]]);
}

const wants_dark = window.matchMedia("(prefers-color-scheme: dark)");
function stored_theme() { try { return localStorage.getItem("drawproof-theme"); } catch { return null; } }
function use_theme(theme) {
  document.documentElement.dataset.theme = theme;
  read_colours();
  draw();
}
function toggle_theme() {
  const theme = document.documentElement.dataset.theme === "dark" ? "light" : "dark";
  try { localStorage.setItem("drawproof-theme", theme); } catch { /* a page from a file may have no storage */ }
  use_theme(theme);
}
wants_dark.addEventListener("change", () => { if (!stored_theme()) use_theme(wants_dark.matches ? "dark" : "light"); });

const has_messages = (category) => message_kind.includes(MESSAGE_CATEGORIES.indexOf(category));
const LEGEND = () => [
  ...EVENT_CATEGORIES.map((category) => ["dot", category, CATEGORY_WORDS[category]]),
  ["line", "request", "request"], ...(has_messages("calls") ? [["line", "call", "call between servers"]] : []), ["dash", "bad", "lost or unanswered"],
  ["", "machine", "machine"], ["", "network", "network"], ["", "clock", "clock"], ["", "disk", "disk"],
  ...(spans.some((span) => family_of(span.kind) === "service") ? [["", "service", "service misbehaves"]] : []),
  ["", "down", "no process"], ["", "leader", "leads"],
  ...states.map((name, place) => ["", "state-" + place, name.toLowerCase()]).filter((_, place) => spans.some((span) => span.kind === states[place])),
];
function fill_legend() {
  by_id("legend").replaceChildren(...LEGEND().map(([shape, name, words]) => {
    const sign = element("i", { class: shape });
    if (shape === "dash" || shape === "line") sign.style.borderColor = "var(--" + name + ")";
    else sign.style.background = "var(--" + name + ")";
    return element("li", {}, sign, words);
  }));
}
