// Tests that the page shows what is recorded and nothing else, and that its links and dialogs work. See fixture.js.

import assert from 'node:assert/strict';
import { after, afterEach, before, beforeEach, test } from 'node:test';
import { NARROW, checkAppearance, closePage, launch, openPage, press, row, waitForText } from './browser.js';
import { Fixture, at, concern, group } from './fixture.js';

const TIMELINE = '[aria-labelledby="timeline-title"]';

const OUTAGE = {
  group: 'web', id: '15', slots: [0], cause: 'INCIDENT_CAUSE_OUTAGE', member: 'web-1', epoch: '10', successor: 'web-2', successorEpoch: '20', stops: 1,
  lastWorkedAtMillis: at(300), stoppedAtMillis: at(330), detectedAtMillis: at(395), resumedAtMillis: at(396),
  downtimeText: '66 s to 96 s', causeText: 'the coordinators were unavailable', actionText: 'moved the role to web-2',
  settingsChange: { revision: '12', atMillis: at(200), text: 'The TTL was changed from 90s to 10s.', actor: { name: 'ann' } },
};
const HANDOVER = {
  revision: '21', group: 'web', member: 'web-2', epoch: '20', atMillis: at(396), text: 'Member web-2 became active.',
  handover: { from: 'web-1', epoch: '10', cause: 'CAUSE_LAPSED', detectedAtMillis: at(395.053), activeAtMillis: at(396) },
};

let browser, fixture, origin, page;

before(async () => {
  browser = await launch();
});

after(() => browser?.close());

beforeEach(async () => {
  fixture = new Fixture();
  Object.assign(fixture, { groups: [group('mail'), group('web')], incidents: [{ ...OUTAGE }], events: [HANDOVER] });
  origin = await fixture.start();
});

afterEach(() => closePage(page).finally(() => fixture.stop()));

async function open(fragment) {
  page = await openPage(browser, origin, { reducedMotion: 'reduce' });
  await waitForText(page, '#link', 'Live');
  if (fragment) await go(fragment);
}

async function go(fragment) {
  await page.evaluate((hash) => { location.hash = hash; }, fragment);
  await loaded();
}

const loaded = () => page.locator('#panel[open] #panel-body:not(:empty)').filter({ hasNotText: 'Loading…' }).waitFor();

const textOf = (selector) => page.locator(selector).textContent();

/** Returns the bars of a lane as "classes from to", in seconds on the fixture's clock. */
async function bars(name) {
  await press(page, '15 min');
  await waitForText(page, '#shown-range', '15 min');
  const spans = await page.locator(`.lane[data-key="${name}"] [aria-hidden] > span`).evaluateAll((all) =>
    all.map(({ className, style }) => [className, parseFloat(style.left), parseFloat(style.width)]));
  const seconds = (percent) => Math.round(9 * percent) - 300;
  return spans.sort((a, b) => a[1] - b[1]).map(([kind, left, width]) => `${kind} ${seconds(left)} ${seconds(left + width)}`);
}

const refuse = (status, body) => (_, response) => void response.writeHead(status).end(body && JSON.stringify(body));

test('every view shows an outage with the texts of its record, and the lane has its gap', async () => {
  fixture.cluster.revision = 100;
  await open();
  await page.locator('.mark').waitFor();
  assert.doesNotMatch(await textOf(TIMELINE), /947 ms/);
  assert.match(await textOf(TIMELINE), /the coordinators were unavailable.*66 s to 96 s/);
  assert.match(await textOf('#overview'), /Incidents, 24 h1.*the coordinators were unavailable.*66 s to 96 s/);
  assert.deepEqual(await bars('web'), ['uncertain down 300 330', 'vacant down 330 396', 'held 396 600']);
  await checkAppearance(page, 'records', { fullPage: true });
  await checkAppearance(page, null, { viewport: NARROW });
  for (const fragment of ['group=web', 'group=web&handover=21', 'group=web&incident=15']) {
    await go(fragment);
    await waitForText(page, '#panel', '66 s to 96 s');
    assert.doesNotMatch(await textOf('#panel'), /947 ms/);
  }
  await waitForText(page, '#panel', /moved the role to web-2.*from 90s to 10s.*ann.*Why web-2 was chosen/);
  await checkAppearance(page, 'incident', { viewport: NARROW });
});

