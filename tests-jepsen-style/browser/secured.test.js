// An operator's day with three coordinators, TLS and roles. Each test goes on where the one before has ended.

import assert from 'node:assert/strict';
import { after, before } from 'node:test';
import { NARROW, launch, leave, portray, press, row, shows, signIn, steps, visit } from './browser.js';
import { Cluster, until } from './cluster.js';

const MARKUP = '<img src=x onerror="document.title=1"><b>bold</b>';

const cluster = new Cluster();
const hosts = {};
const tokens = {};
let browser, page, follower;

const step = steps(() => page);

const holders = async (group) => (await cluster.json('leases', group)).map((lease) => lease.member);
const lastHandover = async (group) => (await cluster.json('history', group)).findLast((event) => event.handover).handover;

async function open(group) {
  await page.locator(row(group)).getByRole('link').click();
  await shows(page, '#panel', 'Lately');
}

async function close() {
  await page.keyboard.press('Escape');
  await page.locator('#panel').waitFor({ state: 'hidden' });
}

before(async () => {
  await cluster.start({ name: 'production', size: 3, tls: true });
  const first = (member) => ({ members: { [member]: { priority: 10 } } });
  await cluster.apply([
    { group: 'billing', ttl: '15s', failover: 'manual' },
    { group: 'gateways', ttl: '20s', mode: 'n-active', slots: 2 },
    { group: 'orders', ttl: '15s' },
    { group: 'payments', ttl: '20s', ...first('pay-1') },
    { group: 'reports', ttl: '30s', mode: 'sharded', slots: 16, gather: '30s' },
    { group: 'scheduler', ttl: '20s', 'cool-down': '0s' },
  ]);
  await cluster.baton('access', 'grant', 'admin', 'admin');
  await cluster.baton('access', 'grant', 'member', 'agent', '--groups', '*', '--members', '*');
  tokens.operator = await cluster.token('on-call', 'operator');
  tokens.viewer = await cluster.token('wall', 'viewer');
  tokens.agent = await cluster.token('pay', 'agent', '--groups', 'payments');
  await cluster.baton('access', 'enable');

  const join = (n, member, group) => hosts[n](group === 'reports' ? 'share' : 'join', `${member}-${n}`, group, `10.0.${n}.7:8080`, '');
  ['berlin', 'paris', 'madrid'].forEach((zone, index) => { hosts[index + 1] = cluster.startHost(`host-${index + 1}`, `app-${index + 1}`, zone); });
  // Who comes first is active.
  [[3, 'orders', 'orders'], [3, 'bill', 'billing'], [1, 'pay', 'payments'], [1, 'cron', 'scheduler']].forEach((who) => join(...who));
  await until('the first are active', async () => (await cluster.json('leases')).length === 4);
  for (const n of [1, 2]) [['orders', 'orders'], ['gw', 'gateways'], ['rep', 'reports']].forEach((who) => join(n, ...who));
  [['pay', 'payments'], ['cron', 'scheduler'], ['bill', 'billing']].forEach((who) => join(2, ...who));
  hosts[1]('join', 'gw-3', 'gateways', '10.0.1.7:8081', '');
  hosts[1]('join', 'pay-3', 'payments', '10.0.1.7:8081', '');

  const leader = await cluster.leader();
  follower = cluster.ids.find((id) => id !== leader);
  browser = await launch();
  page = await visit(browser, cluster.origin(follower));
});

after(async () => {
  await browser?.close();
  cluster.stop();
});

step('a stranger, a wrong token and an agent see nothing', async () => {
  await shows(page, '#notice', 'Sign in to see this cluster');
  await portray(page);
  await signIn(page, 'wrong');
  await shows(page, '#notice', 'the token is unknown');
  await signIn(page, tokens.agent);
  await shows(page, '#notice', 'pay has the role agent, and this takes viewer');
  assert.doesNotMatch(await page.content(), /orders|production/);
});

step('a viewer sees groups, roles and leases that count down, and can order nothing', async () => {
  await signIn(page, tokens.viewer);
  await shows(page, '#visitor', 'wall (token) · read-only');
  await shows(page, row('payments'), /pay-1 active.*pay-2 stand-by/);
  await shows(page, row('reports'), /rep-1 active ×8.*rep-2 active ×8/);
  await shows(page, '#overview', 'All is well');
  await shows(page, '.coordinators', /leader/);
  assert.doesNotMatch(await page.locator('.coordinators').innerText(), /unknown/);

  const left = async () => parseFloat(await page.locator(row('payments')).getByRole('timer').innerText());
  let last = await left();
  const changes = (direction) => async () => direction * (-last + (last = await left())) > 0;
  await until('the lease runs down', changes(-1));
  await until('the lease is renewed', changes(1));
  assert.ok(last <= 20, `${last} s are left of 20`);

  await open('payments');
  assert.deepEqual(await page.locator('#panel button').allInnerTexts(), ['Close']);
});

