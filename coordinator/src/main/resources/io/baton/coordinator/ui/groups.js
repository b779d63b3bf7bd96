// The table of groups. It holds one page of them, so that thousands cost no more than fifty.

import { countdown } from './countdown.js';
import { byId, fill, h, pill } from './dom.js';
import { state } from './live.js';
import { LEVELS, count, memberState, memberTone, number, span } from './words.js';

const PAGE = 50;
const NEW_ROWS_A_FRAME = 10;

let first = 0;
let nextFrame = 0;

export const groupLink = (name) => h('a', { href: `#group=${name}` }, name);

export function health(group) {
  const level = state.cluster.leader ? group.level : 'unknown';
  return pill(level, LEVELS[level]);
}

/** What is searched for, in lower case. */
export const sought = () => byId('search').value.trim().toLowerCase();

export function showGroups() {
  const text = sought();
  const onlyProblems = byId('only-problems').checked;
  const found = state.groups.filter((group) => group.words.includes(text) && (!onlyProblems || group.concerns.length > 0));
  first = Math.max(0, Math.min(first, Math.floor((found.length - 1) / PAGE) * PAGE));
  const page = found.slice(first, first + PAGE);
  showRows(page);
  fill(byId('count'), caption(found.length, page.length));
  byId('pager').hidden = found.length <= PAGE;
  byId('previous').ariaDisabled = first === 0;
  byId('next').ariaDisabled = first + PAGE >= found.length;
}

/** Makes a few new rows a frame. Meanwhile old ones fill the place of the others, so that nothing jumps. */
function showRows(page) {
  cancelAnimationFrame(nextFrame);
  if (!state.cluster) return;
  const old = new Map([...byId('groups').children].map((one) => [one.dataset.key, one]));
  const putOff = new Set(page.filter((group) => !old.has(group.name)).slice(NEW_ROWS_A_FRAME));
  page.forEach((group) => old.delete(group.name));
  const fillers = [...old.values()].slice(-putOff.size);
  fill(byId('groups'), page.map((group) => (putOff.has(group) ? fillers.shift() : row(group))));
  if (putOff.size > 0) nextFrame = requestAnimationFrame(() => showRows(page));
}

function caption(found, shown) {
  if (state.groups.length === 0) return ['No group yet. Make one: ', h('code', null, 'baton group create NAME')];
  if (found === 0) return 'No group fits.';
  return (shown < found ? `${number(first + 1)} to ${number(first + shown)} of ` : '') + count(found, 'group');
}

function row(group) {
  return h('tr', { 'data-key': group.name },
    h('td', null, health(group)),
    h('th', { scope: 'row' }, groupLink(group.name), h('small', null, `${group.mode} · TTL ${span(group.ttlMillis)}`)),
    h('td', null, members(group)),
    h('td', { class: 'figure' }, `${number(group.held)} of ${number(group.wanted)}`),
    h('td', null,
      group.silentMillis < 0
        ? h('span', { class: 'muted' }, 'no lease')
        : countdown(group.ttlMillis, group.silentMillis, state.receivedAt)));
}

function members(group) {
  if (group.members.length === 0) return h('span', { class: 'muted' }, 'none');
  const one = ({ id, state: standing, slots }) =>
    h('li', { class: memberTone(standing) },
      h('b', null, id), ' ',
      h('span', null, memberState(standing), slots > 1 && ` ×${number(slots)}`));
  return h('ul', { class: 'members' },
    group.members.map(one),
    group.more > 0 && h('li', { class: 'plain' }, h('span', null, `${number(group.more)} more`)));
}

function turnTo(index) {
  first = index;
  showGroups();
}

export function showOnlyProblems() {
  byId('search').value = '';
  byId('only-problems').checked = true;
  turnTo(0);
  byId('only-problems').focus();
}

byId('search').oninput = () => turnTo(0);
byId('only-problems').onchange = () => turnTo(0);
byId('previous').onclick = () => turnTo(first - PAGE);
byId('next').onclick = () => turnTo(first + PAGE);
