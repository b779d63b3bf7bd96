// Tests what the page says about problems, locks and lost holders, with one coordinator. See also agreement.js.

import assert from 'node:assert/strict';
import { after, afterEach, before, test } from 'node:test';
import { NARROW, checkAppearance, launch, openPage, press, row, waitForText } from './browser.js';
import { Cluster } from './cluster.js';

const cluster = new Cluster();
let browser, page, host;

const lock = (name) => `#locks tr[data-key="web/${name}"]`;

before(async () => {
  await cluster.start({ name: 'staging', size: 1, tls: false });
  await cluster.apply([{ group: 'web', ttl: '60s', gather: '0s' }]);
  host = cluster.startHost('a', 'host-a', '');
  ['web-1', 'web-2'].forEach((member) => host('join', member, 'web', '', ''));
  browser = await launch();
  page = await openPage(browser, cluster.origin('n1'));
  await waitForText(page, row('web'), /^OK/);
});

afterEach(() => assert.deepEqual(page.faults.splice(0), []));

after(async () => {
  await browser?.close();
  cluster.stop();
});

test('a problem of the cluster shows in the table too, with its remedy', async () => {
  await cluster.baton('pause', '--cluster');
  try {
    await waitForText(page, '#problems', /paused.*baton resume --cluster/);
    await waitForText(page, '.groups tr', /^WarningCluster/);
  } finally {
    await cluster.baton('resume', '--cluster');
  }
  await waitForText(page, '#overview', 'All groups are healthy');
});

test('a lock shows its holder, since when it is held, and its waiters', async () => {
  host('lock', 'web-1', 'web', 'migration');
  await waitForText(page, lock('migration'), /web-1\d\d:\d\d:\d\dfor [\d.]+ m?snobody$/);
  host('lock', 'web-2', 'web', 'migration');
  await waitForText(page, lock('migration'), /web-1.*web-2$/);
});

test('of many locks, the contended ones come first, and the list says that it is cut', async () => {
  host('lock', 'web-1', 'web', Array.from({ length: 120 }, (_, index) => `account-${index}`).join(','));
  await waitForText(page, '#locks', '100 of 121 locks. To list all: baton locks');
  assert.equal(await page.locator('#locks tbody tr').count(), 10);
  assert.equal(await page.locator('#locks tbody b').first().innerText(), 'migration');
});

test('the timeline names a holder that was lost without a successor, and says when and why', async () => {
  await cluster.apply([{ group: 'mail', ttl: '10s', gather: '0s' }]);
  cluster.startHost('b', 'host-b', '')('join', 'mail-1', 'mail', '', '');
  await waitForText(page, row('mail'), 'mail-1 active');
  cluster.kill('b');
  await waitForText(page, '#incidents li', /^\d\d:\d\d:\d\d mail .*mail-1.*ongoing/);
  await waitForText(page, '#problems li', /^Downmail.*since \d\d:\d\d:\d\d UTC/);
  await checkAppearance(page, 'lost', { fullPage: true });
  await checkAppearance(page, 'lost-dark', { colorScheme: 'dark', fullPage: true });
  await checkAppearance(page, 'lost-narrow', { viewport: NARROW, fullPage: true });
  await page.getByRole('link', { name: /^Incident of mail/ }).click();
  await waitForText(page, '#panel', /ongoing.*Membermail-1/);
  await checkAppearance(page, 'lost-group');
  await press(page, 'Close');

  host('join', 'mail-2', 'mail', '', '');
  await page.locator('#incidents li', { hasText: 'mail-2', hasNotText: 'ongoing' }).waitFor();
  assert.equal(await page.locator('#incidents li').count(), 1);
  await page.getByRole('searchbox').fill('host-b');
  await waitForText(page, '#incidents li', 'mail-1');
  await page.getByRole('searchbox').fill('');
});

test('a search or a cut list says that it leaves problems out', async () => {
  const idle = Array.from({ length: 60 }, (_, index) => `idle-${index}`);
  await cluster.apply(idle.map((group) => ({ group, ttl: '60s', gather: '0s' })));
  for (const first of [0, 30]) {
    host('join', `brief-${first}`, idle.slice(first, first + 30).join(','), '', '');
    await waitForText(page, '#overview', 'Members33Slots');
    host('leave', `brief-${first}`);
    await waitForText(page, '#overview', 'Members3Slots');
  }
  await waitForText(page, '#overview', '60 groups down');
  await waitForText(page, '#problems', /Show more \(\d+\)$/);
  await page.getByRole('searchbox').fill('web');
  await waitForText(page, '#count', /^1 group · 6[01] groups with problems not shown$/);
});

test('without updates, nothing is shown as healthy', async () => {
  await page.getByRole('searchbox').fill('web');
  cluster.kill('n1');
  await waitForText(page, '#link', 'Reconnecting');
  await waitForText(page, '#overview', 'The current state is unknown');
  await waitForText(page, row('web'), /^Unknown/);
  await waitForText(page, '#problems li', /^Unknown.*Last known/);
});
