// Switchover and drain. Nothing is sent before the operator has confirmed it.

import { Refusal, call, read } from './api.js';
import { byId, fill, h } from './dom.js';
import { state } from './live.js';
import { number } from './words.js';

const dialog = byId('order');

const choice = (label, name, options) =>
  h('label', null, label, h('select', { name }, options.map(([value, text]) => h('option', { value }, text))));

export async function askSwitchover(group, members) {
  const { leases = [] } = await read('ListLeases', { group: group.name }).catch(() => ({}));
  if (leases.length === 0) return fill(byId('outcome'), 'No holder is known now; nothing was done.');
  const fit = members.filter((member) => member.presence === 'PRESENCE_PRESENT' && !member.excludedBy && member.role !== 'ROLE_ACTIVE' && !member.starting && !member.stopping);
  const who = leases.length === 1 ? leases[0].member : 'The holder';
  return ask({
    title: `Switch over ${group.name}?`,
    effect: `${who} is told to stop. Once it has finished its work, the next one starts. In between nobody does ${leases.length === 1 ? 'the' : "that slot's"} work.`,
    fields: [
      leases.length > 1 && choice('Slot', 'lease', leases.map((lease, index) => [index, `${number(lease.slot ?? 0)}, held by ${lease.member}`])),
      choice('To', 'to', [['', 'the best candidate'], ...fit.map(({ id }) => [id, id])]),
    ],
    verb: 'Switch over',
    method: 'Switchover',
    request({ lease = 0, to }) {
      // With "from" it is refused if another has become active since the question was put.
      return { group: group.name, slot: leases[lease].slot, from: leases[lease].member, to };
    },
    outcome: ({ from, to }) => `Ordered: ${from} hands over to ${to ?? 'the best candidate'}.`,
  });
}

export function askDrain(group, member) {
  const undrain = Boolean(member.drained);
  const host = member.site?.host;
  const verb = undrain ? 'Undrain' : 'Drain';
  const scopes = [['member', `${member.id}, in ${group.name} only`], host && ['host', `all members on host ${host}, in all groups`]];
  if (undrain && state.cluster.drainedHosts.includes(host)) scopes.reverse();
  ask({
    title: `${verb} ${member.id}?`,
    effect: undrain
      ? 'It may be given slots again.'
      : 'It hands its slots over as soon as others can take them, and gets none until it is undrained.',
    fields: choice('Whom', 'scope', scopes.filter(Boolean)),
    verb,
    method: 'Drain',
    request: ({ scope }) => ({ undrain, ...(scope === 'host' ? { host } : { member: { group: group.name, member: member.id } }) }),
    outcome: (_, { scope }) => `Ordered: ${verb.toLowerCase()} ${scope === 'host' ? `host ${host}` : member.id}.`,
  });
}

function ask(order) {
  const form = byId('order-form');
  const confirm = byId('order-confirm');
  // The same order keeps its id until it is answered, so that a second try never runs twice.
  const ids = new Map();
  form.reset();
  fill(byId('order-title'), order.title);
  fill(byId('order-effect'), order.effect);
  fill(byId('order-fields'));
  fill(byId('order-fields'), order.fields);
  fill(byId('order-error'));
  fill(confirm, order.verb);
  confirm.ariaDisabled = false;
  form.onsubmit = async function submit(event) {
    event.preventDefault();
    if (confirm.ariaDisabled === 'true') return;
    confirm.ariaDisabled = true;
    const chosen = Object.fromEntries(new FormData(form));
    const key = JSON.stringify(chosen);
    if (!ids.has(key)) ids.set(key, { client: crypto.randomUUID(), sequence: 1, baseRevision: state.cluster.revision });
    const actor = { name: 'status page', reason: byId('order-reason').value };
    const isAsked = () => dialog.open && form.onsubmit === submit;
    try {
      const answer = await call(order.method, { id: ids.get(key), actor, ...order.request(chosen) });
      fill(byId('outcome'), order.outcome(answer, chosen));
      if (isAsked()) dialog.close();
    } catch (failure) {
      const refused = failure instanceof Refusal && failure.status < 500;
      if (refused) ids.delete(key);
      const why = refused ? failure.message : `No sure answer (${failure.message}). Confirming again is safe: it is never done twice.`;
      fill(byId(isAsked() ? 'order-error' : 'outcome'), why);
      if (isAsked()) confirm.ariaDisabled = false;
    }
  };
  dialog.showModal();
}

byId('order-cancel').onclick = () => dialog.close();
