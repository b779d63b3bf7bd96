// The bar and the notice below it: whether the page is live, who looks, and light or dark.

import { hasToken, keepToken, overTls } from './api.js';
import { button, byId, fill, h } from './dom.js';
import { reconnect, state } from './live.js';
import { instant } from './words.js';

const LINKS = {
  connecting: ['plain', 'Connecting'],
  live: ['ok', 'Live'],
  stale: ['warning', 'No news'],
  lost: ['down', 'Reconnecting'],
  refused: ['plain', 'Not signed in'],
};
const THEMES = ['auto', 'light', 'dark'];
const THEME = 'baton-theme';

export function showBar() {
  const [tone, text] = LINKS[state.link];
  byId('link').className = `pill ${tone}`;
  fill(byId('link'), state.refusal?.status === 403 ? 'Not allowed' : text);
  fill(byId('cluster-name'), state.cluster?.name);
  fill(byId('visitor'), visitor());
  fill(byId('notice'), notice());
  const title = state.cluster ? `${state.cluster.name} · Baton` : 'Baton';
  if (document.title !== title) document.title = title;
}

/** The page of another coordinator; null where it has none. */
export const pageOf = (coordinator) => (coordinator.http ? `${location.protocol}//${coordinator.http}/ui/` : null);

function visitor() {
  const { name, mayOperate } = state.visitor ?? {};
  return [
    state.visitor && h('span', null, [name, !mayOperate && 'read-only'].filter(Boolean).join(' · ')),
    hasToken() ? button('Sign out', () => signIn(null)) : state.visitor?.tls && !mayOperate && wayIn(),
  ];
}

/** A token is never asked for where it would travel in the clear. */
function wayIn(more) {
  return overTls
    ? button('Sign in', () => byId('sign-in').showModal(), more)
    : h('a', { href: `https://${location.host}${location.pathname}` }, 'Sign in over HTTPS');
}

function notice() {
  const { link, refusal, cluster } = state;
  if (link === 'refused') {
    const unknown = refusal.status === 401 && !hasToken();
    return h('div', { class: 'card notice info', role: 'alert' },
      h('h2', null, unknown ? 'Sign in to see this cluster' : 'This cluster does not let you look'),
      h('p', null, unknown ? 'It takes a token, or a certificate in your browser, whose role is viewer or above.' : refusal.message),
      wayIn({ class: 'primary' }));
  }
  if (link !== 'lost' && link !== 'stale') return null;
  const others = cluster?.coordinators.filter((one) => one.id !== cluster.self && pageOf(one)) ?? [];
  return h('div', { class: 'card notice warning' },
    h('h2', null, refusal?.message ?? `${cluster?.self ?? 'The coordinator'} does not answer`),
    cluster && h('p', null,
      `This is how it was at ${instant(cluster.atMillis).slice(0, 19)} UTC.`,
      others.length > 0 && [' Try another coordinator:', others.map((one) => h('a', { href: pageOf(one) }, one.id))]));
}

function signIn(token) {
  keepToken(token);
  reconnect();
}

byId('sign-in-form').onsubmit = (event) => {
  event.preventDefault();
  signIn(byId('token').value.trim());
  byId('sign-in').close();
};
byId('sign-in-cancel').onclick = () => byId('sign-in').close();
byId('sign-in').onclose = () => byId('sign-in-form').reset();

function useTheme(theme) {
  document.documentElement.dataset.theme = theme;
  fill(byId('theme'), `Theme: ${theme}`);
  byId('theme').onclick = () => {
    const next = THEMES[(THEMES.indexOf(theme) + 1) % THEMES.length];
    localStorage.setItem(THEME, next);
    useTheme(next);
  };
}

useTheme(localStorage.getItem(THEME) ?? 'auto');
