// The words for messages and faults. The page of `drawproof view` has this file, and the program
// itself runs it for its reports, so both say the same. ES5, because the program's engine
// (system/script) knows no more.
function seconds(us, digits) { return (us / 1e6).toFixed(digits === undefined ? 3 : digits) + " s"; }
function lasting(us) {
  if (us < 1000) return Math.round(us) + " µs";
  if (us < 1e6) return (us / 1000).toFixed(us < 1e4 ? 2 : 1) + " ms";
  return (us / 1e6).toFixed(us < 1e7 ? 2 : 1) + " s";
}
function counted(n, word) { return n + " " + word + (n === 1 ? "" : "s"); }
function grouped(n) { return String(Math.round(n)).replace(/\B(?=(\d{3})+(?!\d))/g, ","); }
function shortened(text, most) { return text.length > most ? text.slice(0, most - 1) + "…" : text; }
function parsed(text) {
  try { return JSON.parse(text); } catch (error) { return null; }  // the text was cut, or is not JSON
}

// Names hosts as "db-1", "app-1 and app-2" or "app-1, app-2 and 11 others". Long lists are
// shortened: their last element is then a text such as "+488", the number of further hosts. `all`:
// how many there are.
function names_of(list, most, all) {
  var names = list.slice();
  var more = names.length > 0 && /^\+\d+$/.test(names[names.length - 1]) ? Number(names.pop()) : 0;
  var total = names.length + more;
  if (total >= all && all > 1) return "all hosts";
  if (total > most) return names.slice(0, most - 1).join(", ") + " and " + (total - most + 1) + " others";
  return names.join(", ").replace(/, ([^,]*)$/, " and $1");
}

var VERBS = { data: "sends", request: "asks", reply: "answers", propose: "proposes", query: "asks for", answer: "answers", poll: "asks for", connect: "tries to" };
function message_text(kind, label) { return (VERBS[kind] || kind + ":") + " " + label; }
var FATES = ["arrived", "lost", "cut off", "receiver without power", "refused", "never arrived"];
// `took`: microseconds; below 0: it did not arrive.
function fate_text(fate, took, resent, unanswered) {
  if (took < 0) return FATES[fate] + (resent ? ", sent " + (resent + 1) + " times" : "");
  var late = resent ? ", retransmitted " + counted(resent, "time") : "";
  return (unanswered ? "arrived after " : "took ") + lasting(took) + late + (unanswered ? ", and NO ANSWER came back" : "");
}

function percent(ppm) { return Math.round(ppm / 1e4) + " %"; }

function calls_text(kind, f, all) {
  var does = kind === "disk_error" ? "gets an error from " : "loses the " + (f.loses || "answer") + " of ";
  return names_of(f.hosts, 2, all) + " " + does + percent(f.error_permille * 1000) + " of " + f.calls.join(", ") +
    (f.then ? ", and then of " + f.then.join(" or ") : "");
}

var EFFECTS = { lose: "loses the ", hold: "holds the " };
function at_call_text(kind, f, all, setting) {
  var call = f.at_call, step = (f.value > 0 ? "+" : "") + f.value / 1000 + " s";
  var served = (call.request ? " for request " + call.request : "") +
    (call.serving ? (call.request ? " of " : " for ") + shortened(call.serving, 60) : "");
  var named = shortened(call.operation, 80) + (call.number ? " (call " + call.number + served + ")" : "");
  var site = names_of(call.callers, 2, all) + " → " + names_of(call.callees, 2, all) + " " + named;
  if (kind !== "call_error") {
    var where = f.peers ? " between " + names_of(f.hosts, 3, all) + " and " + names_of(f.peers, 3, all) : " on " + names_of(f.hosts, 3, all);
    var what = setting ? names_of(f.hosts, 2, all) + " " + setting : kind.replace(/_/g, " ") + (kind === "clock_jump" ? " of " + step : "") + where;
    return what +
      (call.after_us > 2000 ? ", " + lasting(call.after_us) + " after the " : ", at the ") + call.moment + " of " + site;
  }
  var is_lock = call.callers[0] === call.callees[0] && /^(read|write|commit) \//.test(call.operation);
  if (f.effect === "hold" && is_lock) return "a process of " + call.callers[0] + " is slow to take SQLite's lock to " + named;
  if (EFFECTS[f.effect]) return "the network " + EFFECTS[f.effect] + call.moment + " of " + site;
  if (f.effect === "stall") return "the thread stops that reads the answer of " + site;
  if (f.status) {
    return "error " + f.status + " for " + site +
      (f.effect !== "error" ? ", which is carried out later" : call.moment === "answer" ? ", which was carried out" : ", which is not carried out");
  }
  return "a proxy repeats " + site + (f.effect === "repeat" ? "" : " at the next replica") +
    (call.moment === "answer" ? ", after its answer" : call.after_us ? ", " + lasting(call.after_us) + " later" : ", at once");
}

// Describes a span: what a fault does to which hosts, who leads, or the state of something.
// `setting`: the system's words for the setting that a fault changes; may be empty.
function span_text(family, kind, detail, all, setting) {
  var f = parsed(detail), words = kind.replace(/_/g, " ");
  if (family === "down") return "no process";
  if (family === "disk") return detail;
  if (family === "leader") return "leads " + kind;
  if (family !== "fault") return detail + " is " + kind;
  if (!f) return words;
  if (f.at_call) return at_call_text(kind, f, all, setting);
  if (f.peers) return words + " between " + names_of(f.hosts, 3, all) + " and " + names_of(f.peers, 3, all);
  if (f.regions) return words + " " + f.regions.join(", ");
  if (kind === "power_cut_when") return "power cut on " + names_of(f.hosts, 3, all) + ", " + counted(f.value, "disk call") + " after " + f.name;
  if (setting) return names_of(f.hosts || [], 2, all) + " " + setting;
  if (f.name) return "setting " + f.name + " = " + f.value + " on " + names_of(f.hosts || [], 2, all);
  if (f.calls) return calls_text(kind, f, all);
  return words + (f.hosts ? " on " + names_of(f.hosts, 3, all) : "");
}

// For the program: words.h says what goes in and out.
function tell(text) {
  var step = JSON.parse(text), line = { who: names_of(step.hosts, 2, step.all), what: "", more: "" };
  if (step.of === "event") {
    line.what = step.words;
  } else if (step.of === "message") {
    line.who = step.hosts.join(" → ");
    line.what = message_text(step.kind, step.label);
    line.more = fate_text(step.fate, step.took_us, step.resent, step.unanswered);
  } else {
    line.who = step.family === "fault" ? "FAULT" : line.who;
    line.what = span_text(step.family, step.kind, step.detail, step.all, step.words);
    var armed = step.kind.indexOf("power_cut") === 0;  // it strikes a disk call in this time
    // The length of a repeat or an error only says when its connection is closed, and that of a loss may be the least there is.
    var at_once = /"effect":"(repeat|error")/.test(step.detail) || (step.kind === "call_error" && step.took_us <= 1000);
    line.more = step.took_us > 0 && !at_once && step.kind !== "restart" && step.family !== "disk" ? (armed ? "within " : "for ") + lasting(step.took_us) : "";
  }
  return JSON.stringify(line);
}
