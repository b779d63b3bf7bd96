// Numbers, times and names as people read them. Times are UTC, as the command's are.

export const SECOND = 1000;
export const MINUTE = 60 * SECOND;
export const HOUR = 60 * MINUTE;
export const DAY = 24 * HOUR;

export const number = (value) => String(value).replace(/\B(?=(\d{3})+$)/g, ',');

export const count = (value, noun) => `${number(value)} ${noun}${value === 1 ? '' : 's'}`;

export function span(millis) {
  if (millis < SECOND) return `${Math.max(0, Math.round(millis))} ms`;
  if (millis < 100 * SECOND) return `${Number((millis / SECOND).toFixed(1))} s`;
  if (millis < 100 * MINUTE) return `${Math.round(millis / MINUTE)} min`;
  return millis < 2 * DAY ? `${Math.round(millis / HOUR)} h` : `${Math.round(millis / DAY)} days`;
}

/** "2026-11-21 08:06:57.980" */
export const instant = (millis) => new Date(Number(millis)).toISOString().replace('T', ' ').slice(0, -1);

/** To the second, and with the day only where that is not today. */
export function moment(millis, nowMillis) {
  const text = instant(millis).slice(0, 19);
  return text.slice(0, 10) === instant(nowMillis).slice(0, 10) ? text.slice(11) : text;
}

/** "CAUSE_SESSION_EXPIRED" is "session expired". */
export const word = (constant = '') => constant.replace(/^[A-Z]+_/, '').replaceAll('_', ' ').toLowerCase();

export const LEVELS = { down: 'Down', warning: 'Warning', ok: 'OK', deleting: 'Deleting', unknown: 'Unknown' };

const TONES = { active: 'ok', starting: 'info', stopping: 'info', unhealthy: 'warning', drained: 'warning', gone: 'down' };

/** How a member's state is shown. */
export const memberTone = (state) => TONES[state] ?? 'plain';

export const memberState = (state) => (state === 'ready' ? 'stand-by' : state);
