// The cluster at a glance, and what is wrong with it.

import { pageOf } from './bar.js';
import { button, byId, fill, h, pill } from './dom.js';
import { groupLink, showOnlyProblems } from './groups.js';
import { now, state } from './live.js';
import { DAY, LEVELS, count, number } from './words.js';

const GROUPS_LISTED = 6;
/** As many as a coordinator keeps for its pages. */
const HANDOVERS_KEPT = 2_000;
const ROLES = { leader: 'info', follower: 'plain', unreachable: 'down', candidate: 'warning' };

/** How the cluster does: a tone, a sign and a sentence. */
export function verdict() {
  const { cluster, groups } = state;
  if (!cluster.leader) return ['down', '?', 'No leader is heard'];
  const down = groups.filter((group) => group.level === 'down').length;
  if (down > 0) return ['down', '!', `${count(down, 'group')} without an active`];
  const problems = groups.reduce((sum, group) => sum + group.concerns.length, cluster.concerns.length);
  if (problems > 0) return ['warning', '!', `${count(problems, 'thing')} to look at`];
  return ['ok', '✓', groups.length > 0 ? 'All is well' : 'Ready for the first group'];
}

export function showOverview() {
  fill(byId('overview'), summary(), coordinators());
  showProblems();
}

/** A "+" says that the day has had more handovers than are kept. */
function failoversOfTheDay() {
  const ofTheDay = state.handovers.filter((one) => one.atMillis > now() - DAY);
  const failovers = number(ofTheDay.filter((one) => one.failover).length);
  if (ofTheDay.length >= HANDOVERS_KEPT) return `${failovers}+`;
  return state.historyRead ? failovers : `${failovers}…`;
}

function summary() {
  const { cluster, groups } = state;
  const [tone, sign, sentence] = verdict();
  const sum = (field) => number(groups.reduce((all, group) => all + group[field], 0));
  const figures = [
    ['Groups', number(groups.length)],
    ['Members', sum('present')],
    ['Slots held', `${sum('held')} of ${sum('wanted')}`],
    ['Failovers, 24 h', failoversOfTheDay()],
  ];
  return h('div', { class: 'card' },
    h('div', { class: `verdict ${tone}` },
      h('i', { 'aria-hidden': 'true' }, sign),
      h('div', null, h('h2', null, sentence), h('small', null, `As ${cluster.self} sees it, at revision ${cluster.revision}`))),
    h('dl', { class: 'figures' },
      figures.map(([name, value]) => h('div', null, h('dt', null, name), h('dd', { class: 'figure' }, value)))));
}

function coordinators() {
  const { cluster } = state;
  const one = (coordinator) =>
    h('li', { class: ROLES[coordinator.role] ?? 'plain', 'data-key': coordinator.id },
      coordinator.id === cluster.self
        ? [h('b', null, coordinator.id), h('span', { class: 'muted' }, ' · here')]
        : h('a', { href: pageOf(coordinator) }, coordinator.id),
      h('small', null, coordinator.role));
  return h('div', { class: 'card' },
    h('div', { class: 'head' }, h('h2', null, 'Coordinators')),
    h('ul', { class: 'coordinators' }, cluster.coordinators.map(one)),
    h('small', null, `Term ${number(cluster.term)} · ${cluster.self} runs Baton ${cluster.version}`));
}

/** subject: what it is about, where that is not clear. */
export function concernLine(concern, subject) {
  const level = concern.down ? 'down' : 'warning';
  return h('li', null,
    pill(level, LEVELS[level]),
    h('span', { class: 'what' }, subject && [subject, ' '], concern.text),
    concern.command && h('code', null, concern.command));
}

function showProblems() {
  const { cluster, groups } = state;
  const troubled = cluster.leader ? groups.filter((group) => group.concerns.length > 0) : [];
  const lines = [
    ...cluster.concerns.map((concern) => [concern, h('b', null, 'Cluster')]),
    ...troubled.slice(0, GROUPS_LISTED).flatMap((group) => group.concerns.map((concern) => [concern, groupLink(group.name)])),
  ].sort(([a], [b]) => b.down - a.down);
  const more = troubled.length - GROUPS_LISTED;
  byId('problems-card').hidden = lines.length === 0;
  fill(byId('problems'),
    h('ul', { class: 'rows' }, lines.map(([concern, subject]) => {
      const line = concernLine(concern, subject);
      line.dataset.key = `${subject.textContent} ${concern.text}`;
      return line;
    })),
    more > 0 && button(`Show all ${number(troubled.length)} groups with problems`, showOnlyProblems));
}
