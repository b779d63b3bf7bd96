// The panel for one group: its members, why each is active or not, recent incidents and events, and operator actions.

import { ignoreNotFound, read } from './api.js';
import { countdown } from './countdown.js';
import { button, h, pill, table } from './dom.js';
import { healthPill, shownState } from './groups.js';
import { NOT_RECORDED, incidentLine, loadIncidents } from './incidents.js';
import { loadProblemJobs, problemJobsSection } from './jobs.js';
import { groupNamed, isCurrent, now, state } from './live.js';
import { confirmDrain, confirmSwitchover, drainsOf } from './orders.js';
import { problemLine } from './problems.js';
import { loadReplication, replicationSection } from './replication.js';
import { SECOND, byWhom, duration, enumLabel, number, plural, shortTime } from './words.js';

const MAX_MEMBERS = 100;
const MAX_INCIDENTS = 5;
const MAX_EVENTS = 12;
const EVENTS_MAX_AGE_MILLIS = 5 * SECOND;

export function groupPanel(name) {
  return { title: () => name, load: (previous) => load(name, previous), draw: (loaded) => draw(name, loaded) };
}

async function load(group, previous) {
  const row = groupNamed(group);
  if (!row) return {};
  // The history is expensive to read, and rarely changes while the group's row stays the same.
  const unchanged = previous?.row === row && performance.now() - previous.history.readAt < EVENTS_MAX_AGE_MILLIS;
  const [{ members = [], next }, { rules = {} }, history, recent, { leases = [] }, jobs, replication] = await Promise.all([
    read('ListMembers', { group, page: { limit: MAX_MEMBERS } }),
    unchanged ? previous : read('Explain', { group }).catch(ignoreNotFound),
    unchanged ? previous.history : loadEvents(group, previous?.history),
    loadIncidents(group, { limit: MAX_INCIDENTS }),
    row.releasing > 0 ? read('ListLeases', { group }) : {},
    row.problemJobs > 0 ? loadProblemJobs(group) : {},
    row.replicated ? loadReplication(group) : {},
  ]);
  return { row, members, next, rules, history, recent, leases, jobs, replication, knownAt: performance.now() };
}

/** Reads the latest events, back to those that are known. A page may be empty, because it scans all groups' events. */
async function loadEvents(group, known = { events: [], revision: 0 }) {
  const found = [];
  let revision, fromRevision;
  do {
    const page = await read('ListEvents', { group, fromRevision, newestFirst: true, limit: MAX_EVENTS });
    found.push(...(page.events ?? []).filter((event) => Number(event.revision) > known.revision));
    revision ??= Number(page.revision);
    fromRevision = Number(page.nextRevision ?? 0);
  } while (found.length < MAX_EVENTS && fromRevision > known.revision);
  return { events: [...found, ...known.events].slice(0, MAX_EVENTS), revision, readAt: performance.now() };
}

function draw(name, loaded) {
  const group = groupNamed(name);
  if (!group) return h('p', null, `There is no group ${name} that you can see.`);
  if (!loaded.row) return h('p', { class: 'muted' }, 'Loading…');
  const { mayOperate } = state.visitor;
  // In the other modes, slots are distributed over the members and can be moved only by a drain.
  const movable = group.held > 0 && ['active-passive', 'n-active'].includes(group.mode);
  return [
    h('div', { class: 'summary' },
      healthPill(group),
      h('span', { class: 'muted' }, `${group.mode} · TTL ${duration(group.ttlMillis)} · ${isCurrent() ? number(group.held) : '?'} of ${plural(group.wanted, 'slot')} held`),
      h('span', { class: 'gap' }),
      mayOperate && movable && button('Switch over…', () => confirmSwitchover(group, loaded.members), { class: 'primary' })),
    h('ul', { class: 'rows' }, group.problems.map((problem) => problemLine(problem))),
    ...incidentsSection(loaded.recent),
    ...problemJobsSection(loaded.jobs),
    h('h3', null, 'Members'),
    loaded.members.length === 0
      ? h('p', { class: 'muted' }, 'No member has joined.')
      : table('roster', ['Member', 'Role', 'Lease left', h('span', { class: 'unseen' }, 'Actions')],
        loaded.members.map((member) => memberRow(group, member, loaded))),
    loaded.next && h('p', { class: 'muted' }, `Showing the first ${MAX_MEMBERS} members. To list all: `, h('code', null, `baton members ${name}`)),
    !mayOperate && movable && h('p', { class: 'muted' }, 'You have read-only access. To switch over: ', h('code', null, `baton switchover ${name}`)),
    ...replicationSection(loaded.replication, loaded.members),
    h('h3', null, 'Recent events'),
    loaded.history.events.length === 0 && h('p', { class: 'muted' }, 'The history has no events of this group.'),
    h('ul', { class: 'rows' }, loaded.history.events.map(eventLine)),
  ];
}

