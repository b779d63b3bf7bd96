// The cluster overview: the headline, the key figures and the coordinators.

import { statusPageUrl } from './bar.js';
import { byId, h, render } from './dom.js';
import { worstOf } from './health.js';
import { downtime, incidentUrl } from './incidents.js';
import { isCurrent, now, state } from './live.js';
import { DAY, number, plural, shortTime } from './words.js';

const ICONS = { down: '!', warning: '!', unknown: '?', ok: '✓' };

export function showOverview() {
  render(byId('overview'), summary(), coordinators());
}

/** Returns the number of unplanned incidents in the last 24 hours. A "+" means that the page may not have them all. */
function recentIncidents() {
  const { incidents, history } = state;
  if (!history.recorded) return 'unknown';
  const lastDay = incidents.filter(({ resumedAtMillis }) => !resumedAtMillis || resumedAtMillis > now() - DAY);
  return number(lastDay.filter(({ planned }) => !planned).length) + (history.complete || lastDay.length < incidents.length ? '' : '+');
}

function latestIncident() {
  const incident = state.incidents.find(({ planned }) => !planned);
  return incident && h('p', { class: 'latest' },
    h('span', { class: 'muted' }, `Latest incident, ${shortTime(incident.atMillis, now())}: `),
    h('a', { href: incidentUrl(incident) }, incident.group), `, ${incident.causeText}. Downtime: `, downtime(incident));
}

function summary() {
  const { cluster, groups } = state;
  const { level, clusterLevel, sentence, counts } = state.health;
  const details = [
    counts.down > 0 && plural(counts.down, 'urgent problem'),
    counts.down > 0 && counts.warning > 0 && plural(counts.warning, 'warning'),
    counts.note > 0 && plural(counts.note, 'note'),
    `As seen by ${cluster.self} at revision ${cluster.revision}`,
  ];
  const sum = (field) => number(groups.reduce((all, group) => all + group[field], 0));
  const figures = [
    ['Groups', number(groups.length)],
    ['Members', isCurrent() ? sum('present') : 'unknown'],
    ['Slots held', clusterLevel === 'down' || !isCurrent() ? 'unknown' : `${sum('held')} of ${sum('wanted')}`],
    ['Incidents, 24 h', recentIncidents()],
  ];
  return h('div', { class: 'card' },
    h('div', { class: `verdict ${level}` },
      h('i', { 'aria-hidden': 'true' }, ICONS[level]),
      h('div', null, h('h2', null, sentence), h('small', null, details.filter(Boolean).join(' · ')))),
    h('dl', { class: 'figures' },
      figures.map(([name, value]) => h('div', null, h('dt', null, name), h('dd', { class: 'figure' }, value)))),
    latestIncident());
}

function coordinators() {
  const { cluster } = state;
  const tone = ({ id, role }) => {
    const level = worstOf(state.health.problems.filter((problem) => !problem.group && problem.subject === id));
    if (level !== 'ok') return level;
    return role === 'leader' ? 'info' : 'plain';
  };
  const item = (coordinator) =>
    h('li', { class: tone(coordinator), 'data-key': coordinator.id },
      coordinator.id === cluster.self
        ? [h('b', null, coordinator.id), h('span', { class: 'muted' }, ' · here')]
        : h('a', { href: statusPageUrl(coordinator) }, coordinator.id),
      h('small', null, coordinator.role));
  return h('div', { class: 'card' },
    h('div', { class: 'head' }, h('h2', null, 'Coordinators')),
    h('ul', { class: 'coordinators' }, cluster.coordinators.map(item)),
    h('small', null, `Term ${number(cluster.term)} · ${cluster.self} runs Baton ${cluster.version}`));
}
