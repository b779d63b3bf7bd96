// Which stretch of time the timeline shows, how it is zoomed and moved, and the list below it.

import { button, byId, fill, h, pill } from './dom.js';
import { sought } from './groups.js';
import { axis, causeOf, lanes } from './lanes.js';
import { now, state } from './live.js';
import { DAY, HOUR, MINUTE, count, moment, number, span } from './words.js';

const RANGES = [['15 min', 15 * MINUTE], ['1 h', HOUR], ['24 h', DAY], ['All', null]];
const SHORTEST_MILLIS = 100;
const LONGEST_MILLIS = 400 * DAY;
const LISTED = 5;
const DRAG_PIXELS = 6;

/** A length of null fits all handovers in; an end of null goes with the time. */
let chosen = { length: null, end: null };
let listed = LISTED;
let pixels = 600;

function matching() {
  const text = sought();
  return text ? state.handovers.filter((one) => `${one.group} ${one.from} ${one.to}`.includes(text)) : state.handovers;
}

function stretch() {
  const end = chosen.end ?? now();
  const oldest = () => matching().at(-1)?.beganMillis ?? end;
  return { start: end - (chosen.length ?? Math.max(MINUTE, 1.1 * (end - oldest()))), end };
}

const within = ({ start, end }) => matching().filter((one) => one.atMillis >= start && one.beganMillis <= end);

function choose(length, end = null) {
  chosen = { length: length && Math.round(length), end: end !== null && end < now() ? Math.round(end) : null };
  listed = LISTED;
  showTimeline();
}

/** That moment stays where it is. Without one, the newest handover that is shown does. */
function zoom(factor, anchor) {
  const { start, end } = stretch();
  const fixed = Math.min(end, anchor ?? within({ start, end })[0]?.atMillis ?? end);
  const length = Math.max(SHORTEST_MILLIS, Math.min(LONGEST_MILLIS, (end - start) * factor));
  choose(length, fixed + ((end - fixed) * length) / (end - start));
}

function move(direction) {
  const { start, end } = stretch();
  choose(end - start, end + (direction * (end - start)) / 3);
}

function zoomTo(handovers) {
  const start = Math.min(...handovers.map((one) => one.atMillis));
  const end = Math.max(...handovers.map((one) => one.atMillis));
  const margin = Math.max(SHORTEST_MILLIS, end - start) / 2;
  byId('chart').focus({ preventScroll: true });
  choose(end - start + 2 * margin, end + margin);
}

/** What a lane needs of its group. A holder's bar ends with the next handover, and is none where the slot is free. */
function groupOf(name) {
  const group = state.groups.find((one) => one.name === name);
  const heldUntil = (last) =>
    state.handovers.findLast((one) => one.group === name && one.revision > last.revision)?.beganMillis ??
    (group.held > 0 ? now() : last.atMillis);
  return group && { mode: group.mode, heldUntil };
}

export function showTimeline() {
  const view = { stretch: stretch(), pixels, groupOf, zoomTo };
  const { start, end } = view.stretch;
  const handovers = within(view.stretch);
  fill(byId('ranges'), RANGES.map(([name, length]) =>
    button(name, () => choose(length), { 'aria-pressed': String(chosen.length === length && chosen.end === null) })));
  fill(byId('lanes'), handovers.length > 0 ? lanes(handovers, view) : h('p', { class: 'nothing' }, nothing()), axis(view));
  fill(byId('shown-range'), `${span(end - start)} until ${chosen.end === null ? 'now' : moment(end, now())} · times are UTC`);
  const more = () => {
    listed += 4 * LISTED;
    showTimeline();
  };
  fill(byId('handovers'),
    h('ul', { class: 'rows', 'aria-label': count(handovers.length, 'handover') }, handovers.slice(0, listed).map(line)),
    handovers.length > listed && button(`Show older (${number(handovers.length - listed)})`, more));
}

function nothing() {
  if (!state.historyRead) return 'Reading the history…';
  return `No slot has changed hands in this time${sought() ? ' that fits the search' : ''}.`;
}

function line(handover) {
  const { group, slot, from, to, cause, failover, forced, atMillis, beganMillis } = handover;
  return h('li', { 'data-key': handover.revision },
    h('time', null, moment(atMillis, now())),
    h('a', { href: causeOf(handover) }, group, slot > 0 && ` slot ${slot}`, ' ', h('span', null, `${from} → ${to}`)),
    h('span', null, failover ? pill('down', cause) : pill(forced ? 'warning' : 'info', forced ? `${cause}, forced` : cause)),
    h('span', { class: 'figure muted' }, `took ${span(atMillis - beganMillis)}`));
}

// Hands on it

const KEYS = {
  '+': () => zoom(0.5),
  '=': () => zoom(0.5),
  '-': () => zoom(2),
  ArrowLeft: () => move(-1),
  ArrowRight: () => move(1),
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
  // The mark that has the focus may leave the picture.
  chart.focus({ preventScroll: true });
  KEYS[event.key]();
};

const pixelOf = (event) => Math.max(0, Math.min(pixels, event.clientX - byId('track').getBoundingClientRect().left));

function momentAt(pixel) {
  const { start, end } = stretch();
  return start + ((end - start) * pixel) / pixels;
}

// The wheel alone scrolls the page. A touchpad's pinch comes as this, too.
chart.addEventListener('wheel', (event) => {
  if (!event.ctrlKey) return;
  event.preventDefault();
  zoom(event.deltaY > 0 ? 1.25 : 0.8, momentAt(pixelOf(event)));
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
      choose(Math.max(SHORTEST_MILLIS, momentAt(right) - momentAt(left)), momentAt(right));
    }
  };
};

new ResizeObserver(([{ contentRect }]) => {
  if (contentRect.width === 0 || contentRect.width === pixels) return;
  pixels = contentRect.width;
  requestAnimationFrame(() => state.cluster && showTimeline());
}).observe(byId('track'));