step('an account that is removed loses the open page', async () => {
  await cluster.baton('access', 'revoke', 'wall');
  await shows(page, '#notice', 'the token is unknown, or was withdrawn');
  assert.doesNotMatch(await page.content(), /pay-1|orders/);
  await signIn(page, tokens.operator);
  await shows(page, '#panel', 'Switch over');
});

step('a switchover at a follower waits for its confirmation, and history names the operator', async () => {
  const ask = page.locator('#order');
  await press(page, 'Switch over…');
  await press(ask, 'Cancel');
  assert.deepEqual(await holders('payments'), ['pay-1']);

  await press(page, 'Switch over…');
  await ask.getByRole('combobox').selectOption('pay-2');
  await ask.getByLabel('Reason').fill('new kernel on app-1');
  await portray(page, 'switchover');
  await press(ask, 'Switch over');
  await shows(page, '#outcome', 'pay-1 hands over to pay-2');
  await shows(page, row('payments'), 'pay-2 active');
  assert.deepEqual((await lastHandover('payments')).orderedBy, { name: 'on-call (token) as status page', reason: 'new kernel on app-1' });
  await close();
});

step('a confirmation that comes after another has become active is refused', async () => {
  await open('scheduler');
  await press(page, 'Switch over…');
  await shows(page, '#order', 'cron-1 is told to stop');
  await cluster.baton('switchover', 'scheduler');
  await press(page.locator('#order'), 'Switch over');
  await shows(page, '#order-error', 'cron-1');
  assert.deepEqual(await holders('scheduler'), ['cron-2']);
  await press(page, 'Cancel');
  await close();
});

step('the keyboard alone finds a group, drains a member and undrains it', async () => {
  const focused = () => page.evaluate(() => document.activeElement.ariaLabel ?? document.activeElement.textContent);
  async function choose(name) {
    for (let tabs = 0; (await focused()) !== name; tabs++) {
      assert.ok(tabs < 20, `the tab key does not reach ${name}`);
      await page.keyboard.press('Tab');
    }
    // The focus has to outlast news.
    const shown = await page.evaluate(async () => (await import('./live.js')).state.receivedAt);
    await until('news have come', () => page.evaluate(async (at) => (await import('./live.js')).state.receivedAt > at, shown));
    assert.equal(await focused(), name);
    await page.keyboard.press('Enter');
  }
  await page.keyboard.type('/cron-2');
  await shows(page, '#count', /^1 group$/);
  await choose('scheduler');
  await shows(page, '#panel', 'Lately');
  for (const [verb, then] of [['Drain', 'cron-1 active.*cron-2 drained'], ['Undrain', 'cron-2 stand-by']]) {
    await shows(page, '#panel tr[data-key="cron-2"] button', new RegExp(`^${verb}`));
    await choose(`${verb} cron-2`);
    await shows(page, '#order', `${verb} cron-2?`);
    assert.equal(await focused(), 'Cancel');
    await choose(verb);
    await shows(page, row('scheduler'), new RegExp(then));
  }
  await close();
  assert.equal(await focused(), 'scheduler');
  await page.getByRole('searchbox').fill('');
});

step('a certificate signs in, too', async () => {
  const origin = cluster.origin(follower);
  const clientCertificates = [{ origin, certPath: cluster.path('admin/tls.crt'), keyPath: cluster.path('admin/tls.key') }];
  const own = await visit(browser, origin, { clientCertificates });
  await shows(own, '#visitor', /^admin \(certificate\)$/);
  await own.goto(`${origin}/ui/#group=reports`);
  await shows(own, '#panel', 'Drain…');
  assert.doesNotMatch(await own.locator('#panel').innerText(), /Switch over/, 'slots that are shared out');
  await own.goto(`${origin}/ui/#group=gateways`);
  await press(own, 'Switch over…');
  await own.getByRole('combobox', { name: 'Slot' }).selectOption('1');
  await press(own.locator('#order'), 'Switch over');
  await shows(own, '#handovers', 'gateways slot 1');
  assert.match((await lastHandover('gateways')).orderedBy.name, /admin \(certificate\) as status page$/);
  await leave(own);
});

