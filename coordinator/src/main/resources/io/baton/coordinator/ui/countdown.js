// What is left of a lease: its TTL, less the time since the coordinator saw it renewed.

import { h } from './dom.js';
import { isCurrent } from './live.js';
import { SECOND, span } from './words.js';

/** Beyond that the lease has most likely been renewed, and only the news of it is late. */
const LONGEST_GUESS_MILLIS = SECOND;

const calm = matchMedia('(prefers-reduced-motion: reduce)');

/** knownAt: when that silence was told, by performance.now(). */
export function countdown(ttlMillis, silentMillis, knownAt) {
  if (!isCurrent()) return h('span', { class: 'muted' }, 'not known');
  const left = Math.max(0, ttlMillis - silentMillis);
  const tone = left > ttlMillis / 2 ? 'ok' : left > ttlMillis / 4 ? 'warning' : 'down';
  const element = h('div',
    { class: `lease ${tone}`, role: 'timer', 'data-ttl': ttlMillis, 'data-left': left, 'data-known': knownAt },
    h('i'),
    h('span', { class: 'figure' }, ' '));
  paint(element);
  return element;
}

function paint(element) {
  const { ttl, left, known } = element.dataset;
  const passed = calm.matches ? 0 : Math.min(LONGEST_GUESS_MILLIS, performance.now() - known);
  const millis = Math.max(0, left - passed);
  element.firstChild.style.backgroundSize = `${Math.round((100 * millis) / ttl)}%`;
  element.lastChild.firstChild.data = millis < 100 * SECOND ? `${(millis / SECOND).toFixed(1)} s` : span(millis);
}

setInterval(() => document.hidden || document.querySelectorAll('.lease').forEach(paint), 200);
