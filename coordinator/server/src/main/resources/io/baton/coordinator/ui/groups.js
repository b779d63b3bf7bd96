// The table of groups. It renders one page at a time, so that thousands of groups cost no more than fifty.

import { countdown } from './countdown.js';
import { byId, h, pill, render } from './dom.js';
import { isProblem } from './health.js';
import { isCurrent, state } from './live.js';
import { LEVELS, duration, memberState, memberTone, number, plural } from './words.js';

const PAGE_SIZE = 50;
const NEW_ROWS_PER_FRAME = 10;

let first = 0;
let nextFrame = 0;

export const groupLink = (name) => h('a', { href: `#group=${name}` }, name);

export const healthPill = ({ level }) => pill(level, LEVELS[level]);

/** Returns the tone and the label of a member's state, which is only the last known one if the page is not current. */
export const shownState = (name) => (isCurrent() ? [memberTone(name), memberState(name)] : ['unknown', `unknown, was ${memberState(name)}`]);

/** Returns the search text in lower case. */
export const searchText = () => byId('search').value.trim().toLowerCase();

export function showGroups() {
  const text = searchText();
  const onlyProblems = byId('only-problems').checked;
  const found = state.groups.filter((group) => group.searchTerms.includes(text) && (!onlyProblems || isProblem(group.level) || group.level === 'unknown'));
  first = Math.max(0, Math.min(first, Math.floor((found.length - 1) / PAGE_SIZE) * PAGE_SIZE));
  const page = found.slice(first, first + PAGE_SIZE);
  render(byId('cluster-row'), clusterRow());
  showRows(page);
  render(byId('count'), caption(found.length, page.length), hiddenProblems(page));
  byId('pager').hidden = found.length <= PAGE_SIZE;
  byId('previous').ariaDisabled = first === 0;
  byId('next').ariaDisabled = first + PAGE_SIZE >= found.length;
}

/** Creates a few new rows per animation frame. Old rows, made invisible, stand in for the rest, so that the layout does not jump. */
function showRows(page) {
  cancelAnimationFrame(nextFrame);
  if (!state.cluster) return;
  const old = new Map([...byId('groups').children].map((element) => [element.dataset.key, element]));
  const deferred = new Set(page.filter((group) => !old.has(group.name)).slice(NEW_ROWS_PER_FRAME));
  page.forEach((group) => old.delete(group.name));
  const fillers = deferred.size > 0 ? [...old.values()].slice(-deferred.size) : [];
  fillers.forEach((element) => { element.className = 'filler'; });
  render(byId('groups'), page.map((group) => (deferred.has(group) ? fillers.shift() : row(group))));
  if (deferred.size > 0) nextFrame = requestAnimationFrame(() => showRows(page));
}

function caption(found, shown) {
  if (state.groups.length === 0) return ['No groups yet. Create one: ', h('code', null, 'baton group create NAME')];
  if (found === 0) return 'No matching groups.';
  return (shown < found ? `${number(first + 1)} to ${number(first + shown)} of ` : '') + plural(found, 'group');
}

/** Counts the groups with problems that the search or the pager leaves out, so that a green page is not mistaken for all. */
function hiddenProblems(page) {
  const count = (groups) => groups.reduce((sum, group) => sum + isProblem(group.level), 0);
  const hidden = count(state.groups) - count(page);
  return hidden > 0 && [' · ', h('b', null, `${plural(hidden, 'group')} with problems not shown`)];
}

/** Returns the row for the problems that belong to no group. No filter hides it. */
function clusterRow() {
  const { cluster, health } = state;
  return h('tr', null,
    h('td', null, healthPill({ level: health.clusterLevel })),
    h('th', { scope: 'row' }, h('b', null, 'Cluster')),
    h('td', { colspan: 3, class: 'muted' }, `${plural(cluster.coordinators.length, 'coordinator')}, on which every failover depends`));
}

function row(group) {
  return h('tr', { 'data-key': group.name },
    h('td', null, healthPill(group)),
    h('th', { scope: 'row' }, groupLink(group.name), h('small', null, `${group.mode} · TTL ${duration(group.ttlMillis)}`)),
    h('td', null, members(group)),
    h('td', { class: 'figure' }, `${isCurrent() ? number(group.held) : '?'} of ${number(group.wanted)}`),
    h('td', null,
      group.silentMillis < 0 && isCurrent()
        ? h('span', { class: 'muted' }, 'no lease')
        : countdown(group.ttlMillis, group.silentMillis, state.receivedAt)));
}

function members(group) {
  if (group.members.length === 0) return h('span', { class: 'muted' }, 'none');
  function item({ id, state: displayState, slots }) {
    const [tone, label] = shownState(displayState);
    return h('li', { class: tone }, h('b', null, id), ' ', h('span', null, label, slots > 1 && ` ×${number(slots)}`));
  }
  return h('ul', { class: 'members' },
    group.members.map(item),
    group.more > 0 && h('li', { class: 'plain' }, h('span', null, `${number(group.more)} more`)));
}

function goToRow(index) {
  first = index;
  showGroups();
}

function turnPage(direction) {
  goToRow(first + direction * PAGE_SIZE);
  byId('groups-title').closest('.card').scrollIntoView();
}

byId('search').oninput = () => goToRow(0);
byId('only-problems').onchange = () => goToRow(0);
byId('previous').onclick = () => turnPage(-1);
byId('next').onclick = () => turnPage(1);
