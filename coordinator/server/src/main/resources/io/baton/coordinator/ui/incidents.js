// How the coordinators' incidents are read and shown. Every text and time is the record's own.

import { read, toIncident } from './api.js';
import { h, pill } from './dom.js';
import { isCurrent, now } from './live.js';
import { number, shortTime } from './words.js';

export const NOT_RECORDED = 'This cluster records no incidents yet. That begins at feature level 7.';

export async function loadIncidents(group, options) {
  const { incidents = [], omitted = 0, recorded = false } = await read('ListIncidents', { group, ...options });
  return { incidents: incidents.map(toIncident), omitted, recorded };
}

export const incidentUrl = ({ group, id }) => `#group=${group}&incident=${id}`;

export const incidentTitle = ({ planned, group }) => `${planned ? 'Handover' : 'Incident'} of ${group}`;

export const incidentTone = ({ planned }) => (planned ? 'info' : 'down');

/** Returns the downtime. Without a leader, nobody knows whether an incident that had not ended still goes on. */
export function downtime(incident) {
  if (incident.resumedAtMillis) return incident.downtimeText;
  return isCurrent() ? [pill(incidentTone(incident), 'ongoing'), ' ', incident.downtimeText] : 'unknown';
}

function slotsText({ slots, slotsOmitted }) {
  const count = slots.length + slotsOmitted;
  return count > 1 ? ` ${number(count)} slots` : slots[0] > 0 && ` slot ${slots[0]}`;
}

export function incidentLine(incident) {
  return h('li', { class: 'incident', 'data-key': incident.key },
    h('time', null, shortTime(incident.atMillis, now())),
    h('div', null,
      h('i', { class: incident.planned ? 'sign' : 'sign failover' }), ' ',
      h('a', { href: incidentUrl(incident) }, incident.group, slotsText(incident), ' ', h('span', null, incident.causeText)),
      h('small', null, incident.actionText)),
    h('span', { class: 'figure' }, downtime(incident)));
}