function incidentsSection({ incidents, omitted, recorded }) {
  const note = recorded ? incidents.length === 0 && 'No incident is recorded.' : NOT_RECORDED;
  return [
    h('h3', null, 'Latest incidents'),
    h('ul', { class: 'rows', 'data-key': 'incidents' }, incidents.map(incidentLine)),
    (note || omitted > 0) && h('p', { class: 'muted' }, note || `${plural(omitted, 'older incident')} not shown.`),
  ];
}

function displayState(group, member) {
  if (member.presence === 'PRESENCE_GONE') return 'gone';
  if (member.stopping) return 'stopping';
  if (member.starting) return 'starting';
  if (member.role !== 'ROLE_ACTIVE') return member.drained ? 'drained' : enumLabel((member.readiness === 'READINESS_READY' && member.obstacle) || member.readiness);
  const streamed = group.members.find((listed) => listed.id === member.id && listed.slots > 0);
  return streamed?.state ?? 'active';
}

/** Describes a handover that waits for the member, and what happens at its deadline. */
function releaseNote(member, leases) {
  const release = leases.find((lease) => lease.member === member.id && lease.release && !lease.revokedAtRevision)?.release;
  if (!release) return '';
  const since = `finishing its work since ${shortTime(release.requestedAtMillis ?? 0, now())} (${enumLabel(release.cause)})`;
  if (release.remainingMillis === undefined) return since;
  const aborts = release.onDeadline === 'ON_DEMOTE_DEADLINE_ABORT' && release.cause !== 'CAUSE_HANDOVER_ABORTED';
  return `${since}; ${aborts ? 'aborted' : 'forced'} in ${duration(Number(release.remainingMillis))}`;
}

/** Returns everything that is known against the member, without repetitions. */
function evidence({ obstacleDetail, readinessDetail, conditions = [] }) {
  const texts = [obstacleDetail, readinessDetail, ...conditions.map(({ text }) => text)].filter(Boolean);
  return texts.filter((text, index) => !texts.slice(0, index).some((shown) => shown.includes(text)));
}

function memberRow(group, member, { rules, leases, knownAt }) {
  const { id, site = {}, progress = {}, metadata = {} } = member;
  const role = displayState(group, member);
  const holds = Boolean(member.role === 'ROLE_ACTIVE' || member.starting || member.stopping);
  const notes = [
    holds && (member.slotsHeld > 1 ? plural(member.slotsHeld, 'slot') : `epoch ${member.epoch}`),
    releaseNote(member, leases),
    role === 'gone' && `${enumLabel(member.goneCause)}, ${shortTime(member.goneAtMillis ?? 0, now())}`,
    ...drainsOf(member).map(({ scope, name, actor }) => `${scope === 'member' ? '' : `${scope} ${name} `}drained ${byWhom(actor) || ''}`),
    ...evidence(member),
    !member.readinessDetail && member.excludedBy && (rules[member.excludedBy] ?? member.excludedBy),
    holds && member.failures > 0 && `recent failures: ${member.failures}`,
    progress.position && `position ${number(progress.position)}`,
    progress.resyncPermille !== undefined && `${progress.resyncPermille / 10} % caught up`,
  ];
  const verb = member.drained ? 'Undrain' : 'Drain';
  return h('tr', { 'data-key': id },
    h('th', { scope: 'row' },
      h('b', null, id),
      h('small', null, [member.address, site.host, site.zone].filter(Boolean).join(' · ')),
      Object.entries(metadata).map(([key, value]) => h('small', null, `${key}: ${value}`))),
    h('td', null, pill(...shownState(role)), notes.filter(Boolean).map((note) => h('small', null, note))),
    h('td', null, holds && countdown(group.ttlMillis, Number(member.renewedMillisAgo ?? 0), knownAt)),
    h('td', null, state.visitor.mayOperate && button(`${verb}…`, () => confirmDrain(group, member), { 'aria-label': `${verb} ${id}` })));
}

function eventLine(event) {
  return h('li', { 'data-key': event.revision },
    h('time', null, shortTime(event.atMillis, now())),
    h('span', { class: 'what' },
      event.text,
      event.handover && [' ', h('a', { href: `#group=${event.group}&handover=${event.revision}` }, 'Why?')],
      byWhom(event.actor) && h('small', null, byWhom(event.actor))));
}