step('when a host dies its problems come first, and are spoken', async () => {
  cluster.kill('host-3');
  await shows(page, '#overview', '1 group without an active');
  await shows(page, '#spoken', 'orders failed over from orders-3');
  hosts[1]('unhealthy', 'cron-1', 'check disk: 312 MB are free on /var/lib/cron, and 2 GB are needed');
  await shows(page, row('scheduler'), /cron-2 active.*cron-1 unhealthy/);
  await shows(page, '#problems li:first-child', /Down.*billing no active: held back by MANUAL/);
  assert.deepEqual((await page.locator('#groups th a').allInnerTexts()).slice(0, 3), ['billing', 'scheduler', 'gateways']);
  await page.evaluate(() => { document.activeElement.blur(); scrollTo(0, 0); });
  await portray(page, 'light', { fullPage: true });
  await portray(page, 'dark', { colorScheme: 'dark', fullPage: true });
  await portray(page, 'narrow', { viewport: NARROW, fullPage: true });
});

step('the timeline zooms by keys, buttons and dragging, and a mark leads to the cause', async () => {
  const range = page.locator('#shown-range');
  const seconds = async () => parseFloat(await range.innerText());
  await press(page, '15 min');
  await shows(page, '#shown-range', '15 min until now');
  await page.locator('#chart').focus();
  for (const key of '++++') await page.keyboard.press(key);
  await shows(page, '#shown-range', '56.3 s until');
  await press(page, 'Zoom in');
  await shows(page, '#shown-range', '28.1 s until');
  const { x, y, width } = await page.locator('#track').boundingBox();
  await page.mouse.move(x + 0.1 * width, y + 2);
  await page.mouse.down();
  await page.mouse.move(x + 0.35 * width, y + 2, { steps: 4 });
  await page.mouse.up();
  assert.equal(Math.round(await seconds()), 7);
  await press(page, '24 h');
  await page.getByRole('group', { name: 'scheduler' }).getByRole('button', { name: /3 handovers/ }).click();
  assert.doesNotMatch(await range.innerText(), /^24 h/);

  await press(page, 'All');
  await page.getByRole('link', { name: /^Failover of orders from orders-3/ }).click();
  await shows(page, '#panel', /Failover of orders.*Causesession expired.*orders-3 was silent.*chosen/s);
  await portray(page, 'failover', { colorScheme: 'dark' });
  await portray(page, null, { viewport: NARROW });
  await page.reload();
  await shows(page, '#panel', 'session expired');
  await close();
  await open('scheduler');
  await shows(page, '#panel', '312 MB are free');
  await portray(page, 'group', { viewport: NARROW, colorScheme: 'dark' });
  await close();
});

step("users' text stays text", async () => {
  const host = cluster.startHost('host-4', MARKUP, MARKUP);
  host('join', 'odd', 'billing', '', MARKUP);
  await cluster.baton('failover', 'billing', '--to', 'bill-2', '--reason', MARKUP);
  await cluster.baton('pause', 'billing', '--reason', MARKUP);
  host('unhealthy', 'odd', MARKUP);
  await shows(page, '#problems', MARKUP);
  await open('billing');
  await until('host, zone, metadata and reason are shown', async () =>
    (await page.locator('#panel tr[data-key="odd"]').innerText()).split(MARKUP).length === 5);
  await portray(page, null, { viewport: NARROW });
  await press(page, 'Drain odd');
  await page.locator('#order').getByRole('combobox').selectOption({ label: `all members on host ${MARKUP}, in all groups` });
  await press(page.locator('#order'), 'Drain');
  await shows(page, '#problems', `host ${MARKUP} is drainedbaton undrain --host HOST`);
  assert.equal(await page.locator('img[onerror], b:text-is("bold")').count(), 0);
  assert.equal(await page.title(), 'production · Baton');
  await close();
});

step('the page says what it can not know: without a coordinator, a quorum, or its own', async () => {
  const leader = await cluster.leader();
  const [other, last] = cluster.ids.filter((id) => id !== follower).sort((a, b) => (a === leader) - (b === leader));
  cluster.kill(other);
  await shows(page, '#problems', `coordinator ${other} does not answer its leader; the loss of one more`);
  cluster.kill(last);
  await shows(page, '#overview', 'No leader is heard');
  await shows(page, row('payments'), /^Unknown.*not known$/);
  cluster.kill(follower);
  await shows(page, '#link', 'Reconnecting');
  await shows(page, '#notice', new RegExp(`${follower} does not answer.*This is how it was at.*Try another`));
  await shows(page, row('payments'), 'pay-2');
  await portray(page);

  await cluster.startCoordinators();
  await shows(page, '#link', 'Live');
  await shows(page, row('payments'), /^OK/);
});

step('signing out leaves nothing behind, and nothing was asked of anybody else', async () => {
  await press(page, 'Sign out');
  await shows(page, '#notice', 'Sign in to see this cluster');
  assert.doesNotMatch(await page.content(), /payments/);
  assert.equal(await page.evaluate(() => sessionStorage.length), 0);
  await leave(page);
});
