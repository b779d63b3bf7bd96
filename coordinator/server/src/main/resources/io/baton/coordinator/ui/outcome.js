// The banner in the panel, which follows an operator's request until the coordinators report its outcome.

import { call } from './api.js';
import { byId, render } from './dom.js';
import { SECOND, enumLabel, plural } from './words.js';

/** Counts the banner's changes, so that a request is no longer followed once something else is shown. */
let version = 0;

/** Shows a text in the banner, or clears the banner. */
export function showOutcome(tone = 'info', text) {
  byId('outcome').className = `outcome ${tone}`;
  render(byId('outcome'), text);
  return ++version;
}

/** Polls while the result, [tone, text], has the tone "info". */
async function follow(requested, poll) {
  let shown = showOutcome('info', requested);
  for (let done = false; !done; await new Promise((resume) => setTimeout(resume, SECOND))) {
    if (shown !== version) return;
    const [tone, text] = await poll().catch((failure) => ['info', `${requested} Its outcome is not known yet: ${failure.message}`]);
    if (shown !== version) return;
    shown = showOutcome(tone, text);
    done = tone !== 'info';
  }
}

const PHASES = {
  MOVE_PHASE_WAITING: ({ from }) => `${from} keeps working until another member can take over`,
  MOVE_PHASE_RELEASING: ({ from }) => `${from} is finishing its work`,
  MOVE_PHASE_STOP_OVERDUE: ({ from }) => `${from} has not stopped in time, so no successor can start`,
  MOVE_PHASE_REVOKED: ({ from }) => `${from} is stopping`,
  MOVE_PHASE_VACANT: () => 'no member has the role',
  MOVE_PHASE_STARTING: ({ to }) => `${to} is starting`,
  MOVE_PHASE_CONFIRMING: ({ to }) => `${to} has started, but is not known to work yet`,
};

const progress = (move) => PHASES[move.phase]?.(move) ?? 'the move is in progress';

function failure({ outcome, from, lastEvent }) {
  const why = outcome === 'MOVE_OUTCOME_RETURNED' ? `${from} has the role again` : `its outcome is "${enumLabel(outcome).replace(/^outcome /, '')}"`;
  return `had no effect: ${why}. ${lastEvent?.text ?? ''}`;
}

export function followSwitchover(group, { revision: id, from, to }) {
  const requested = `Switchover requested: ${from} hands over to ${to ?? 'the best candidate'}.`;
  follow(requested, async () => {
    const { move } = await call('GetMove', { group, id });
    if (!move) return ['warning', `${requested} The history no longer has its outcome.`];
    if (!move.outcome) return ['info', `${requested} Now ${progress(move)}.`];
    if (!['MOVE_OUTCOME_SUCCEEDED', 'MOVE_OUTCOME_FORCED'].includes(move.outcome)) return ['warning', `The switchover ${failure(move)}`];
    const done = `Switchover complete: ${from} has handed over${move.to ? ` to ${move.to}` : ''}`;
    if (move.forcedStop) return ['warning', `${done}, but its stop was forced: ${move.forcedStop}`];
    return to && move.to !== to ? ['warning', `${done}, not to ${to}.`] : ['ok', `${done}.`];
  });
}

export function followDrain(subject, drain, revision) {
  const requested = `Drain requested for ${subject}.`;
  let fromRevision = revision;
  follow(requested, async () => {
    const { remaining = [], nextRevision } = await call('GetDrain', { drain, fromRevision });
    fromRevision = nextRevision;
    if (remaining.length === 0) return ['ok', `Drain complete: ${subject} holds no slot.`];
    const pending = remaining.find((move) => !move.outcome);
    const more = remaining.length > 1 ? ` ${plural(remaining.length, 'move')} are not complete.` : '';
    if (pending) return ['info', `${requested} In ${pending.group}, ${progress(pending)}.${more}`];
    return ['warning', `The drain of ${subject} has given up. The move in ${remaining[0].group} ${failure(remaining[0])}${more}`];
  });
}
