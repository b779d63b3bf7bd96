// Draws the incidents in a time range, { start, end } in milliseconds, as horizontal lanes. What no record covers stays blank.

import { button, h } from './dom.js';
import { incidentTitle, incidentTone, incidentUrl } from './incidents.js';
import { groupNamed, knownUntil, now, state } from './live.js';
import { DAY, HOUR, MINUTE, SECOND, plural, timestamp } from './words.js';

const MAX_LANES = 6;
const MARK_PIXELS = 26;
const LABEL_PIXELS = 96;
const NAME_PIXELS = 48;
const STEPS = [
  10, 20, 50, 100, 200, 500,
  ...[SECOND, MINUTE].flatMap((unit) => [1, 2, 5, 10, 15, 30].map((times) => times * unit)),
  ...[1, 2, 3, 6, 12].map((times) => times * HOUR),
  ...[1, 2, 7, 14, 30, 90, 365].map((times) => times * DAY),
];

const fractionOf = ({ start, end }, millis) => Math.max(0, Math.min(1, (millis - start) / (end - start)));

const at = (range, millis) => `left:${(100 * fractionOf(range, millis)).toFixed(2)}%`;

const between = (range, from, to) =>
  `${at(range, from)};width:${(100 * Math.max(0, fractionOf(range, to) - fractionOf(range, from))).toFixed(2)}%`;

/** Returns the earliest time that an incident may cover. */
export const firstMillis = (incident) => incident.lastWorkedAtMillis || incident.atMillis;

/**
 * Returns the lanes. The groups with the most recent incidents get one lane each, and the others share one.
 *
 * incidents: the incidents in the range, in the order of the list. view: { range, pixels, zoomTo(incidents) }.
 */
export function lanes(incidents, view) {
  const byGroup = Map.groupBy(incidents, (incident) => incident.group);
  const dedicated = [...byGroup.keys()].slice(0, byGroup.size > MAX_LANES ? MAX_LANES - 1 : MAX_LANES).sort();
  const others = incidents.filter((incident) => !dedicated.includes(incident.group));
  return [
    dedicated.map((name) => lane(name, name, byGroup.get(name), view, groupNamed(name))),
    others.length > 0 && lane('', `${byGroup.size - dedicated.length} others`, others, view),
  ];
}

function lane(key, name, listed, view, group) {
  // The bars of a group also come from the incidents that the search or the range leaves out.
  const incidents = group ? state.incidents.filter((incident) => incident.group === name) : listed;
  const spans = [
    ...(group?.mode === 'active-passive' ? holders(incidents, group) : []),
    ...incidents.flatMap(gaps),
    { kind: 'unrecorded', from: knownUntil(), to: now() },
  ];
  return h('div', { class: 'lane', role: 'group', 'aria-label': name, 'data-key': key },
    h('span', { title: name }, name, group && group.mode !== 'active-passive' && h('small', null, group.mode)),
    h('div', null,
      h('div', { 'aria-hidden': 'true' }, bars(spans, view)),
      toBuckets(listed.toSorted((a, b) => a.atMillis - b.atMillis), view).map((bucket) => mark(bucket, view))));
}

/** Returns the spans in which the work may have stopped, and in which it had stopped. Between several stops, it ran. */
function gaps(incident) {
  const { stoppedAtMillis, resumedAtMillis, stops } = incident;
  const to = resumedAtMillis || knownUntil();
  const certainFrom = stoppedAtMillis && !(stops > 1) ? stoppedAtMillis : to;
  return [
    { kind: `uncertain ${incidentTone(incident)}`, from: firstMillis(incident), to: certainFrom },
    { kind: `vacant ${incidentTone(incident)}`, from: certainFrom, to },
  ];
}

/** Returns a span for each lease that ended an incident, if the next incident or the group still names that lease. */
function holders(incidents, group) {
  const oldestFirst = incidents.toSorted((a, b) => a.id - b.id);
  return oldestFirst.map(({ successor, successorEpoch, resumedAtMillis }, index) => {
    const next = oldestFirst[index + 1];
    const holds = ({ epoch, state: displayState }) => epoch === successorEpoch && ['active', 'stopping'].includes(displayState);
    const to = next ? next.epoch === successorEpoch && next.lastWorkedAtMillis : group.members.some(holds) && knownUntil();
    return { kind: 'held', member: successor, from: resumedAtMillis, to: to || 0 };
  });
}

/** Returns a bar for each span that begins at a known time. Of those that would look the same, only one is drawn. */
function bars(spans, { range, pixels }) {
  const distinct = new Map();
  for (const span of spans) {
    const [left, right] = [span.from, span.to].map((millis) => Math.round(pixels * fractionOf(range, millis)));
    if (span.from > 0 && right > left) distinct.set(`${span.kind} ${left} ${right}`, { ...span, named: right - left >= NAME_PIXELS });
  }
  return [...distinct.values()].map(({ kind, member, from, to, named }) =>
    h('span', { class: kind, style: between(range, from, to), title: member }, named && member));
}

/** Puts incidents whose marks would overlap into one bucket. */
function toBuckets(incidents, { range, pixels }) {
  const overlapMillis = (MARK_PIXELS * (range.end - range.start)) / pixels;
  const buckets = [];
  for (const incident of incidents) {
    if (buckets.length > 0 && incident.atMillis - buckets.at(-1)[0].atMillis < overlapMillis) buckets.at(-1).push(incident);
    else buckets.push([incident]);
  }
  return buckets;
}

/** Returns the mark for a bucket. A single incident links to its panel, and several become a button that zooms in. */
function mark(bucket, { range, zoomTo }) {
  const [first] = bucket;
  const tone = incidentTone({ planned: bucket.every(({ planned }) => planned) });
  const place = { style: at(range, first.atMillis), 'data-key': first.key };
  const when = `${timestamp(first.atMillis).slice(0, 19)} UTC`;
  if (bucket.length === 1) {
    const label = `${incidentTitle(first)}: ${first.causeText}, ${when}`;
    return h('a', { ...place, class: `mark ${tone}`, href: incidentUrl(first), title: label, 'aria-label': label });
  }
  const label = `${plural(bucket.length, 'incident')} starting at ${when}: zoom in`;
  return button(bucket.length > 99 ? '99+' : bucket.length, () => zoomTo(bucket), { ...place, class: `mark many ${tone}`, title: label, 'aria-label': label });
}

export function axis({ range, pixels }) {
  const minStep = (LABEL_PIXELS * (range.end - range.start)) / pixels;
  const step = STEPS.find((millis) => millis >= minStep) ?? Math.ceil(minStep);
  const [from, to] = step < SECOND ? [11, 23] : step < MINUTE ? [11, 19] : step < 3 * HOUR ? [11, 16] : step < DAY ? [5, 16] : [0, 10];
  const labels = [];
  for (let millis = Math.ceil(range.start / step) * step; millis < range.end - 0.7 * minStep; millis += step) {
    labels.push(h('time', { style: at(range, millis) }, timestamp(millis).slice(from, to)));
  }
  return h('div', { class: 'axis', 'aria-hidden': 'true', 'data-key': 'the axis' }, h('div', null, labels));
}
