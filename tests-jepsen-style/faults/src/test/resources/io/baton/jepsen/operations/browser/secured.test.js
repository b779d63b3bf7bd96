// Tests operator workflows with three coordinators, TLS and roles. Each test continues from the previous one.

import assert from 'node:assert/strict';
import { after, before } from 'node:test';
import { NARROW, checkAppearance, closePage, launch, openPage, press, row, signIn, steps, waitForText } from './browser.js';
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
  await waitForText(page, '#panel', 'Recent events');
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
  await cluster.baton('access', 'grant', 'member', 'agent', '--groups', '*', '--members', '*');
  tokens.operator = await cluster.token('on-call', 'operator');
  tokens.viewer = await cluster.token('wall', 'viewer');
  tokens.agent = await cluster.token('pay', 'agent', '--groups', 'payments');

  const join = (n, member, group) => hosts[n](group === 'reports' ? 'share' : 'join', `${member}-${n}`, group, `10.0.${n}.7:8080`, '');
  ['berlin', 'paris', 'madrid'].forEach((zone, index) => { hosts[index + 1] = cluster.startHost(`host-${index + 1}`, `app-${index + 1}`, zone); });
  // The first member to join a group becomes active.
  [[3, 'orders', 'orders'], [3, 'bill', 'billing'], [1, 'pay', 'payments'], [1, 'cron', 'scheduler']].forEach((who) => join(...who));
  await until('the first members are active', async () => (await cluster.json('leases')).length === 4);
  for (const n of [1, 2]) [['orders', 'orders'], ['gw', 'gateways'], ['rep', 'reports']].forEach((who) => join(n, ...who));
  [['pay', 'payments'], ['cron', 'scheduler'], ['bill', 'billing']].forEach((who) => join(2, ...who));
  hosts[1]('join', 'gw-3', 'gateways', '10.0.1.7:8081', '');
  hosts[1]('join', 'pay-3', 'payments', '10.0.1.7:8081', '');

  const leader = await cluster.leader();
  follower = cluster.ids.find((id) => id !== leader);
  browser = await launch();
  page = await openPage(browser, cluster.origin(follower));
});

after(async () => {
  await browser?.close();
  cluster.stop();
});

step('an anonymous user, an invalid token and an agent account see no cluster data', async () => {
  await waitForText(page, '#notice', 'Sign in to see this cluster');
  await checkAppearance(page);
  await signIn(page, 'wrong');
  await waitForText(page, '#notice', 'the token is unknown');
  await signIn(page, tokens.agent);
  await waitForText(page, '#notice', 'pay has the role agent, but this request requires the role viewer');
  assert.doesNotMatch(await page.content(), /orders|production/);
});

step('a viewer sees groups, roles and lease countdowns, but no actions', async () => {
  await signIn(page, tokens.viewer);
  await waitForText(page, '#visitor', 'wall (token) · read-only');
  await waitForText(page, row('payments'), /pay-1 active.*pay-2 standby/);
  await waitForText(page, row('reports'), /rep-1 active ×8.*rep-2 active ×8/);
  await waitForText(page, '#overview', 'All groups are healthy');
  await waitForText(page, '.coordinators', /leader/);
  assert.doesNotMatch(await page.locator('.coordinators').innerText(), /unknown/);

  const left = async () => parseFloat(await page.locator(row('payments')).getByRole('timer').innerText());
  let last = await left();
  const changes = (direction) => async () => direction * (-last + (last = await left())) > 0;
  await until('the lease counts down', changes(-1));
  await until('the lease is renewed', changes(1));
  assert.ok(last <= 20, `the remaining time of ${last} s exceeds the TTL of 20 s`);

  await open('payments');
  assert.deepEqual(await page.locator('#panel button').allInnerTexts(), ['Close']);
});

step('revoking an account clears its open page', async () => {
  await cluster.baton('access', 'revoke', 'wall');
  await waitForText(page, '#notice', 'the token is unknown or has been revoked');
  assert.doesNotMatch(await page.content(), /pay-1|orders/);
  await signIn(page, tokens.operator);
  await waitForText(page, '#panel', 'Switch over…');
});

step('a switchover through a follower requires confirmation, and the history records the operator', async () => {
  const dialog = page.locator('#order');
  await press(page, 'Switch over…');
  await press(dialog, 'Cancel');
  assert.deepEqual(await holders('payments'), ['pay-1']);

  await press(page, 'Switch over…');
  await dialog.getByRole('combobox').selectOption('pay-2');
  await dialog.getByLabel('Reason').fill('new kernel on app-1');
  await checkAppearance(page, 'switchover');
  await press(dialog, 'Switch over');
  await waitForText(page, '#outcome', 'Switchover complete: pay-1 has handed over to pay-2');
  await waitForText(page, row('payments'), 'pay-2 active');
  assert.deepEqual((await lastHandover('payments')).orderedBy, { name: 'on-call (token) as status page', reason: 'new kernel on app-1' });
  await close();
});

