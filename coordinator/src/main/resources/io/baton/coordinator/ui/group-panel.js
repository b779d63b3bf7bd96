// One group: its members, why each is active or not, what happened lately, and what an operator can do.

import { Refusal, read } from './api.js';
import { countdown } from './countdown.js';
import { button, h, pill, table } from './dom.js';
import { health } from './groups.js';
import { causeOf } from './lanes.js';
import { now, state } from './live.js';
import { askDrain, askSwitchover } from './orders.js';
import { concernLine } from './overview.js';
import { count, memberState, memberTone, moment, number, span, word } from './words.js';

const MEMBERS = 100;
const EVENTS = 12;

export function groupPanel(name) {
  return { title: () => name, live: true, load: (before) => load(name, before), draw: (loaded) => draw(name, loaded) };
}

const rowOf = (name) => state.groups.find((group) => group.name === name);

async function load(group, before) {
  const row = rowOf(group);
  // History is dear to read, and has little news while the group's row is the same.
  const same = before && before.row === row;
  const [{ members = [], next }, { rules = {} }, { events = [] }, { leases = [] }] = await Promise.all([
    read('ListMembers', { group, page: { limit: MEMBERS } }),
    same ? before : read('Explain', { group }).catch(noSuchSlot),
    same ? before : read('ListEvents', { group, newestFirst: true, limit: EVENTS }),
    row?.releasing > 0 ? read('ListLeases', { group }) : {},
  ]);
  return { row, members, next, rules, events, leases, knownAt: performance.now() };
}

function noSuchSlot(failure) {
  if (failure instanceof Refusal && failure.status === 404) return {};
  throw failure;
}

function draw(name, loaded) {
  const group = rowOf(name);
  if (!group) return null;
  const { mayOperate } = state.visitor;
  // Slots that are shared out move by a drain only.
  const movable = group.held > 0 && ['active-passive', 'n-active'].includes(group.mode);
  return [
    h('div', { class: 'summary' },
      health(group),
      h('span', { class: 'muted' }, `${group.mode} · TTL ${span(group.ttlMillis)} · ${number(group.held)} of ${count(group.wanted, 'slot')} held`),
      h('span', { class: 'gap' }),
      mayOperate && movable && button('Switch over…', () => askSwitchover(group, loaded.members), { class: 'primary' })),
    h('ul', { class: 'rows' }, group.concerns.map((concern) => concernLine(concern))),
    h('h3', null, 'Members'),
    loaded.members.length === 0
      ? h('p', { class: 'muted' }, 'None has joined.')
      : table('roster', ['Member', 'Role', 'Lease left', h('span', { class: 'unseen' }, 'Orders')],
        loaded.members.map((member) => memberRow(group, member, loaded))),
    loaded.next && h('p', { class: 'muted' }, `These are the first ${MEMBERS}. All: `, h('code', null, `baton members ${name}`)),
    !mayOperate && movable && h('p', { class: 'muted' }, 'You can only look here. To move it: ', h('code', null, `baton switchover ${name}`)),
    h('h3', null, 'Lately'),
    loaded.events.length === 0 && h('p', { class: 'muted' }, 'Nothing. Older events: ', h('code', null, `baton history ${name}`)),
    h('ul', { class: 'rows' }, loaded.events.map(eventLine)),
  ];
}

function standing(group, member) {
  if (member.presence === 'PRESENCE_GONE') return 'gone';
  if (member.stopping) return 'stopping';
  if (member.starting) return 'starting';
  if (member.role !== 'ROLE_ACTIVE') return member.drained ? 'drained' : word(member.readiness);
  const told = group.members.find((one) => one.id === member.id && one.slots > 0);
  return told?.state ?? 'active';
}

/** Describes a handover that waits for the member, and what happens at its deadline. */
function releaseNote(member, leases) {
  const release = leases.find((lease) => lease.member === member.id && lease.release && !lease.revokedAtRevision)?.release;
  if (!release) return '';
  const since = `finishing its work since ${moment(release.requestedAtMillis ?? 0, now())} (${word(release.cause)})`;
  if (release.remainingMillis === undefined) return since;
  const aborts = release.onDeadline === 'ON_DEMOTE_DEADLINE_ABORT' && release.cause !== 'CAUSE_HANDOVER_ABORTED';
  return `${since}; ${aborts ? 'aborted' : 'forced'} in ${span(Number(release.remainingMillis))}`;
}

function memberRow(group, member, { rules, leases, knownAt }) {
  const { id, site = {}, progress = {}, metadata = {} } = member;
  const role = standing(group, member);
  const holds = Boolean(member.role === 'ROLE_ACTIVE' || member.starting || member.stopping);
  const notes = [
    holds && (member.slotsHeld > 1 ? count(member.slotsHeld, 'slot') : `epoch ${member.epoch}`),
    releaseNote(member, leases),
    role === 'gone' && `${word(member.goneCause)}, ${moment(member.goneAtMillis ?? 0, now())}`,
    member.readinessDetail || (member.excludedBy && (rules[member.excludedBy] ?? member.excludedBy)),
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
    h('td', null, state.visitor.mayOperate && button(`${verb}…`, () => askDrain(group, member), { 'aria-label': `${verb} ${id}` })));
}

function eventLine(event) {
  return h('li', { 'data-key': event.revision },
    h('time', null, moment(event.atMillis, now())),
    h('span', { class: 'what' }, event.text, event.handover && [' ', h('a', { href: causeOf(event) }, 'Why?')]));
}
