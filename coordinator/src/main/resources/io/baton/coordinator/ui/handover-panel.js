// One handover: why it happened, where its time went, and why the next holder was chosen.

import { Refusal, read } from './api.js';
import { h, pill, table } from './dom.js';
import { groupLink } from './groups.js';
import { state } from './live.js';
import { instant, number, span, word } from './words.js';

const STOPS = { STOP_KIND_CLEAN: ['ok', 'clean'], STOP_KIND_FORCED: ['warning', 'forced'] };

export function handoverPanel(group, revision) {
  const isFailover = () => state.handovers.some((one) => one.failover && String(one.revision) === revision);
  return { title: () => `${isFailover() ? 'Failover' : 'Handover'} of ${group}`, live: false, load: () => load(group, revision), draw };
}

async function load(group, revision) {
  const { events: [event] = [] } = await read('ListEvents', { group, fromRevision: revision, limit: 1 });
  if (event?.revision !== revision || !event.handover) return { forgotten: true };
  const choice = await read('Explain', { group, atRevision: event.epoch }).catch((failure) => {
    if (failure instanceof Refusal && failure.status === 404) return {};
    throw failure;
  });
  return { event, choice };
}

function draw({ forgotten, event, choice }) {
  if (forgotten) return h('p', null, 'History holds no such handover any more.');
  const { handover } = event;
  const { orderedBy = {} } = handover;
  const facts = [
    ['Group', [groupLink(event.group), `, slot ${event.slot ?? 0}`]],
    ['From', [h('b', null, handover.from), `, epoch ${handover.epoch}`]],
    ['To', [h('b', null, event.member), `, epoch ${event.epoch}`]],
    ['Active at', `${instant(event.atMillis)} UTC`],
    ['Cause', h('b', null, word(handover.cause))],
    ['Seen', handover.detail && h('pre', null, handover.detail)],
    ['Stop', STOPS[handover.stop] && [pill(...STOPS[handover.stop]), ' ', handover.stopDetail ?? '']],
    ['Ordered by', orderedBy.name],
    ['Reason', orderedBy.reason],
    ['Position', handover.position && `${number(handover.position)}, of ${handover.from}`],
    ['Failed attempts', handover.failedAttempts],
  ];
  return [
    h('dl', { class: 'facts' }, facts.filter(([, value]) => value).map(([name, value]) => [h('dt', null, name), h('dd', null, value)])),
    phases(handover, event.member),
    choice.candidates && [h('h3', null, `Why ${event.member}`), candidates(choice)],
  ];
}

function phases(handover, next) {
  const detected = Number(handover.detectedAtMillis ?? 0);
  // Silence is measured up to the end of the lease, and may have begun after the detection.
  const lastWord = Math.max(detected, Number(handover.freedAtMillis ?? 0)) - Number(handover.silentMillis ?? 0);
  const silentFirst = lastWord < detected;
  const stopped = handover.endedCause === 'CAUSE_STOPPED';
  const steps = [
    ['Detected', silentFirst ? `${handover.from} was silent` : 'the cluster learnt of it', detected],
    ['Decided', 'the holder was told to stop', handover.decidedAtMillis],
    ['Freed', stopped ? `${handover.from} said that it had stopped` : 'the lease ended', handover.freedAtMillis],
    ['Granted', `${next} got the lease`, handover.grantedAtMillis],
    ['Active', `${next} had started`, handover.activeAtMillis],
  ].map(([name, what, millis]) => [name, what, Number(millis ?? 0)]).filter(([, , millis]) => millis > 0);
  if (steps.length === 0) return null;
  const began = silentFirst ? lastWord : steps[0][2];
  const whole = steps.at(-1)[2] - began;
  const percent = (millis) => (99 * Math.max(0, millis)) / Math.max(1, whole);
  const rows = steps.map(([name, what, millis], index) => {
    const from = index === 0 ? began : steps[index - 1][2];
    const style = `left:${percent(from - began)}%;width:${percent(millis - from)}%`;
    return h('tr', null,
      h('th', { scope: 'row' }, h('b', null, name), h('small', null, what)),
      h('td', null, h('div', { class: `phase ${index === 0 && silentFirst ? 'down' : 'info'}` }, h('i', { style }))),
      h('td', { class: 'figure' }, span(millis - from)));
  });
  return [h('h3', null, `It took ${span(whole)}`), table('phases', ['Step', 'When', 'Took'], rows)];
}

function candidates({ candidates: all, rules = {} }) {
  return table('candidates', ['Member', 'Rule'], all.map(({ member, rule, chosen, position }) =>
    h('tr', null,
      h('th', { scope: 'row' }, h('b', null, member), ' ', chosen && pill('ok', 'chosen'), position && h('small', null, `position ${number(position)}`)),
      h('td', null, rules[rule] ?? '', h('small', null, rule)))));
}
