// The entry point. Renders every section of the page whenever the cluster state changes.

import { showBar } from './bar.js';
import { byId, render } from './dom.js';
import { showGroups } from './groups.js';
import { state, subscribe } from './live.js';
import { showLocks } from './locks.js';
import { showOverview } from './overview.js';
import { showPanel } from './panel.js';
import { showProblems } from './problems.js';
import { showTimeline } from './timeline.js';
import { SECOND } from './words.js';

const ANNOUNCE_INTERVAL_MILLIS = 5 * SECOND;
const ANNOUNCED_INCIDENTS = 3;

const announced = { summary: '', revision: null, at: -Infinity };

/** Announces a new health summary and new incidents to screen readers, at a limited rate. */
function announce() {
  if (performance.now() - announced.at < ANNOUNCE_INTERVAL_MILLIS) return;
  const { sentence } = state.health;
  const fresh = state.incidents.filter(({ planned, id }) => !planned && id > (announced.revision ?? Infinity));
  const messages = [
    sentence !== announced.summary && `${sentence}.`,
    ...fresh.slice(0, ANNOUNCED_INCIDENTS).map(({ group, causeText }) => `Incident of ${group}: ${causeText}.`),
    fresh.length > ANNOUNCED_INCIDENTS && `${fresh.length} incidents in all.`,
  ].filter(Boolean);
  const revision = Math.max(announced.revision ?? state.cluster.revision, ...fresh.map(({ id }) => id));
  Object.assign(announced, { summary: sentence, revision });
  if (messages.length > 0) {
    announced.at = performance.now();
    render(byId('spoken'), messages.join(' '));
  }
}

/** These sections follow in later frames. Everything that shows health is rendered at once, so that it never disagrees. */
const LATER_SECTIONS = [showTimeline, showLocks, announce];
const DATA_ELEMENT_IDS = ['overview', 'problems', 'lanes', 'incidents', 'cluster-row', 'groups', 'count', 'locks', 'spoken'];

let pending = [];

/** Renders one section per animation frame, to keep frames short. */
function showNext() {
  const section = pending.shift();
  if (pending.length > 0) requestAnimationFrame(showNext);
  if (state.cluster) section();
}

subscribe(() => {
  showBar();
  showPanel();
  byId('data').hidden = !state.cluster;
  byId('data').classList.toggle('old', state.connection !== 'live');
  if (state.cluster) [showOverview, showProblems, showGroups].forEach((section) => section());
  else DATA_ELEMENT_IDS.forEach((id) => render(byId(id)));
  if (pending.length === 0) requestAnimationFrame(showNext);
  pending = [...new Set([...pending, ...LATER_SECTIONS])];
});

addEventListener('keydown', (event) => {
  if (event.key === '/' && !event.target.closest('input, dialog')) {
    event.preventDefault();
    byId('search').focus();
  }
});
