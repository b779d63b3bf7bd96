// The dialogs for switchover and drain. No change is sent before the operator has confirmed it.

import { call, read } from './api.js';
import { byId, h, render } from './dom.js';
import { state } from './live.js';
import { followDrain, followSwitchover, showOutcome } from './outcome.js';
import { enumLabel, number } from './words.js';

const dialog = byId('order');

const choice = (label, name, options) =>
  h('label', null, label, h('select', { name }, options.map(([value, text]) => h('option', { value }, text))));

export async function confirmSwitchover(group, members) {
  showOutcome('info', `Waiting for ${state.cluster.self}…`);
  const { leases = [], failure } = await read('ListLeases', { group: group.name }).catch((cause) => ({ failure: cause }));
  if (leases.length === 0) return showOutcome('warning', `Nothing was done: ${failure?.message ?? 'no member holds a lease'}`);
  showOutcome();
  const eligible = members.filter((member) => member.presence === 'PRESENCE_PRESENT' && !member.excludedBy && member.role !== 'ROLE_ACTIVE' && !member.starting && !member.stopping);
  const holder = leases.length === 1 ? leases[0].member : 'The holder';
  return openDialog({
    describe: () => [
      `Switch over ${group.name}?`,
      `${holder} will be asked to stop. Once it has finished its work, the new holder starts. In between, no member does ${leases.length === 1 ? 'the' : "that slot's"} work.`,
    ],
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
    accepted: (response) => followSwitchover(group.name, response),
  });
}

/** Returns the names under which a member can be drained, by scope. */
const namesOf = ({ id, site = {} }) => ({ member: id, host: site.host, zone: site.zone });

/** Returns the drains that apply to a member: its own, its host's and its zone's. */
export const drainsOf = (member) =>
  state.drains.filter(({ scope, group, name }) => namesOf(member)[scope] === name && (scope !== 'member' || group === member.group));

function staysDrained(member, drains) {
  const subjects = drains.map(({ scope, name }) => `${scope} ${name} is drained`);
  return `${member.id} stays drained, because ${subjects.join(' and ')}`;
}

export function confirmDrain(group, member) {
  const undrain = Boolean(member.drained);
  const verb = undrain ? 'Undrain' : 'Drain';
  const names = namesOf(member);
  const drains = drainsOf(member);
  const subject = (scope) => (scope === 'member' ? member.id : `${scope} ${names[scope]}`);
  const scopes = [
    ['member', `${member.id}, in ${group.name} only`],
    ['host', `all members on host ${names.host}, in all groups`],
    ['zone', `all members in zone ${names.zone}, in all groups`],
  ].filter(([scope]) => (scope === 'member' || !state.visitor.limited) && (undrain ? drains.some((drain) => drain.scope === scope) : names[scope]));
  if (scopes.length === 0) {
    return showOutcome('warning', drains.length > 0 ? `${staysDrained(member, drains)}. Your account is limited to groups, and cannot end that.` : `No drain of ${member.id} is known.`);
  }
  const target = (scope) => ({ [scope]: scope === 'member' ? { group: group.name, member: member.id } : names[scope] });
  return openDialog({
    describe({ scope }) {
      const who = scope === 'member' ? 'The member' : 'Each of its members';
      const effect = undrain
        ? 'can be assigned slots again, unless another drain applies to it'
        : 'hands over its slots as soon as other members can take them, and is assigned none until it is undrained';
      return [`${verb} ${subject(scope)}?`, `${who} ${effect}.`];
    },
    fields: choice('Scope', 'scope', scopes),
    verb,
    method: 'Drain',
    request: ({ scope }) => ({ undrain, ...target(scope) }),
    accepted({ revision }, { scope }) {
      if (!undrain) return followDrain(subject(scope), target(scope), revision);
      const others = drainsOf(member).filter((drain) => drain.scope !== scope);
      const ended = `The drain of ${subject(scope)} has ended`;
      return others.length > 0 ? showOutcome('warning', `${ended}, but ${staysDrained(member, others)}.`) : showOutcome('ok', `${ended}.`);
    },
  });
}

function failureText({ message, notExecuted }, inDoubt) {
  const retry = 'It is safe to confirm again: the request is never executed twice.';
  if (!notExecuted) return `No result: ${message}. The outcome is unknown. ${retry}`;
  return inDoubt ? `Rejected: ${message}. The outcome of the earlier attempt is still unknown. ${retry}` : `Rejected: ${message}`;
}

function openDialog(action) {
  const form = byId('order-form');
  const confirm = byId('order-confirm');
  // A request whose outcome is unknown keeps its id, so that a retry is never executed twice.
  const idsInDoubt = new Map();
  const choices = () => Object.fromEntries(new FormData(form));
  function showProgress(waiting, error) {
    confirm.ariaDisabled = waiting;
    render(byId('order-progress'), waiting && `Waiting for ${state.cluster.self}…`);
    render(byId('order-error'), error);
  }
  form.reset();
  render(byId('order-fields'));
  render(byId('order-fields'), action.fields);
  render(confirm, action.verb);
  showProgress(false);
  form.onchange = () => {
    const [title, effect] = action.describe(choices());
    render(byId('order-title'), title);
    render(byId('order-effect'), effect);
  };
  form.onchange();
  form.onsubmit = async function submit(event) {
    event.preventDefault();
    if (confirm.ariaDisabled === 'true') return;
    showProgress(true);
    const chosen = choices();
    const key = JSON.stringify(chosen);
    const id = idsInDoubt.get(key) ?? { client: crypto.randomUUID(), sequence: 1, baseRevision: state.cluster.revision };
    const actor = { name: 'status page', reason: byId('order-reason').value };
    const isStillOpen = () => dialog.open && form.onsubmit === submit;
    try {
      action.accepted(await call(action.method, { id, actor, ...action.request(chosen) }), chosen);
      if (isStillOpen()) dialog.close();
    } catch (failure) {
      if (!failure.notExecuted) idsInDoubt.set(key, id);
      const text = failureText(failure, idsInDoubt.has(key));
      if (isStillOpen()) showProgress(false, text);
      else showOutcome('warning', text);
    }
  };
  dialog.showModal();
}

byId('order-cancel').onclick = () => dialog.close();