step('a switchover is rejected if another member became active before it was confirmed', async () => {
  await open('scheduler');
  await press(page, 'Switch over…');
  await waitForText(page, '#order', 'cron-1 will be asked to stop');
  await cluster.baton('switchover', 'scheduler');
  await press(page.locator('#order'), 'Switch over');
  await waitForText(page, '#order-error', 'cron-1');
  assert.deepEqual(await holders('scheduler'), ['cron-2']);
  await press(page, 'Cancel');
  await close();
});

step('a user can find a group, and drain and undrain a member, with the keyboard alone', async () => {
  const focused = () => page.evaluate(() => document.activeElement.ariaLabel ?? document.activeElement.textContent);
  async function choose(name) {
    for (let tabs = 0; (await focused()) !== name; tabs++) {
      assert.ok(tabs < 20, `the tab key does not reach ${name}`);
      await page.keyboard.press('Tab');
    }
    // The focus must survive an update of the page.
    const shown = await page.evaluate(async () => (await import('./live.js')).state.receivedAt);
    await until('an update has arrived', () => page.evaluate(async (at) => (await import('./live.js')).state.receivedAt > at, shown));
    assert.equal(await focused(), name);
    await page.keyboard.press('Enter');
  }
  await page.keyboard.type('/cron-2');
  await waitForText(page, '#count', /^1 group$/);
  await choose('scheduler');
  await waitForText(page, '#panel', 'Recent events');
  for (const [verb, then] of [['Drain', 'cron-1 active.*cron-2 drained'], ['Undrain', 'cron-2 standby']]) {
    await waitForText(page, '#panel tr[data-key="cron-2"] button', new RegExp(`^${verb}`));
    await choose(`${verb} cron-2`);
    await waitForText(page, '#order', `${verb} cron-2?`);
    assert.equal(await focused(), 'Cancel');
    await choose(verb);
    await waitForText(page, row('scheduler'), new RegExp(then));
    await waitForText(page, '#outcome', verb === 'Drain' ? 'Drain complete' : 'has ended');
  }
  await close();
  assert.equal(await focused(), 'scheduler');
  await page.getByRole('searchbox').fill('');
});

step('a user can sign in with a client certificate', async () => {
  const origin = cluster.origin(follower);
  const clientCertificates = [{ origin, certPath: cluster.path('admin/tls.crt'), keyPath: cluster.path('admin/tls.key') }];
  const adminPage = await openPage(browser, origin, { clientCertificates });
  await waitForText(adminPage, '#visitor', /^admin \(certificate\)$/);
  await adminPage.goto(`${origin}/ui/#group=reports`);
  await waitForText(adminPage, '#panel', 'Drain…');
  assert.doesNotMatch(await adminPage.locator('#panel').innerText(), /Switch over/, 'a sharded group must not offer a switchover');
  await adminPage.goto(`${origin}/ui/#group=gateways`);
  await press(adminPage, 'Switch over…');
  await adminPage.getByRole('combobox', { name: 'Slot' }).selectOption('1');
  await press(adminPage.locator('#order'), 'Switch over');
  await waitForText(adminPage, '#incidents', 'gateways slot 1');
  await waitForText(adminPage, '#outcome', 'Switchover complete');
  assert.match((await lastHandover('gateways')).orderedBy.name, /admin \(certificate\) as status page$/);
  await closePage(adminPage);
});

step('when a host dies, the affected groups are listed first and announced to screen readers', async () => {
  cluster.kill('host-3');
  await waitForText(page, '#overview', '1 group down');
  await waitForText(page, '#spoken', /Incident of orders: .*orders-3/);
  hosts[1]('unhealthy', 'cron-1', 'check disk: 312 MB are free on /var/lib/cron, and 2 GB are needed');
  await waitForText(page, row('scheduler'), /cron-2 active.*cron-1 unhealthy/);
  hosts[2]('lock', 'pay-2', 'payments', 'settlement');
  await waitForText(page, '#locks', 'settlement');
  hosts[1]('lock', 'pay-3', 'payments', 'settlement');
  await waitForText(page, '#locks', /pay-2.*pay-3/);
  await waitForText(page, '#problems li:first-child', /Down.*billing has no active member: held back by MANUAL/);
  assert.deepEqual((await page.locator('#groups th a').allInnerTexts()).slice(0, 3), ['billing', 'scheduler', 'gateways']);
  await page.evaluate(() => { document.activeElement.blur(); scrollTo(0, 0); });
  await checkAppearance(page, 'light', { fullPage: true });
  await checkAppearance(page, 'dark', { colorScheme: 'dark', fullPage: true });
  await checkAppearance(page, 'narrow', { viewport: NARROW, fullPage: true });
});

