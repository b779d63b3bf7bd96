// The side panel. The URL fragment determines its content, so that links to it can be shared.

import { byId, h, render } from './dom.js';
import { groupPanel } from './group-panel.js';
import { handoverPanel, incidentPanel } from './incident-panel.js';
import { state } from './live.js';
import { showOutcome } from './outcome.js';
import { SECOND } from './words.js';

const panel = byId('panel');

/** The open panel: { title(loaded), load(previous), draw(loaded) }, plus the result of loading it. */
let current = null;

function panelFromUrl() {
  const parameters = new URLSearchParams(location.hash.slice(1));
  const [group, incident, handover] = ['group', 'incident', 'handover'].map((name) => parameters.get(name));
  if (!group) return null;
  if (incident) return incidentPanel(group, Number(incident));
  return handover ? handoverPanel(group, handover) : groupPanel(group);
}

export function showPanel() {
  if (!state.cluster || !current) {
    byId('order').close();
    panel.close();
    ['panel-title', 'panel-body', 'order-title', 'order-effect', 'order-fields'].forEach((id) => render(byId(id)));
    showOutcome();
    return;
  }
  if (!current.loading && performance.now() >= (current.nextAt ?? 0)) load(current);
  render(byId('panel-title'), current.title(current.loaded));
  render(byId('panel-body'),
    current.failure && h('p', { class: 'error', 'data-key': 'failure' }, `Loading failed: ${current.failure.message}`),
    current.loaded ? current.draw(current.loaded) : !current.failure && h('p', { class: 'muted' }, 'Loading…'));
  if (!panel.open) panel.showModal();
}

async function load(content) {
  content.loading = true;
  try {
    Object.assign(content, { loaded: await content.load(content.loaded), failure: null });
  } catch (failure) {
    content.failure = failure;
  }
  Object.assign(content, { loading: false, nextAt: performance.now() + 0.7 * SECOND });
  if (content === current) showPanel();
}

function navigate() {
  current = panelFromUrl();
  showOutcome();
  if (panel.open) byId('panel-close').focus();
  showPanel();
}

function closePanel() {
  history.replaceState(null, '', location.pathname);
  navigate();
}

addEventListener('hashchange', navigate);
byId('panel-close').onclick = closePanel;
panel.oncancel = closePanel;
// Browsers skip the "cancel" event if nothing has been clicked or typed since the dialog opened.
panel.onclose = () => current && state.cluster && !panel.open && closePanel();
panel.addEventListener('click', (event) => {
  if (event.target === panel && event.clientX < panel.getBoundingClientRect().left) closePanel();
});
current = panelFromUrl();
