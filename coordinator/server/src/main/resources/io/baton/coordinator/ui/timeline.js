// The timeline: its time range, zooming and panning, and the list of incidents below it.

import { button, byId, h, render } from './dom.js';
import { searchText } from './groups.js';
import { NOT_RECORDED, incidentLine } from './incidents.js';
import { axis, firstMillis, lanes } from './lanes.js';
import { now, state } from './live.js';
import { DAY, HOUR, MINUTE, duration, number, plural, shortTime } from './words.js';

const RANGES = [['15 min', 15 * MINUTE], ['1 h', HOUR], ['24 h', DAY], ['All', null]];
const SHORTEST_MILLIS = 100;
const LONGEST_MILLIS = 400 * DAY;
const LISTED = 5;
const DRAG_PIXELS = 6;

/** The selected range. A null length fits all incidents, and a null end follows the current time. */
let chosen = { length: null, end: null };
let listed = LISTED;
let pixels = 600;

function matching() {
  const text = searchText();
  return state.incidents.filter((incident) => incident.searchTerms.includes(text));
}

function range() {
  const end = chosen.end ?? now();
  const oldest = () => matching().reduce((first, incident) => Math.min(first, firstMillis(incident)), end);
  return { start: end - (chosen.length ?? Math.max(MINUTE, 1.1 * (end - oldest()))), end };
}

const within = ({ start, end }) => matching().filter((incident) => (incident.resumedAtMillis || Infinity) >= start && firstMillis(incident) <= end);

function choose(length, end = null) {
  chosen = { length: length && Math.round(length), end: end !== null && end < now() ? Math.round(end) : null };
  listed = LISTED;
  showTimeline();
}

/** Zooms around the anchor time, which defaults to the newest visible incident. */
function zoom(factor, anchor) {
  const { start, end } = range();
  const fixed = Math.min(end, anchor ?? within({ start, end })[0]?.atMillis ?? end);
  const length = Math.max(SHORTEST_MILLIS, Math.min(LONGEST_MILLIS, (end - start) * factor));
  choose(length, fixed + ((end - fixed) * length) / (end - start));
}

function pan(direction) {
  const { start, end } = range();
  choose(end - start, end + (direction * (end - start)) / 3);
}

function zoomTo(incidents) {
  const start = Math.min(...incidents.map((incident) => incident.atMillis));
  const end = Math.max(...incidents.map((incident) => incident.atMillis));
  const margin = Math.max(SHORTEST_MILLIS, end - start) / 2;
  byId('chart').focus({ preventScroll: true });
  choose(end - start + 2 * margin, end + margin);
}

export function showTimeline() {
  const view = { range: range(), pixels, zoomTo };
  const { start, end } = view.range;
  const incidents = within(view.range);
  render(byId('ranges'), RANGES.map(([name, length]) =>
    button(name, () => choose(length), { 'aria-pressed': String(chosen.length === length && chosen.end === null) })));
  render(byId('lanes'), incidents.length > 0 ? lanes(incidents, view) : h('p', { class: 'nothing' }, emptyText()), axis(view));
  render(byId('shown-range'), `${duration(end - start)} until ${chosen.end === null ? 'now' : shortTime(end, now())} · times are UTC`);
  const showMore = () => {
    listed += 4 * LISTED;
    showTimeline();
  };
  render(byId('incidents'),
    h('ul', { class: 'rows', 'aria-label': plural(incidents.length, 'incident') }, incidents.slice(0, listed).map(incidentLine)),
    incidents.length > listed && button(`Show older (${number(incidents.length - listed)})`, showMore));
}

function emptyText() {
  if (!state.history.recorded) return NOT_RECORDED;
  const among = state.history.complete ? '' : `, among the latest ${number(state.incidents.length)}`;
  return `No recorded incidents in this time range${searchText() ? ' match the search' : ''}${among}.`;
}

// Keyboard and pointer input

const KEYS = {
  '+': () => zoom(0.5),
  '=': () => zoom(0.5),
  '-': () => zoom(2),
  ArrowLeft: () => pan(-1),
  ArrowRight: () => pan(1),
  0: () => choose(null),
};

byId('zoom-in').onclick = KEYS['+'];
byId('zoom-out').onclick = KEYS['-'];
byId('earlier').onclick = KEYS.ArrowLeft;
byId('later').onclick = KEYS.ArrowRight;
byId('search').addEventListener('input', showTimeline);

const chart = byId('chart');

chart.onkeydown = (event) => {
  if (!Object.hasOwn(KEYS, event.key) || event.ctrlKey || event.metaKey || event.altKey) return;
  event.preventDefault();
  // The focused mark may move out of the visible range, so focus the chart instead.
  chart.focus({ preventScroll: true });
  KEYS[event.key]();
};

const pixelOf = (event) => Math.max(0, Math.min(pixels, event.clientX - byId('track').getBoundingClientRect().left));

function timeAt(pixel) {
  const { start, end } = range();
  return start + ((end - start) * pixel) / pixels;
}

// Ctrl+wheel zooms, and a touchpad pinch arrives as the same event. The wheel alone scrolls the page.
chart.addEventListener('wheel', (event) => {
  if (!event.ctrlKey) return;
  event.preventDefault();
  zoom(event.deltaY > 0 ? 1.25 : 0.8, timeAt(pixelOf(event)));
}, { passive: false });

chart.onpointerdown = (down) => {
  if (down.button !== 0 || down.target.closest('.mark')) return;
  const selection = byId('selection');
  const from = pixelOf(down);
  const ends = (event) => [Math.min(from, pixelOf(event)), Math.max(from, pixelOf(event))];
  chart.setPointerCapture(down.pointerId);
  chart.onpointermove = (event) => {
    const [left, right] = ends(event);
    selection.hidden = false;
    selection.style.cssText = `left:${left}px;width:${right - left}px`;
  };
  chart.onpointerup = chart.onpointercancel = (event) => {
    chart.onpointermove = chart.onpointerup = chart.onpointercancel = null;
    selection.hidden = true;
    const [left, right] = ends(event);
    if (event.type === 'pointerup' && right - left >= DRAG_PIXELS) {
      choose(Math.max(SHORTEST_MILLIS, timeAt(right) - timeAt(left)), timeAt(right));
    }
  };
};

new ResizeObserver(([{ contentRect }]) => {
  if (contentRect.width === 0 || contentRect.width === pixels) return;
  pixels = contentRect.width;
  requestAnimationFrame(() => state.cluster && showTimeline());
}).observe(byId('track'));
