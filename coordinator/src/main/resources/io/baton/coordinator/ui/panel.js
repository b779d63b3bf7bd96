// The panel at the side. The address says what it shows, so that a link to it can be handed on.

import { byId, fill, h } from './dom.js';
import { groupPanel } from './group-panel.js';
import { handoverPanel } from './handover-panel.js';
import { state } from './live.js';
import { SECOND } from './words.js';

const panel = byId('panel');

/** { title(), live, load(), draw(loaded) }, and what has come of loading it. */
let shown = null;

function named() {
  const address = new URLSearchParams(location.hash.slice(1));
  const [group, handover] = [address.get('group'), address.get('handover')];
  if (!group) return null;
  return handover ? handoverPanel(group, handover) : groupPanel(group);
}

export function showPanel() {
  if (!state.cluster || !shown) {
    byId('order').close();
    panel.close();
    ['panel-title', 'panel-body', 'outcome', 'order-title', 'order-effect', 'order-fields'].forEach((id) => fill(byId(id)));
    return;
  }
  const due = !shown.loaded || shown.live;
  if (due && !shown.loading && performance.now() >= (shown.nextAt ?? 0)) load(shown);
  fill(byId('panel-title'), shown.title());
  fill(byId('panel-body'),
    shown.failure && h('p', { class: 'error', 'data-key': 'failure' }, shown.failure.message),
    shown.loaded ? shown.draw(shown.loaded) : !shown.failure && h('p', { class: 'muted' }, 'Reading…'));
  if (!panel.open) panel.showModal();
}

async function load(one) {
  one.loading = true;
  try {
    Object.assign(one, { loaded: await one.load(one.loaded), failure: null });
  } catch (failure) {
    one.failure = failure;
  }
  Object.assign(one, { loading: false, nextAt: performance.now() + 0.7 * SECOND });
  if (one === shown) showPanel();
}

function navigate() {
  shown = named();
  fill(byId('outcome'));
  if (panel.open) byId('panel-close').focus();
  showPanel();
}

function leave() {
  history.replaceState(null, '', location.pathname);
  navigate();
}

addEventListener('hashchange', navigate);
byId('panel-close').onclick = leave;
panel.oncancel = leave;
// A browser leaves out "cancel" where nothing has been clicked or typed since the dialog was opened.
panel.onclose = () => shown && state.cluster && !panel.open && leave();
panel.onclick = (event) => event.target === panel && event.clientX < panel.getBoundingClientRect().left && leave();
shown = named();
