// Draws handovers along a stretch of time: { start, end }, in milliseconds.

import { button, h } from './dom.js';
import { DAY, HOUR, MINUTE, SECOND, count, instant } from './words.js';

const LANES = 6;
const MARK_PIXELS = 26;
const LABEL_PIXELS = 96;
const NAME_PIXELS = 48;
const STEPS = [
  10, 20, 50, 100, 200, 500,
  ...[SECOND, MINUTE].flatMap((unit) => [1, 2, 5, 10, 15, 30].map((times) => times * unit)),
  ...[1, 2, 3, 6, 12].map((times) => times * HOUR),
  ...[1, 2, 7, 14, 30, 90, 365].map((times) => times * DAY),
];

const share = ({ start, end }, millis) => Math.max(0, Math.min(1, (millis - start) / (end - start)));

const at = (stretch, millis) => `left:${(100 * share(stretch, millis)).toFixed(2)}%`;

const between = (stretch, from, to) =>
  `${at(stretch, from)};width:${(100 * Math.max(0, share(stretch, to) - share(stretch, from))).toFixed(2)}%`;

const toneOf = (handovers) => {
  if (handovers.some((one) => one.failover)) return 'down';
  return handovers.some((one) => one.forced) ? 'warning' : 'info';
};

/**
 * The groups with the newest handovers get a lane each, and the others share one.
 *
 * handovers: those in the stretch, the newest first. view: { stretch, pixels, groupOf(name), zoomTo(handovers) }.
 */
export function lanes(handovers, view) {
  const byGroup = Map.groupBy(handovers, (one) => one.group);
  const own = [...byGroup.keys()].slice(0, byGroup.size > LANES ? LANES - 1 : LANES).sort();
  const others = handovers.filter((one) => !own.includes(one.group));
  return [
    own.map((name) => lane(name, name, byGroup.get(name), view, view.groupOf(name))),
    others.length > 0 && lane('', `${byGroup.size - own.length} others`, others, view),
  ];
}

function lane(key, name, newestFirst, view, group) {
  const handovers = newestFirst.toReversed();
  const heaps = heaped(handovers, view);
  return h('div', { class: 'lane', role: 'group', 'aria-label': name, 'data-key': key },
    h('span', { title: name }, name, group && group.mode !== 'active-passive' && h('small', null, group.mode)),
    h('div', null,
      h('div', { 'aria-hidden': 'true' },
        group?.mode === 'active-passive'
          ? holders(heaps, group, view)
          : h('span', { class: 'held mixed', style: 'left:0;width:100%' }),
        heaps.map((heap) =>
          h('span', { class: `vacant ${toneOf(heap)}`, style: between(view.stretch, heap.at(-1).beganMillis, heap.at(-1).atMillis) }))),
      heaps.map((heap) => mark(heap, view))));
}

/** Those that would hide each other, together. */
function heaped(handovers, { stretch, pixels }) {
  const near = (MARK_PIXELS * (stretch.end - stretch.start)) / pixels;
  const heaps = [];
  for (const one of handovers) {
    if (heaps.length > 0 && one.atMillis - heaps.at(-1)[0].atMillis < near) heaps.at(-1).push(one);
    else heaps.push([one]);
  }
  return heaps;
}

/** Who was active before each heap, and after the last while that still is so. */
function holders(heaps, group, { stretch, pixels }) {
  const bar = (member, from, to) =>
    h('span', { class: 'held', style: between(stretch, from, to), title: member },
      pixels * (share(stretch, to) - share(stretch, from)) >= NAME_PIXELS && member);
  const last = heaps.at(-1).at(-1);
  return [
    heaps.map(([first], index) => bar(first.from, index === 0 ? stretch.start : heaps[index - 1][0].atMillis, first.beganMillis)),
    bar(last.to, heaps.at(-1)[0].atMillis, group.heldUntil(last)),
  ];
}

/** One leads to its cause, and several are zoomed into. */
function mark(heap, { stretch, zoomTo }) {
  const [first] = heap;
  const place = { style: at(stretch, first.atMillis), 'data-key': first.revision };
  const when = `${instant(first.atMillis).slice(0, 19)} UTC`;
  if (heap.length === 1) {
    const label = `${first.failover ? 'Failover' : 'Handover'} of ${first.group} from ${first.from} to ${first.to}, ${first.cause}${first.forced ? ', forced stop' : ''}, ${when}`;
    return h('a', { ...place, class: `mark ${toneOf(heap)}`, href: causeOf(first), title: label, 'aria-label': label });
  }
  const label = `${count(heap.length, 'handover')} from ${when} on: zoom in`;
  return button(heap.length > 99 ? '99+' : heap.length, () => zoomTo(heap),
    { ...place, class: `mark many ${toneOf(heap)}`, title: label, 'aria-label': label });
}

/** The link to its panel. */
export const causeOf = (handover) => `#group=${handover.group}&handover=${handover.revision}`;

export function axis({ stretch, pixels }) {
  const least = (LABEL_PIXELS * (stretch.end - stretch.start)) / pixels;
  const step = STEPS.find((millis) => millis >= least) ?? Math.ceil(least);
  const [from, to] = step < SECOND ? [11, 23] : step < MINUTE ? [11, 19] : step < 3 * HOUR ? [11, 16] : step < DAY ? [5, 16] : [0, 10];
  const labels = [];
  for (let millis = Math.ceil(stretch.start / step) * step; millis < stretch.end - 0.7 * least; millis += step) {
    labels.push(h('time', { style: at(stretch, millis) }, instant(millis).slice(from, to)));
  }
  return h('div', { class: 'axis', 'aria-hidden': 'true', 'data-key': 'the axis' }, h('div', null, labels));
}
