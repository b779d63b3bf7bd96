// The panels for one incident and for one handover of the history. Both say why the new holder was chosen.

import { ignoreNotFound, read } from './api.js';
import { h, pill, table } from './dom.js';
import { groupLink } from './groups.js';
import { downtime, incidentTitle, incidentUrl, loadIncidents } from './incidents.js';
import { byWhom, enumLabel, number, timestamp } from './words.js';

const STOPS = { STOP_KIND_CLEAN: ['ok', 'clean'], STOP_KIND_FORCED: ['warning', 'forced'] };

const findIncident = async (group, matches) => (await loadIncidents(group, { includePlanned: true })).incidents.find(matches);

const loadChoice = (group, epoch) => read('Explain', { group, atRevision: epoch }).catch(ignoreNotFound);

export function incidentPanel(group, id) {
  async function load(previous) {
    const incident = await findIncident(group, (each) => each.id === id);
    const epoch = incident?.successorEpoch;
    if (!epoch || epoch === incident.epoch) return { incident, choice: {} };
    return { incident, choice: previous?.incident?.successorEpoch === epoch ? previous.choice : await loadChoice(group, epoch) };
  }
  return { title: (loaded) => incidentTitle(loaded?.incident ?? { group }), load, draw: drawIncident };
}

export function handoverPanel(group, revision) {
  async function load(previous) {
    const event = previous?.event ?? (await read('ListEvents', { group, fromRevision: revision, limit: 1 })).events?.[0];
    if (event?.revision !== revision || !event.handover) return {};
    const incident = await findIncident(group, ({ epoch, successorEpoch }) => successorEpoch === Number(event.epoch) && epoch !== successorEpoch);
    return { event, incident, choice: previous?.choice ?? (await loadChoice(group, event.epoch)) };
  }
  return { title: () => `Handover of ${group}`, load, draw: drawHandover };
}

const facts = (all) => h('dl', { class: 'facts' }, all.filter(([, value]) => value).map(([name, value]) => [h('dt', null, name), h('dd', null, value)]));

const time = (millis) => Number(millis) > 0 && `${timestamp(millis)} UTC`;

const lease = (member, epoch) => member && [h('b', null, member), epoch > 0 && `, epoch ${epoch}`];

function drawIncident({ incident, choice }) {
  if (!incident) return h('p', null, 'The coordinators no longer have this record.');
  const { slots, slotsOmitted, orderedBy = {}, settingsChange: change } = incident;
  return [
    facts([
      ['Group', [groupLink(incident.group), slots.length > 0 && `, slot ${slots.join(', ')}`, slotsOmitted > 0 && ` and ${number(slotsOmitted)} more`]],
      ['Downtime', h('b', null, downtime(incident))],
      ['Cause', h('b', null, incident.causeText)],
      ['Detail', incident.detail && h('pre', null, incident.detail)],
      ['What Baton did', incident.actionText],
      ['Requested by', orderedBy.name],
      ['Reason', orderedBy.reason],
      ['Member', lease(incident.member, incident.epoch)],
      ['Successor', lease(incident.successor, incident.successorEpoch)],
      ['Stops', incident.stops > 1 && number(incident.stops)],
      ['Last worked', time(incident.lastWorkedAtMillis) || 'unknown'],
      ['Stopped by', time(incident.stoppedAtMillis) || 'unknown'],
      ['Detected', time(incident.detectedAtMillis)],
      ['Worked again', time(incident.resumedAtMillis)],
      ['Earlier change', change && [change.text, h('small', null, time(change.atMillis), ' ', byWhom(change.actor))]],
    ]),
    candidates(incident.successor, choice),
  ];
}

function drawHandover({ event, incident, choice }) {
  if (!event) return h('p', null, 'This handover is no longer in the history.');
  const { handover } = event;
  const { orderedBy = {} } = handover;
  return [
    facts([
      ['Group', [groupLink(event.group), `, slot ${event.slot ?? 0}`]],
      ['Downtime', incident ? h('a', { href: incidentUrl(incident) }, downtime(incident)) : 'unknown'],
      ['First cause', incident && h('b', null, incident.causeText)],
      ['From', lease(handover.from, handover.epoch)],
      ['To', lease(event.member, event.epoch)],
      ['Cause of the move', enumLabel(handover.cause)],
      ['Detail', handover.detail && h('pre', null, handover.detail)],
      ['Stop', STOPS[handover.stop] && [pill(...STOPS[handover.stop]), ' ', handover.stopDetail ?? '']],
      ['Requested by', orderedBy.name],
      ['Reason', orderedBy.reason],
      ['Position', handover.position && `${number(handover.position)} (reported by ${handover.from})`],
      ['Failed attempts', handover.failedAttempts],
      ['Detected', time(handover.detectedAtMillis)],
      ['Decided', time(handover.decidedAtMillis)],
      ['Lease ended', time(handover.freedAtMillis)],
      ['Granted', time(handover.grantedAtMillis)],
      ['Active', time(handover.activeAtMillis)],
    ]),
    candidates(event.member, choice),
  ];
}

function candidates(successor, { candidates: all, rules = {} }) {
  return all && [
    h('h3', null, `Why ${successor} was chosen`),
    table('candidates', ['Member', 'Rule'], all.map(({ member, rule, chosen, position }) =>
      h('tr', null,
        h('th', { scope: 'row' }, h('b', null, member), ' ', chosen && pill('ok', 'chosen'), position && h('small', null, `position ${number(position)}`)),
        h('td', null, rules[rule] ?? '', h('small', null, rule))))),
  ];
}