test('an incident changes in place when it ends and when it becomes exact', async () => {
  const [incident] = fixture.incidents;
  Object.assign(incident, { stoppedAtMillis: undefined, resumedAtMillis: undefined, downtimeText: 'at most 5 min' });
  await open('group=web&incident=15');
  await waitForText(page, '#panel', /ongoing.*at most 5 min/);
  await waitForText(page, '#incidents', /ongoing.*at most 5 min/);
  Object.assign(incident, { stoppedAtMillis: at(300), resumedAtMillis: at(396), downtimeText: '96.0 s' });
  for (const part of ['#panel', '#incidents', '#overview']) await waitForText(page, part, '96.0 s');
  await press(page, 'Close');
  assert.deepEqual(await bars('web'), ['vacant down 300 396', 'held 396 600']);
});

test('a lane has no bar before its first record, or where a record is missing', async () => {
  const earlier = (id, seconds, epoch, successorEpoch) => ({
    ...OUTAGE, id, epoch, successorEpoch, planned: true, lastWorkedAtMillis: at(seconds), stoppedAtMillis: at(seconds), resumedAtMillis: at(seconds + 10),
  });
  fixture.incidents.push(earlier('9', 200, '7', '10'), earlier('3', 100, '2', '4'));
  await open();
  assert.deepEqual((await bars('web')).filter((bar) => bar.startsWith('held')), ['held 210 300', 'held 396 600']);
});

test('a cluster that records no incidents does not claim to have had none', async () => {
  Object.assign(fixture, { incidents: [], history: { recorded: false, complete: true } });
  await open('group=web');
  for (const part of [TIMELINE, '#panel']) await waitForText(page, part, 'feature level 7');
  assert.match(await textOf('#overview'), /Incidents, 24 hunknown/);
});

test('every link of every view and panel leads to a panel with content', async () => {
  fixture.cluster.revision = 100;
  fixture.groups[0].concerns = [concern('WARNING', 'mail has no standby')];
  fixture.locks = { count: 1, complete: true, listed: [{ group: 'mail', name: 'a', holders: [], holderCount: 0, waiters: [], waiterCount: 0 }] };
  await open();
  await page.locator('.mark').waitFor();
  await page.locator('#locks a').waitFor();
  const views = new Set(['']);
  for (const view of views) {
    const links = page.locator(view ? '#panel a' : 'body a');
    const show = () => (view ? go(view) : page.keyboard.press('Escape'));
    await show();
    for (const [index, href] of (await links.evaluateAll((all) => all.map((link) => link.getAttribute('href')))).entries()) {
      await show();
      await links.nth(index).click();
      assert.equal(await page.evaluate(() => location.hash), href, `the link to ${href} in "${view}" is dead`);
      await loaded();
      assert.match(await textOf('#panel-body'), /Members|Cause/);
      views.add(href);
    }
  }
  assert.deepEqual([...views].sort(), ['', '#group=mail', '#group=web', '#group=web&handover=21', '#group=web&incident=15']);
});

test('without a quorum, no member is shown as active, and every group counts as a problem', async () => {
  Object.assign(fixture.cluster, { leader: '', knownAtMillis: at(500), concerns: [concern('DOWN', 'no leader')] });
  await open();
  assert.equal(await page.locator('#groups .members .ok').count(), 0, 'green chips');
  assert.deepEqual((await bars('web')).slice(2), ['held 396 500', 'unrecorded 500 600']);
  await page.getByLabel('Only problems').check();
  assert.equal(await textOf('#count'), '2 groups');
  await go('group=web');
  assert.equal(await page.locator('#panel .pill.ok').count(), 0);
});

test('the events of a group are found behind thousands of other events', async () => {
  await open('group=web');
  assert.match(await textOf('#panel'), /Member web-2 became active/);
});

test('a search by host finds the incidents of its members', async () => {
  await open();
  await page.getByRole('searchbox').fill('elsewhere');
  await waitForText(page, TIMELINE, 'match the search');
  await page.getByRole('searchbox').fill('APP-1');
  assert.doesNotMatch(await textOf(TIMELINE), /match the search/);
});

test('the banner says that a switchover was aborted, or that a drain has not moved a slot', async () => {
  let move = { from: 'web-2', phase: 'MOVE_PHASE_RELEASING' };
  Object.assign(fixture.calls, {
    Switchover: () => ({ revision: '30', from: 'web-2' }),
    GetMove: () => ({ move }),
    Drain: () => ({ revision: '31' }),
    GetDrain: () => ({ remaining: [{ group: 'web', ...move }] }),
  });
  await open('group=web');
  await press(page, 'Switch over…');
  await press(page.locator('#order'), 'Switch over');
  await waitForText(page, '#outcome', 'web-2');
  move = { from: 'web-2', outcome: 'MOVE_OUTCOME_ABORTED', lastEvent: { text: 'The deadline passed.' } };
  await waitForText(page, '#outcome', /no effect.*aborted.*The deadline passed/);
  await press(page, 'Drain web-2');
  await press(page.locator('#order'), 'Drain');
  await waitForText(page, '#outcome', /drain.*web.*no effect.*aborted/s);
});

