// The cluster overview and the list of problems.

import { statusPageUrl } from './bar.js';
import { button, byId, h, pill, render } from './dom.js';
import { groupLink, showOnlyProblems } from './groups.js';
import { now, state } from './live.js';
import { DAY, LEVELS, number, plural } from './words.js';

const GROUPS_LISTED = 6;
/** The number of handovers that a coordinator keeps for the status page. */
const HANDOVERS_KEPT = 2_000;
const ROLES = { leader: 'info', follower: 'plain', unreachable: 'down', candidate: 'warning' };

/** Returns the cluster's health as [tone, icon, sentence]. */
export function healthSummary() {
  const { cluster, groups } = state;
  if (!cluster.leader) return ['down', '?', 'No contact with a leader'];
  const down = groups.filter((group) => group.level === 'down');
  const why = down.some((group) => group.held > 0) ? 'down' : 'without an active member';
  if (down.length > 0) return ['down', '!', `${plural(down.length, 'group')} ${why}`];
  const problems = groups.reduce((sum, group) => sum + group.concerns.length, cluster.concerns.length);
  if (problems > 0) return ['warning', '!', `${plural(problems, 'problem')} found`];
  return ['ok', '✓', groups.length > 0 ? 'All groups are healthy' : 'Ready for the first group'];
}

export function showOverview() {
  render(byId('overview'), summary(), coordinators());
  showProblems();
}

/** Returns the number of failovers in the last 24 hours. A "+" means that there were more handovers than are kept. */
function recentFailovers() {
  const lastDay = state.handovers.filter((handover) => handover.atMillis > now() - DAY);
  const failovers = number(lastDay.filter((handover) => handover.failover).length);
  if (lastDay.length >= HANDOVERS_KEPT) return `${failovers}+`;
  return state.historyRead ? failovers : `${failovers}…`;
}

function summary() {
  const { cluster, groups } = state;
  const [tone, icon, sentence] = healthSummary();
  const sum = (field) => number(groups.reduce((all, group) => all + group[field], 0));
  const figures = [
    ['Groups', number(groups.length)],
    ['Members', sum('present')],
    ['Slots held', `${sum('held')} of ${sum('wanted')}`],
    ['Failovers, 24 h', recentFailovers()],
  ];
  return h('div', { class: 'card' },
    h('div', { class: `verdict ${tone}` },
      h('i', { 'aria-hidden': 'true' }, icon),
      h('div', null, h('h2', null, sentence), h('small', null, `As seen by ${cluster.self} at revision ${cluster.revision}`))),
    h('dl', { class: 'figures' },
      figures.map(([name, value]) => h('div', null, h('dt', null, name), h('dd', { class: 'figure' }, value)))));
}

function coordinators() {
  const { cluster } = state;
  const item = (coordinator) =>
    h('li', { class: ROLES[coordinator.role] ?? 'plain', 'data-key': coordinator.id },
      coordinator.id === cluster.self
        ? [h('b', null, coordinator.id), h('span', { class: 'muted' }, ' · here')]
        : h('a', { href: statusPageUrl(coordinator) }, coordinator.id),
      h('small', null, coordinator.role));
  return h('div', { class: 'card' },
    h('div', { class: 'head' }, h('h2', null, 'Coordinators')),
    h('ul', { class: 'coordinators' }, cluster.coordinators.map(item)),
    h('small', null, `Term ${number(cluster.term)} · ${cluster.self} runs Baton ${cluster.version}`));
}

/** Returns the list item for a problem. subject names what is affected, if the context does not show it. */
export function concernLine(concern, subject) {
  const level = concern.down ? 'down' : 'warning';
  return h('li', null,
    pill(level, LEVELS[level]),
    h('span', { class: 'what' }, subject && [subject, ' '], concern.text),
    concern.command && h('code', null, concern.command));
}

function showProblems() {
  const { cluster, groups } = state;
  const withProblems = cluster.leader ? groups.filter((group) => group.concerns.length > 0) : [];
  const lines = [
    ...cluster.concerns.map((concern) => [concern, h('b', null, 'Cluster')]),
    ...withProblems.slice(0, GROUPS_LISTED).flatMap((group) => group.concerns.map((concern) => [concern, groupLink(group.name)])),
  ].sort(([a], [b]) => b.down - a.down);
  const more = withProblems.length - GROUPS_LISTED;
  byId('problems-card').hidden = lines.length === 0;
  render(byId('problems'),
    h('ul', { class: 'rows' }, lines.map(([concern, subject]) => {
      const line = concernLine(concern, subject);
      line.dataset.key = `${subject.textContent} ${concern.text}`;
      return line;
    })),
    more > 0 && button(`Show all ${number(withProblems.length)} groups with problems`, showOnlyProblems));
}
