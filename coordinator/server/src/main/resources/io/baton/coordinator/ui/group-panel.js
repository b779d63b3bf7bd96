// The panel for one group: its members, why each is active or not, recent events, and operator actions.

import { ApiError, read } from './api.js';
import { countdown } from './countdown.js';
import { button, h, pill, table } from './dom.js';
import { healthPill } from './groups.js';
import { loadProblemJobs, problemJobsSection } from './jobs.js';
import { handoverUrl } from './lanes.js';
import { now, state } from './live.js';
import { confirmDrain, confirmSwitchover } from './orders.js';
import { problemLine } from './problems.js';
import { loadReplication, replicationSection } from './replication.js';
import { duration, enumLabel, memberState, memberTone, number, plural, shortTime } from './words.js';

const MAX_MEMBERS = 100;
const MAX_EVENTS = 12;

export function groupPanel(name) {
  return { title: () => name, live: true, load: (previous) => load(name, previous), draw: (loaded) => draw(name, loaded) };
}

const rowOf = (name) => state.groups.find((group) => group.name === name);

async function load(group, previous) {
  const row = rowOf(group);
  // The history is expensive to read, and rarely changes while the group's row stays the same.
  const unchanged = previous && previous.row === row;
  const [{ members = [], next }, { rules = {} }, { events = [] }, { leases = [] }, jobs, replication] = await Promise.all([
    read('ListMembers', { group, page: { limit: MAX_MEMBERS } }),
    unchanged ? previous : read('Explain', { group }).catch(ignoreNotFound),
    unchanged ? previous : read('ListEvents', { group, newestFirst: true, limit: MAX_EVENTS }),
    row?.releasing > 0 ? read('ListLeases', { group }) : {},
    row?.problemJobs > 0 ? loadProblemJobs(group) : {},
    row?.replicated ? loadReplication(group) : {},
  ]);
  return { row, members, next, rules, events, leases, jobs, replication, knownAt: performance.now() };
}

function ignoreNotFound(failure) {
  if (failure instanceof ApiError && failure.status === 404) return {};
  throw failure;
}

function draw(name, loaded) {
  const group = rowOf(name);
  if (!group) return null;
  const { mayOperate } = state.visitor;
  // In the other modes, slots are distributed over the members and can be moved only by a drain.
  const movable = group.held > 0 && ['active-passive', 'n-active'].includes(group.mode);
  return [
    h('div', { class: 'summary' },
      healthPill(group),
      h('span', { class: 'muted' }, `${group.mode} · TTL ${duration(group.ttlMillis)} · ${number(group.held)} of ${plural(group.wanted, 'slot')} held`),
      h('span', { class: 'gap' }),
      mayOperate && movable && button('Switch over…', () => confirmSwitchover(group, loaded.members), { class: 'primary' })),
    h('ul', { class: 'rows' }, group.problems.map((problem) => problemLine(problem))),
    ...vacanciesSection(group.vacancies),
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
    loaded.events.length === 0 && h('p', { class: 'muted' }, 'No recent events. For older events: ', h('code', null, `baton history ${name}`)),
    h('ul', { class: 'rows' }, loaded.events.map(eventLine)),
  ];
}

function vacanciesSection(vacancies) {
  if (vacancies.length === 0) return [];
  const line = ({ from, slots, cause, detail, atMillis }) =>
    h('li', null,
      h('time', null, shortTime(atMillis, now())),
      h('div', { class: 'what' }, h('b', null, from), ` lost ${slots > 1 ? plural(slots, 'slot') : 'its lease'}: ${cause}`, detail && h('pre', null, detail)));
  return [h('h3', null, 'Without a successor'), h('ul', { class: 'rows' }, vacancies.map(line))];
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
    h('td', null, pill(memberTone(role), memberState(role)), notes.filter(Boolean).map((note) => h('small', null, note))),
    h('td', null, holds && countdown(group.ttlMillis, Number(member.renewedMillisAgo ?? 0), knownAt)),
    h('td', null, state.visitor.mayOperate && button(`${verb}…`, () => confirmDrain(group, member), { 'aria-label': `${verb} ${id}` })));
}

function eventLine(event) {
  return h('li', { 'data-key': event.revision },
    h('time', null, shortTime(event.atMillis, now())),
    h('span', { class: 'what' }, event.text, event.handover && [' ', h('a', { href: handoverUrl(event) }, 'Why?')]));
}
