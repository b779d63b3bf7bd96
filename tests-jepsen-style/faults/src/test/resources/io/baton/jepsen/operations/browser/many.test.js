// Tests the status page with one coordinator and no TLS, from no groups up to 5,000.

import assert from 'node:assert/strict';
import { after, before } from 'node:test';
import { checkAppearance, closePage, launch, openPage, press, row, steps, waitForText } from './browser.js';
import { Cluster } from './cluster.js';
import { measureFrames, renderTable } from './frames.js';

const GROUPS = 5_000;
const GROUPS_PER_AGENT = 50;
const BATCH = 500;
const BASELINE_COLUMNS = 4;

const cluster = new Cluster();
const names = Array.from({ length: GROUPS }, (_, index) => `g${String(index).padStart(4, '0')}`);
let browser, page;

const step = steps(() => page);

before(async () => {
  await cluster.start({ name: 'many', size: 1, tls: false });
  browser = await launch();
  page = await openPage(browser, cluster.origin('n1'));
});

after(async () => {
  await browser?.close();
  cluster.stop();
});

step('without TLS the page is read-only, and shows groups being created and deleted', async () => {
  await waitForText(page, '#count', 'No groups yet');
  await waitForText(page, '#visitor', /^read-only$/);
  await checkAppearance(page);
  await cluster.baton('group', 'create', 'brief');
  await waitForText(page, row('brief'), /^OK/);
  await waitForText(page, '#problems', 'brief has not had a member yet');
  await cluster.baton('group', 'delete', 'brief');
  await waitForText(page, '#count', 'No groups yet');
});

step('the selected theme persists across a reload', async () => {
  const background = () => page.evaluate(() => getComputedStyle(document.body).backgroundColor);
  const light = await background();
  await press(page, 'Theme: auto');
  await press(page, 'Theme: light');
  await page.reload();
  await waitForText(page, '#theme', 'Theme: dark');
  assert.notEqual(await background(), light);
});

step(`with ${GROUPS} groups no frame costs half as much as rendering a row for each group`, async (t) => {
  await cluster.apply(names.map((group) => ({ group, ttl: '60s', gather: '0s' })));
  const hosts = { a: cluster.startHost('a', 'host-a', ''), b: cluster.startHost('b', 'host-b', '') };
  /** Sends a command to the agents of a host that serve the groups in the index range [from, to). */
  function sendCommand(side, verb, from, to) {
    for (let first = from; first < to; first += GROUPS_PER_AGENT) {
      const extraArgs = { join: [names.slice(first, first + GROUPS_PER_AGENT).join(','), '', ''], unhealthy: ['a check fails'] };
      hosts[side](verb, `${side}-${first}`, ...(extraArgs[verb] ?? []));
    }
  }
  const waitForMembers = (members) => waitForText(page, '#overview', `Members${members.toLocaleString('en')}Slots`);
  for (const [index, side] of ['a', 'b'].entries()) {
    for (let first = 0; first < GROUPS; first += BATCH) {
      sendCommand(side, 'join', first, first + BATCH);
      await waitForMembers(index * GROUPS + first + BATCH);
    }
  }
  sendCommand('a', 'leave', 0, BATCH);
  await waitForMembers(2 * GROUPS - BATCH);
  sendCommand('a', 'join', 0, BATCH);
  await waitForText(page, '#overview', 'All groups are healthy');

  async function zoom() {
    const range = () => page.locator('#shown-range').innerText();
    await page.locator('#chart').focus();
    await page.keyboard.press('0');
    const fullRange = parseFloat(await range());
    await page.locator('.mark.many').first().click();
    await page.locator('#chart').focus();
    for (const key of ['+', '+', 'ArrowLeft']) await page.keyboard.press(key);
    await waitForText(page, '#shown-range', new RegExp(`^(?!${fullRange} ).* until (?!now)`));
    for (const key of ['-', '-', '-', '0']) await page.keyboard.press(key);
  }

  const phases = await measureFrames(page, {
    async loading() {
      await page.reload();
      await waitForText(page, '#count', '1 to 50 of 5,000 groups');
      await waitForText(page, '#overview', 'Members10,000Slots held5,000 of 5,000');
    },
    async zooming() {
      await zoom();
    },
    async 'scrolling and paging'() {
      for (let turn = 1; turn <= 5; turn++) {
        await page.mouse.wheel(0, 600);
        await page.locator('#next').click();
        await waitForText(page, '#count', `${50 * turn + 1} to`);
      }
    },
    async searching() {
      await page.locator('#search').pressSequentially('g4999', { delay: 100 });
      await waitForText(page, '#count', /^1 group$/);
      await page.locator(`${row('g4999')} a`).click();
      await waitForText(page, '#panel', 'b-4950');
      await page.keyboard.press('Escape');
      await page.locator('#search').fill('');
    },
    async 'most standbys become unhealthy'() {
      sendCommand('b', 'unhealthy', BATCH, GROUPS);
      await waitForText(page, '#count', '4,450 groups with problems not shown');
      sendCommand('b', 'ready', BATCH, GROUPS);
      await waitForText(page, '#overview', 'All groups are healthy');
    },
    async 'most groups fail over'() {
      sendCommand('a', 'unhealthy', BATCH, GROUPS);
      await waitForText(page, '#count', '4,450 groups with problems not shown');
      await waitForText(page, '#overview', 'Slots held5,000 of 5,000Incidents, 24 h1,000+');
      await zoom();
    },
    async baseline() {
      await renderTable(page, GROUPS, BASELINE_COLUMNS);
    },
  });

  for (const { phase, frames, longest, cpuOfLongest, maxCpu } of phases) {
    t.diagnostic(`${phase}: the longest of ${frames} frames took ${longest} ms (${cpuOfLongest} ms of CPU time); the maximum CPU time of a frame was ${maxCpu} ms`);
  }
  assert.equal(phases.length, 7);
  // CPU time is compared, because a frame's duration also depends on the load of the machine.
  const baseline = phases.pop().maxCpu;
  assert.deepEqual(phases.filter(({ maxCpu }) => !(maxCpu < baseline / 2)), []);
  await closePage(page);
});
