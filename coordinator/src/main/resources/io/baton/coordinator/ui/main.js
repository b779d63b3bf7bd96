// Puts the page together: whenever the cluster has news, each part shows them.

import { showBar } from './bar.js';
import { byId, fill } from './dom.js';
import { showGroups } from './groups.js';
import { follow, state } from './live.js';
import { showOverview, verdict } from './overview.js';
import { showPanel } from './panel.js';
import { showTimeline } from './timeline.js';
import { SECOND } from './words.js';

const QUIET_MILLIS = 5 * SECOND;

const spoken = { verdict: '', revision: null, at: -Infinity };

/** Tells a screen reader of a new verdict and the newest failover, but not without a pause. */
function speak() {
  if (performance.now() - spoken.at < QUIET_MILLIS) return;
  const [, , sentence] = verdict();
  const failover = state.handovers.find((one) => one.failover && one.revision > (spoken.revision ?? Infinity));
  const news = [
    sentence !== spoken.verdict && `${sentence}.`,
    failover && `${failover.group} failed over from ${failover.from} to ${failover.to}: ${failover.cause}.`,
  ].filter(Boolean);
  Object.assign(spoken, { verdict: sentence, revision: failover?.revision ?? spoken.revision ?? state.cluster.revision });
  if (news.length > 0) {
    spoken.at = performance.now();
    fill(byId('spoken'), news.join(' '));
  }
}

const PARTS = [showOverview, showTimeline, showGroups, speak];
const FILLED = ['overview', 'problems', 'lanes', 'handovers', 'groups', 'count', 'spoken'];

let waiting = [];

/** One part a frame, so that no frame is long. */
function showNext() {
  const part = waiting.shift();
  if (waiting.length > 0) requestAnimationFrame(showNext);
  if (state.cluster) part();
}

follow(() => {
  showBar();
  showPanel();
  byId('data').hidden = !state.cluster;
  byId('data').classList.toggle('old', state.link !== 'live');
  if (!state.cluster) FILLED.forEach((id) => fill(byId(id)));
  if (waiting.length === 0) requestAnimationFrame(showNext);
  waiting = [...new Set([...waiting, ...PARTS])];
});

addEventListener('keydown', (event) => {
  if (event.key === '/' && !event.target.closest('input, dialog')) {
    event.preventDefault();
    byId('search').focus();
  }
});
