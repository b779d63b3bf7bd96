// The dialogs for switchover and drain. No change is sent before the operator has confirmed it.

import { ApiError, call, read } from './api.js';
import { byId, h, render } from './dom.js';
import { state } from './live.js';
import { enumLabel, number } from './words.js';

const dialog = byId('order');

const choice = (label, name, options) =>
  h('label', null, label, h('select', { name }, options.map(([value, text]) => h('option', { value }, text))));

export async function confirmSwitchover(group, members) {
  const { leases = [] } = await read('ListLeases', { group: group.name }).catch(() => ({}));
  if (leases.length === 0) return render(byId('outcome'), 'No current lease holder was found; nothing was done.');
  const eligible = members.filter((member) => member.presence === 'PRESENCE_PRESENT' && !member.excludedBy && member.role !== 'ROLE_ACTIVE' && !member.starting && !member.stopping);
  const holder = leases.length === 1 ? leases[0].member : 'The holder';
  return openDialog({
    title: `Switch over ${group.name}?`,
    effect: `${holder} will be asked to stop. Once it has finished its work, the new holder starts. In between, no member does ${leases.length === 1 ? 'the' : "that slot's"} work.`,
    fields: [
      leases.length > 1 && choice('Slot', 'lease', leases.map((lease, index) => [index, `${number(lease.slot ?? 0)}, held by ${lease.member}`])),
      choice('To', 'to', [['', 'the best candidate'], ...eligible.map(({ id, obstacle }) => [id, obstacle ? `${id} (${enumLabel(obstacle)})` : id])]),
    ],
    verb: 'Switch over',
    method: 'Switchover',
    request({ lease = 0, to }) {
      // "from" makes the request fail if another member has become active since the dialog opened.
      return { group: group.name, slot: leases[lease].slot, from: leases[lease].member, to };
    },
    outcome: ({ from, to }) => `Switchover requested: ${from} hands over to ${to ?? 'the best candidate'}.`,
  });
}

export function confirmDrain(group, member) {
  const undrain = Boolean(member.drained);
  const { host, zone } = member.site ?? {};
  const verb = undrain ? 'Undrain' : 'Drain';
  const scopes = [
    ['member', `${member.id}, in ${group.name} only`],
    host && ['host', `all members on host ${host}, in all groups`],
    zone && ['zone', `all members in zone ${zone}, in all groups`],
  ];
  if (undrain && state.cluster.drainedZones?.includes(zone)) scopes.reverse();
  else if (undrain && state.cluster.drainedHosts.includes(host)) scopes.unshift(...scopes.splice(1, 1));
  const targets = { member: { group: group.name, member: member.id }, host, zone };
  openDialog({
    title: `${verb} ${member.id}?`,
    effect: undrain
      ? 'The member can be assigned slots again.'
      : 'The member hands over its slots as soon as other members can take them, and is assigned none until it is undrained.',
    fields: choice('Scope', 'scope', scopes.filter(Boolean)),
    verb,
    method: 'Drain',
    request: ({ scope }) => ({ undrain, [scope]: targets[scope] }),
    outcome: (_, { scope }) => `${verb} requested for ${scope === 'member' ? member.id : `${scope} ${targets[scope]}`}.`,
  });
}

function openDialog(action) {
  const form = byId('order-form');
  const confirm = byId('order-confirm');
  // A request keeps its id until it gets a definite response, so that a retry is never executed twice.
  const ids = new Map();
  form.reset();
  render(byId('order-title'), action.title);
  render(byId('order-effect'), action.effect);
  render(byId('order-fields'));
  render(byId('order-fields'), action.fields);
  render(byId('order-error'));
  render(confirm, action.verb);
  confirm.ariaDisabled = false;
  form.onsubmit = async function submit(event) {
    event.preventDefault();
    if (confirm.ariaDisabled === 'true') return;
    confirm.ariaDisabled = true;
    const chosen = Object.fromEntries(new FormData(form));
    const key = JSON.stringify(chosen);
    if (!ids.has(key)) ids.set(key, { client: crypto.randomUUID(), sequence: 1, baseRevision: state.cluster.revision });
    const actor = { name: 'status page', reason: byId('order-reason').value };
    const isStillOpen = () => dialog.open && form.onsubmit === submit;
    try {
      const response = await call(action.method, { id: ids.get(key), actor, ...action.request(chosen) });
      render(byId('outcome'), action.outcome(response, chosen));
      if (isStillOpen()) dialog.close();
    } catch (failure) {
      const rejected = failure instanceof ApiError && failure.status < 500;
      if (rejected) ids.delete(key);
      const errorText = rejected ? failure.message : `The outcome is unknown (${failure.message}). It is safe to confirm again: the request is never executed twice.`;
      render(byId(isStillOpen() ? 'order-error' : 'outcome'), errorText);
      if (isStillOpen()) confirm.ariaDisabled = false;
    }
  };
  dialog.showModal();
}

byId('order-cancel').onclick = () => dialog.close();