step('an account that is limited to a group sees only its locks and problems', async () => {
  hosts[1]('lock', 'orders-1', 'orders', 'reindex');
  const teamPage = await openPage(browser, cluster.origin(follower));
  await signIn(teamPage, await cluster.token('shop', 'viewer', '--groups', 'orders'));
  await waitForText(teamPage, '#locks', /reindex.*1 lock$/);
  assert.doesNotMatch(await teamPage.content(), /settlement|billing|pay-2/);
  await closePage(teamPage);
});

step('the timeline zooms with keys, buttons and dragging, and a mark opens the incident panel', async () => {
  const range = page.locator('#shown-range');
  const seconds = async () => parseFloat(await range.innerText());
  await press(page, '15 min');
  await waitForText(page, '#shown-range', '15 min until now');
  await page.locator('#chart').focus();
  for (const key of '++++') await page.keyboard.press(key);
  await waitForText(page, '#shown-range', '56.3 s until');
  await press(page, 'Zoom in');
  await waitForText(page, '#shown-range', '28.1 s until');
  const { x, y, width } = await page.locator('#track').boundingBox();
  await page.mouse.move(x + 0.1 * width, y + 2);
  await page.mouse.down();
  await page.mouse.move(x + 0.35 * width, y + 2, { steps: 4 });
  await page.mouse.up();
  assert.equal(Math.round(await seconds()), 7);
  await press(page, '24 h');
  await page.getByRole('group', { name: 'scheduler' }).getByRole('button', { name: /3 incidents/ }).click();
  assert.doesNotMatch(await range.innerText(), /^24 h/);

  await press(page, 'All');
  await page.getByRole('link', { name: /^Incident of orders: .*orders-3/ }).click();
  await waitForText(page, '#panel', /Incident of orders.*Downtime.*Memberorders-3.*was chosen.*chosen/s);
  await checkAppearance(page, 'failover', { colorScheme: 'dark' });
  await checkAppearance(page, null, { viewport: NARROW });
  await page.reload();
  await waitForText(page, '#panel', 'Memberorders-3');
  await close();
  await open('scheduler');
  await waitForText(page, '#panel', '312 MB are free');
  await checkAppearance(page, 'group', { viewport: NARROW, colorScheme: 'dark' });
  await close();
});

step('user-supplied text is never interpreted as HTML', async () => {
  const host = cluster.startHost('host-4', MARKUP, MARKUP);
  host('join', 'odd', 'billing', '', MARKUP);
  await cluster.baton('failover', 'billing', '--to', 'bill-2', '--reason', MARKUP);
  await cluster.baton('pause', 'billing', '--reason', MARKUP);
  host('unhealthy', 'odd', MARKUP);
  await waitForText(page, '#problems', `reports that it is unhealthy: ${MARKUP}`);
  await open('billing');
  await until('host, zone, metadata and reason are shown', async () =>
    (await page.locator('#panel tr[data-key="odd"]').innerText()).split(MARKUP).length === 5);
  await checkAppearance(page, null, { viewport: NARROW });
  await press(page, 'Drain odd');
  await page.locator('#order').getByRole('combobox').selectOption({ label: `all members on host ${MARKUP}, in all groups` });
  await press(page.locator('#order'), 'Drain');
  await waitForText(page, '#problems', `host ${MARKUP} is drainedTry: baton undrain --host HOST`);
  await waitForText(page, '#panel tr[data-key="odd"]', 'drained by on-call (token) as status page');
  assert.equal(await page.locator('img[onerror], b:text-is("bold")').count(), 0);
  assert.equal(await page.title(), 'production · Baton');
  await close();
});

step('the page reports the loss of another coordinator, of the quorum, and of its own coordinator', async () => {
  const leader = await cluster.leader();
  const [other, last] = cluster.ids.filter((id) => id !== follower).sort((a, b) => (a === leader) - (b === leader));
  cluster.kill(other);
  await waitForText(page, '#problems', `${other} is not responding to the leader; one more coordinator failure`);
  cluster.kill(last);
  await waitForText(page, '#overview', 'No contact with a leader');
  await waitForText(page, row('payments'), /^Unknown.*pay-2 unknown, was active.*unknown$/);
  cluster.kill(follower);
  await waitForText(page, '#link', 'Reconnecting');
  await waitForText(page, '#notice', new RegExp(`${follower} is not responding.*Showing the state as of.*Try another`));
  await waitForText(page, row('payments'), 'pay-2');
  await checkAppearance(page);

  await cluster.startCoordinators();
  await waitForText(page, '#link', 'Live');
  await waitForText(page, row('payments'), /^OK/);
});

step('signing out clears all data, and the page has made no external requests', async () => {
  await press(page, 'Sign out');
  await waitForText(page, '#notice', 'Sign in to see this cluster');
  assert.doesNotMatch(await page.content(), /payments/);
  assert.equal(await page.evaluate(() => sessionStorage.length), 0);
  await closePage(page);
});
