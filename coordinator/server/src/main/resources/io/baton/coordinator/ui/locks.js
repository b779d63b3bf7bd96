// The table of locks. The coordinator sends a bounded selection, with the contended locks first.

import { button, byId, h, render, table } from './dom.js';
import { groupLink, searchText } from './groups.js';
import { isCurrent, now, state } from './live.js';
import { duration, number, plural, shortTime } from './words.js';

const LISTED = 10;
const PHASES = { RESTING: 'minimum hold time', REVOKED: 'released by an operator', ORPHANED: 'silent, may still be working' };

let listed = LISTED;

const matches = ({ group, name, holders, waiters }, text) =>
  [group, name, ...holders.map((holder) => holder.member), ...waiters].join(' ').toLowerCase().includes(text);

export function showLocks() {
  const text = searchText();
  const found = state.locks.listed.filter((lock) => matches(lock, text));
  const showMore = () => {
    listed += 4 * LISTED;
    showLocks();
  };
  render(byId('locks'),
    found.length > 0 && table('locks', ['Lock', 'Held by', 'Since', 'Waiting'], found.slice(0, listed).map(row)),
    h('div', { class: 'foot' },
      h('span', null, caption(found.length)),
      found.length > listed && button(`Show more (${number(found.length - listed)})`, showMore)));
}

function caption(found) {
  const { listed: sent, count, complete } = state.locks;
  if (count === 0) return 'No lock is in use.';
  const matching = found < sent.length ? `${number(found)} matching, of ` : '';
  if (complete && count === sent.length) return matching + plural(count, 'lock');
  return [`${matching}${number(sent.length)} of ${complete ? '' : 'at least '}${plural(count, 'lock')}. To list all: `, h('code', null, 'baton locks')];
}

function chips(items, count) {
  if (count === 0) return h('span', { class: 'muted' }, 'nobody');
  return h('ul', { class: 'members' }, items, count > items.length && h('li', { class: 'plain' }, h('span', null, `${number(count - items.length)} more`)));
}

function row({ group, name, holders, holderCount, waiters, waiterCount, sinceMillis }) {
  const holder = ({ member, phase }) =>
    h('li', { class: phase === 'HELD' && isCurrent() ? 'ok' : 'plain' }, member && h('b', null, member), PHASES[phase] && [' ', h('span', null, PHASES[phase])]);
  return h('tr', { 'data-key': `${group}/${name}` },
    h('th', { scope: 'row' }, h('b', null, name), h('small', null, groupLink(group))),
    h('td', null, chips(holders.map(holder), holderCount)),
    h('td', null, sinceMillis > 0 && [h('time', null, shortTime(sinceMillis, now())), h('small', null, `for ${duration(now() - sinceMillis)}`)]),
    h('td', null, chips(waiters.map((member) => h('li', { class: 'plain' }, h('b', null, member))), waiterCount)));
}

byId('search').addEventListener('input', showLocks);