test('the banner says that a member of a drained host stays drained', async () => {
  fixture.drains = [{ scope: 'host', group: '', name: 'app-1' }, { scope: 'member', group: 'web', name: 'web-1' }];
  fixture.calls.Drain = () => ({ revision: '31' });
  await open('group=web');
  await press(page, 'Undrain web-1');
  await page.locator('#order select').selectOption('member');
  await press(page.locator('#order'), 'Undrain');
  await waitForText(page, '#outcome', 'web-1');
  assert.match(await textOf('#outcome'), /web-1 stays drained, because host app-1 is drained/);
});

test('a drain and an event name their operator and reason', async () => {
  fixture.drains = [{ scope: 'host', group: '', name: 'app-1', actor: { name: 'ann', reason: 'new disk' } }];
  fixture.cluster.concerns = [{ ...concern('WARNING', 'host app-1 is drained'), code: 'member-drained', subject: 'app-1' }];
  fixture.events = [{ revision: '4999', group: 'web', atMillis: at(1), text: 'Paused.', actor: { name: 'bob', reason: 'audit' } }];
  await open('group=web');
  assert.match(await textOf('#panel tr[data-key="web-1"]'), /by ann: new disk/);
  assert.match(await textOf('#problems'), /by ann: new disk/);
  assert.match(await textOf('#panel'), /Paused\..*by bob: audit/);
});

test('a request to a frozen coordinator shows that it waits, and then gives up', async () => {
  fixture.calls.Drain = () => null;
  await open('group=web');
  await page.clock.install();
  await press(page, 'Drain web-1');
  await press(page.locator('#order'), 'Drain');
  assert.match(await textOf('#order'), /Waiting for n1/);
  await page.clock.fastForward(20_000);
  await waitForText(page, '#order-error', /did not respond.*outcome is unknown/);
});

test('a request that was not executed has no unknown outcome, unless an earlier try has', async () => {
  const notExecuted = refuse(503, { reason: 'no leader is known, so the request was not executed', notExecuted: true });
  await open('group=web');
  await press(page, 'Drain web-1');
  const ids = new Set();
  async function confirm(handler, text) {
    fixture.calls.Drain = (request, response) => ids.add(request.id.client) && handler(request, response);
    await press(page.locator('#order'), 'Drain');
    await waitForText(page, '#order-error', text);
    return textOf('#order-error');
  }
  assert.doesNotMatch(await confirm(notExecuted, 'not executed'), /unknown/);
  ids.clear();
  await confirm(refuse(504, { reason: 'the request timed out' }), /timed out.*outcome is unknown/);
  await confirm(refuse(429, { reason: 'overloaded' }), /overloaded.*earlier attempt is still unknown/);
  await confirm(notExecuted, /not executed.*earlier attempt is still unknown/);
  assert.equal(ids.size, 1);
});

test('the drain dialog names the chosen scope', async () => {
  await open('group=web');
  await press(page, 'Drain web-1');
  await page.locator('#order select').selectOption('zone');
  assert.equal(await textOf('#order-title'), 'Drain zone paris?');
});

test('the drain dialog offers only the scopes of the account', async () => {
  fixture.visitor.limited = true;
  await open('group=web');
  await press(page, 'Drain web-1');
  assert.deepEqual(await page.locator('#order option').allTextContents(), ['web-1, in web only']);
});

test('the next page of groups is shown from its first row', async () => {
  fixture.groups = Array.from({ length: 100 }, (_, index) => group(`g${100 + index}`));
  await open();
  await page.locator(row('g149')).waitFor();
  await press(page, 'Next');
  assert.ok((await page.locator(row('g150')).boundingBox()).y >= 0, 'the first row is above the window');
});

test('a group with only a note is no problem', async () => {
  fixture.groups[0].concerns = [concern('NOTE', 'a note')];
  await open();
  await page.getByLabel('Only problems').check();
  assert.equal(await textOf('#count'), 'No matching groups.');
});

test('a failed request is explained in words', async () => {
  fixture.calls.ListMembers = ({ group }, response) => void (group === 'web' ? response.writeHead(404).end() : response.destroy());
  await open('group=web');
  const texts = [await textOf('#panel-body')];
  await go('group=mail');
  await waitForText(page, '#panel-title', 'mail');
  await loaded();
  texts.push(await textOf('#panel-body'));
  assert.match(texts.join(' | '), /proxy.*\|.*cannot be reached/);
  await go('group=nothing');
  await waitForText(page, '#panel-body', 'There is no group nothing');
});
