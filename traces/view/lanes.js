// Places the lanes: one per host, grouped by region. In each region, hosts that are not in the story
// share one lane; without a story, only the users do.
const LABELS_PX = 132;  // the width of the names to the left of the lanes
const AXIS_PX = 26;     // the height of the time axis above the lanes
const FAULT_ROW_PX = 17, FAULT_ROWS_MAX = 5;  // the rows of faults between the axis and the lanes
const REGION_PX = 17, LANE_PX_MIN = 20, LANE_PX_MAX = 64;
const REGION_ORDER = raw.regions;
const ROLE_ORDER = ["user", ...new Set(hosts.map((host) => host.role))];

const lanes = {
  rows: [],        // { region } or { host } or { folded: [hosts] }, each with y and height
  y: new Float32Array(hosts.length).fill(-1),  // the middle of each host's lane, without scrolling; -1: hidden
  own: new Uint8Array(hosts.length),           // 1: the host shares its lane with no other
  height: 0, lane: LANE_PX_MIN, top: AXIS_PX, fault_rows: [],
};

function hosts_in_story() {
  const wanted = new Set(state.violation >= 0 ? violations[state.violation].hosts : []);
  for (const i of state.story.events) wanted.add(events.host[i]);
  for (const i of state.story.messages) { wanted.add(messages.from[i]); wanted.add(messages.to[i]); }
  for (const thing of [state.selected]) if (thing && thing[0] !== OF_SPAN) hosts_of(thing).forEach((host) => wanted.add(host));
  return wanted;
}

function by_place(list, value) { const at = list.indexOf(value); return at < 0 ? list.length : at; }

function place_lanes() {
  const wanted = hosts_in_story();
  const regions = [...new Set(hosts.map((host) => host.region))];
  regions.sort((a, b) => by_place(REGION_ORDER, a) - by_place(REGION_ORDER, b) || (a < b ? -1 : 1));
  lanes.rows = [];
  for (const region of regions) {
    const of_region = hosts.map((_, index) => index).filter((index) => hosts[index].region === region && passes_host(index));
    of_region.sort((a, b) => by_place(ROLE_ORDER, hosts[a].role) - by_place(ROLE_ORDER, hosts[b].role) || a - b);
    const apart = (index) => filter.users === "all" || wanted.has(index) || (state.violation < 0 && hosts[index].role !== "user");
    const alone = of_region.filter(apart);
    const folded = of_region.filter((index) => !alone.includes(index));
    if (of_region.length === 0) continue;
    lanes.rows.push({ region });
    alone.forEach((host) => lanes.rows.push({ host }));
    if (folded.length > 0) lanes.rows.push({ folded });
  }
  place_rows();
}

function place_rows() {
  const real = lanes.rows.filter((row) => !row.region).length;
  const region_px = REGION_PX * (lanes.rows.length - real);
  const room = picture.height_px - lanes.top - region_px - 8;
  lanes.lane = Math.max(LANE_PX_MIN, Math.min(LANE_PX_MAX, Math.floor(room / Math.max(1, real))));
  lanes.y.fill(-1);
  lanes.own.fill(0);
  let y = lanes.top;
  for (const row of lanes.rows) {
    row.y = y;
    row.height = row.region ? REGION_PX : lanes.lane;
    y += row.height;
    if (row.region) continue;
    const middle = row.y + row.height / 2;
    if (row.host !== undefined) { lanes.y[row.host] = middle; lanes.own[row.host] = 1; }
    else row.folded.forEach((host) => { lanes.y[host] = middle; });
  }
  lanes.height = y;
  state.scroll = Math.max(0, Math.min(state.scroll, lanes.height + 40 - picture.height_px));
}

// Gives each fault a row, so that faults which overlap stand below each other. If there are too
// many, the row that is free first is shared. This is done once for the whole run, so that faults
// keep their rows when the view moves.
function place_faults() {
  const ends = [];
  lanes.fault_rows = [];
  spans.forEach((span, index) => {
    if (span.family !== "fault") return;
    let row = ends.findIndex((end) => end <= span.from);
    if (row < 0) row = ends.length < FAULT_ROWS_MAX ? ends.length : ends.indexOf(Math.min(...ends));
    ends[row] = Math.max(span.until, span.from + 1, ends[row] || 0);
    lanes.fault_rows.push([index, row]);
  });
  lanes.top = AXIS_PX + Math.max(1, ends.length) * FAULT_ROW_PX + 4;
}
const lane_y = (host) => lanes.y[host] - state.scroll;
function row_at(y) { return lanes.rows.find((row) => y + state.scroll >= row.y && y + state.scroll < row.y + row.height); }
