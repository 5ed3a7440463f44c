// Texts for people, in the words of traces/story/words.js. element() at the end adds texts of the
// run to the page, always as text and never as markup.
const FAMILY_WORDS = { machine: "machine fault", network: "network fault", clock: "clock fault", disk: "disk fault", service: "a service misbehaves" };

// machine, network, clock, disk or service.
function family_of(kind) { return fault_families[kind]; }

const host_list = (on, most = 3) => names_of(on.map((host) => (typeof host === "number" ? hosts[host].name : host)), most, hosts.length);
const event_words = (i) => texts[events.words[i]];
const message_words = (i) => message_text(texts[messages.kind[i]], texts[messages.label[i]]);
const fate_words = (i) => fate_text(messages.fate[i], messages.took[i], messages.resent[i], unanswered(i));
const span_words = (span) => span_text(span.family, span.kind, span.detail, hosts.length, span.setting);

// Describes an event, message or span in one line: when, who, what, further facts, whether it is
// bad, and the colour for its edge.
function told([of, i]) {
  if (of === OF_EVENT) {
    return { at: events.at[i], who: hosts[events.host[i]].name, what: event_words(i), more: "", bad: false, tone: "--" + category_of_event(i) };
  }
  if (of === OF_MESSAGE) {
    return {
      at: messages.sent[i], who: hosts[messages.from[i]].name + " → " + hosts[messages.to[i]].name, what: message_words(i),
      more: fate_words(i), bad: messages.took[i] < 0 || unanswered(i), tone: "--" + MESSAGE_TONES[category_of_message(i)],
    };
  }
  const span = spans[i];
  return {
    at: span.from, who: span.family === "fault" ? "FAULT" : host_list(span.hosts, 2), what: span_words(span),
    more: span.until > span.from && span.family !== "disk" ? "for " + lasting(span.until - span.from) : "", bad: span.family === "down" || span.kind === "lost",
    tone: span.family === "down" ? "--down" : span.family === "disk" ? "--disk" : "--" + family_of(span.kind),
  };
}

// Creates an element. All elements of this page are created here, so that no text of the run can
// become markup.
function element(name, attributes = {}, ...children) {
  const made = document.createElement(name);
  for (const key in attributes) {
    if (key === "text") made.textContent = attributes[key];
    else if (key.startsWith("on")) made.addEventListener(key.slice(2), attributes[key]);
    else if (attributes[key] !== false && attributes[key] !== null) made.setAttribute(key, attributes[key] === true ? "" : attributes[key]);
  }
  made.append(...children);
  return made;
}
const by_id = (id) => document.getElementById(id);
