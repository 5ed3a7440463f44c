// Reads the data of the page, which page_data.cc writes and packed.cc packs, into columns of numbers.
// Times are virtual microseconds.
async function unpacked(letters) {
  const bytes = Uint8Array.from(atob(letters), (letter) => letter.charCodeAt(0));
  return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate-raw"))).text();
}
const raw = JSON.parse(await unpacked(document.getElementById("data").textContent));
const texts = raw.texts;
const run = raw.run;
const hosts = raw.hosts.map(([name, role, region]) => ({ name, role, region }));
const violations = raw.violations;
const tables = raw.tables;
const sources = raw.sources.length > 0 ? raw.sources.slice(0, 5) : [["", "program"]];  // of events: prefix and word
const states = raw.states.slice(0, 4);
const OF_EVENT = 0, OF_MESSAGE = 1, OF_SPAN = 2;
const end_us = Math.max(1, run.end_us);

// Adds up the differences that the data hold instead of times.
function running(differences) {
  const sums = new Float64Array(differences.length);
  let sum = 0;
  for (let i = 0; i < sums.length; ++i) {
    sum += differences[i];
    sums[i] = sum;
  }
  return sums;
}

const events = {
  count: raw.events.at.length,
  at: running(raw.events.at),
  host: Uint16Array.from(raw.events.host),
  name: Uint32Array.from(raw.events.name),
  fields: Uint32Array.from(raw.events.fields),
  words: Uint32Array.from(raw.events.words),
};

const messages = {
  count: raw.messages.sent.length,
  sent: running(raw.messages.sent),
  took: Float64Array.from(raw.messages.took),
  from: Uint16Array.from(raw.messages.from),
  to: Uint16Array.from(raw.messages.to),
  fate: Uint8Array.from(raw.messages.fate),
  resent: Uint32Array.from(raw.messages.resent),
  kind: Uint32Array.from(raw.messages.kind),
  label: Uint32Array.from(raw.messages.label),
  detail: Uint32Array.from(raw.messages.detail),
  answers: Int32Array.from(raw.messages.answers),
};
// The message that answers each message; -1: no answer arrived.
messages.answered = new Int32Array(messages.count).fill(-1);
for (let i = 0; i < messages.count; ++i) {
  if (messages.answers[i] >= 0 && messages.took[i] >= 0) messages.answered[messages.answers[i]] = i;
}

const fault_families = raw.fault_families;  // of each kind of fault
const span_from = ([from, until, family, kind, on, detail, setting]) => ({ from, until, family, kind, hosts: on, detail: texts[detail], setting });
const spans = raw.spans.map(span_from);
raw.events = raw.messages = raw.spans = null;

// The first index whose value is at least `value`, or `count` if there is none.
function first_from(sorted, value, count = sorted.length) {
  let low = 0, high = count;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (sorted[middle] < value) low = middle + 1; else high = middle;
  }
  return low;
}

function expects_answer(i) {
  const kind = texts[messages.kind[i]];
  return kind === "request" || kind === "propose" || kind === "query" || kind === "poll";
}
const unanswered = (i) => expects_answer(i) && messages.took[i] >= 0 && messages.answered[i] < 0;

function time_of([of, i]) {
  return of === OF_EVENT ? events.at[i] : of === OF_MESSAGE ? messages.sent[i] : spans[i].from;
}
function hosts_of([of, i]) {
  return of === OF_EVENT ? [events.host[i]]
    : of === OF_MESSAGE ? [messages.from[i], messages.to[i]] : spans[i].hosts;
}

// What the page shows now. All parts of the page read and change it.
const state = {
  from: 0, until: end_us,       // the visible time
  cursor: 0,                    // the moment for which the State tab shows its tables
  hover: null, selected: null,  // [of, index]
  violation: violations.length === 0 ? -1 : raw.timeline && raw.timeline.is_whole_story ? raw.timeline.violation : 0,
  story: { events: new Set(), messages: new Set(), spans: new Set() },
  spotlight: violations.length > 0,
  only: false, matches: null,
  scroll: 0,
};
