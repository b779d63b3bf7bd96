// The section of a group's panel that lists the copies of its replicated data, and what a failover to each would lose.

import { read } from './api.js';
import { h, pill, table } from './dom.js';
import { isCurrent } from './live.js';
import { enumLabel, number } from './words.js';

export const loadReplication = (name) => read('GetGroup', { name });

export function replicationSection({ group: { replication, leases = [], heldBack = [] } = {} }, members) {
  if (!replication) return [];
  const { mode, primary, offset = 0, replicas = [] } = replication;
  const context = { primary, members, holder: leases[0]?.member, unverified: heldBack.some(({ rule }) => rule === 'DATA_UNVERIFIED') };
  return [
    h('h3', null, 'Replication'),
    h('p', { class: 'muted' }, `${enumLabel(mode)} · ${primary ? `latest primary ${primary} at offset ${number(offset)}` : 'no primary yet'}`),
    replicas.length > 0 && table('replicas', ['Member', 'Data', 'Lag', 'A failover to it loses'], replicas.map((replica) => replicaRow(replica, context))),
  ];
}

function replicaRow(replica, context) {
  const { member, present, expired, lag, appliedLag = lag } = replica;
  const holds = member === context.holder;
  return h('tr', { 'data-key': member },
    h('th', { scope: 'row' }, h('b', null, member), !present && h('small', null, expired ? 'absent, expired' : 'absent')),
    h('td', null, !isCurrent() ? pill('unknown', 'unknown') : holds ? pill('ok', 'primary') : statePill(replica)),
    h('td', null, lag === undefined ? 'unknown' : number(lag), appliedLag !== lag && h('small', null, `applied: ${number(appliedLag)}`)),
    h('td', null, !holds && loss(replica, context)));
}

function statePill({ inSync, following, expired, replayProblem }) {
  if (replayProblem) return pill('warning', 'not applying');
  if (inSync) return pill('ok', 'in sync');
  if (expired) return pill('plain', 'expired');
  return following ? pill('plain', 'following') : pill('warning', 'not following');
}

/** Uses the same rules as "baton explain". */
function loss({ member, inSync, lag }, { primary, members, unverified }) {
  if (unverified) return 'an unknown amount: the records may be stale';
  if (inSync && members.find(({ id }) => id === member)?.excludedBy !== 'NOT_IN_SYNC') return 'no acknowledged write';
  if (!primary) return 'any data that only other members have';
  if (lag === undefined && member === primary) return 'possibly everything: its data was replaced or reloaded since it was the primary';
  if (lag === undefined) return `possibly everything: no known history in common with ${primary}`;
  if (Number(lag) > 0) return `its lag, and any writes since the last report of ${primary}`;
  return member === primary ? 'no reported write' : `any writes since the last report of ${primary}`;
}
