// One coordinator without TLS: from no group to 5,000.

import assert from 'node:assert/strict';
import { after, before } from 'node:test';
import { launch, leave, portray, press, row, shows, steps, visit } from './browser.js';
import { Cluster } from './cluster.js';
import { measureFrames } from './frames.js';

const GROUPS = 5_000;
const GROUPS_AN_AGENT = 50;
const BATCH = 500;
const LONGEST_FRAME_MILLIS = 100;

const cluster = new Cluster();
const names = Array.from({ length: GROUPS }, (_, index) => `g${String(index).padStart(4, '0')}`);
let browser, page;

const step = steps(() => page);

before(async () => {
  await cluster.start({ name: 'many', size: 1, tls: false });
  browser = await launch();
  page = await visit(browser, cluster.origin('n1'));
});

after(async () => {
  await browser?.close();
  cluster.stop();
});

step('without TLS the page is read-only, and follows groups that come and go', async () => {
  await shows(page, '#count', 'No group yet');
  await shows(page, '#visitor', /^read-only$/);
  await portray(page);
  await cluster.baton('group', 'create', 'brief');
  await shows(page, row('brief'), 'Down');
  await cluster.baton('group', 'delete', 'brief');
  await shows(page, '#count', 'No group yet');
});

step('the theme that is chosen outlasts a reload', async () => {
  const background = () => page.evaluate(() => getComputedStyle(document.body).backgroundColor);
  const light = await background();
  await press(page, 'Theme: auto');
  await press(page, 'Theme: light');
  await page.reload();
  await shows(page, '#theme', 'Theme: dark');
  assert.notEqual(await background(), light);
});

step(`with ${GROUPS} groups no frame takes over ${LONGEST_FRAME_MILLIS} ms`, async (t) => {
  await cluster.apply(names.map((group) => ({ group, ttl: '60s', gather: '0s' })));
  const hosts = { a: cluster.startHost('a', 'host-a', ''), b: cluster.startHost('b', 'host-b', '') };
  /** Gives an order to those agents of a host that have the groups from one index up to another. */
  function tell(side, verb, from, to) {
    for (let first = from; first < to; first += GROUPS_AN_AGENT) {
      const more = { join: [names.slice(first, first + GROUPS_AN_AGENT).join(','), '', ''], unhealthy: ['a check fails'] };
      hosts[side](verb, `${side}-${first}`, ...(more[verb] ?? []));
    }
  }
  const present = (members) => shows(page, '#overview', `Members${members.toLocaleString('en')}Slots`);
  for (const [index, side] of ['a', 'b'].entries()) {
    for (let first = 0; first < GROUPS; first += BATCH) {
      tell(side, 'join', first, first + BATCH);
      await present(index * GROUPS + first + BATCH);
    }
  }
  tell('a', 'leave', 0, BATCH);
  await present(2 * GROUPS - BATCH);
  tell('a', 'join', 0, BATCH);
  await shows(page, '#overview', 'All is well');

  async function zoom() {
    const range = () => page.locator('#shown-range').innerText();
    await page.locator('#chart').focus();
    await page.keyboard.press('0');
    const whole = parseFloat(await range());
    await page.locator('.mark.many').first().click();
    await page.locator('#chart').focus();
    for (const key of ['+', '+', 'ArrowLeft']) await page.keyboard.press(key);
    await shows(page, '#shown-range', new RegExp(`^(?!${whole} ).* until (?!now)`));
    for (const key of ['-', '-', '-', '0']) await page.keyboard.press(key);
  }

  const phases = await measureFrames(page, {
    async loading() {
      await page.reload();
      await shows(page, '#count', '1 to 50 of 5,000 groups');
      await shows(page, '#overview', 'Members10,000Slots held5,000 of 5,000');
    },
    async zooming() {
      await zoom();
    },
    async 'scrolling and paging'() {
      for (let turn = 1; turn <= 5; turn++) {
        await page.mouse.wheel(0, 600);
        await page.locator('#next').click();
        await shows(page, '#count', `${50 * turn + 1} to`);
      }
    },
    async searching() {
      await page.locator('#search').pressSequentially('g4999', { delay: 100 });
      await shows(page, '#count', /^1 group$/);
      await page.locator(`${row('g4999')} a`).click();
      await shows(page, '#panel', 'b-4950');
      await page.keyboard.press('Escape');
      await page.locator('#search').fill('');
    },
    async 'most standbys fall ill'() {
      tell('b', 'unhealthy', BATCH, GROUPS);
      await shows(page, '#problems', 'Show all 4,500 groups with problems');
      tell('b', 'ready', BATCH, GROUPS);
      await shows(page, '#overview', 'All is well');
    },
    async 'most groups fail over'() {
      tell('a', 'unhealthy', BATCH, GROUPS);
      await shows(page, '#problems', 'Show all 4,500 groups with problems');
      await shows(page, '#overview', 'Slots held5,000 of 5,000Failovers, 24 h2,000+');
      await zoom();
    },
  });

  for (const { phase, frames, longest, itsOwn, mostOwn } of phases) {
    t.diagnostic(`${phase}: the longest of ${frames} frames took ${longest} ms, ${itsOwn} of them the page's work; that was ${mostOwn} ms at most`);
  }
  assert.equal(phases.length, 6);
  assert.deepEqual(phases.filter(({ longest }) => longest > LONGEST_FRAME_MILLIS), []);
  await leave(page);
});
