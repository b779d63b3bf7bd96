// Formats numbers, times and names for display. Times are in UTC, as in the CLI.

export const SECOND = 1000;
export const MINUTE = 60 * SECOND;
export const HOUR = 60 * MINUTE;
export const DAY = 24 * HOUR;

export const number = (value) => String(value).replace(/\B(?=(\d{3})+$)/g, ',');

export const plural = (value, noun) => `${number(value)} ${noun}${value === 1 ? '' : 's'}`;

export function duration(millis) {
  if (millis < SECOND) return `${Math.max(0, Math.round(millis))} ms`;
  if (millis < 100 * SECOND) return `${Number((millis / SECOND).toFixed(1))} s`;
  if (millis < 100 * MINUTE) return `${Math.round(millis / MINUTE)} min`;
  return millis < 2 * DAY ? `${Math.round(millis / HOUR)} h` : `${Math.round(millis / DAY)} days`;
}

/** Formats a time like "2026-11-21 08:06:57.980". */
export const timestamp = (millis) => new Date(Number(millis)).toISOString().replace('T', ' ').slice(0, -1);

/** Formats a time to the second. The date is included only if it is not today. */
export function shortTime(millis, nowMillis) {
  const text = timestamp(millis).slice(0, 19);
  return text.slice(0, 10) === timestamp(nowMillis).slice(0, 10) ? text.slice(11) : text;
}

/** Converts an enum constant to display text, such as "CAUSE_SESSION_EXPIRED" to "session expired". */
export const enumLabel = (constant = '') => constant.replace(/^[A-Z]+_/, '').replaceAll('_', ' ').toLowerCase();

/** Returns who made a request and why, such as "by ann: new disk", or false if no operator did. */
export const byWhom = ({ name, reason } = {}) => Boolean(name) && name !== 'system' && `by ${name}${reason ? `: ${reason}` : ''}`;

export const LEVELS = { down: 'Down', warning: 'Warning', note: 'Note', ok: 'OK', deleting: 'Deleting', unknown: 'Unknown' };

const TONES = { active: 'ok', starting: 'info', stopping: 'info', 'not working': 'down', unhealthy: 'warning', 'cannot start': 'warning', 'rollout failed': 'warning' };

/** Returns the CSS class that sets the colour for a member state. */
export const memberTone = (state) => TONES[state] ?? 'plain';

export const memberState = (state) => (state === 'ready' ? 'standby' : state);
