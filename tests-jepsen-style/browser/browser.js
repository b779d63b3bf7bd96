// Chromium, and what is asked of every page in it.

import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import axe from 'axe-core';
import { chromium } from 'playwright-core';
import { PATIENCE_MILLIS } from './cluster.js';

export const WIDE = { width: 1200, height: 800 };
export const NARROW = { width: 390, height: 800 };

export const launch = () =>
  chromium.launch({
    executablePath: process.env.BATON_CHROMIUM,
    args: ['--disable-gpu', '--disable-quic', '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1'],
  });

/** A tab of a new visitor. page.faults gathers errors of scripts, breaches of the policy, and requests to others. */
export async function visit(browser, origin, more) {
  // The cluster's authority is the test's own, which Chromium does not know.
  const context = await browser.newContext({ viewport: WIDE, ignoreHTTPSErrors: true, ...more });
  context.setDefaultTimeout(PATIENCE_MILLIS);
  const page = await context.newPage();
  page.faults = [];
  page.on('pageerror', (error) => page.faults.push(error.stack));
  page.on('console', (message) => {
    if (message.type() === 'error' && !message.text().startsWith('Failed to load resource')) page.faults.push(message.text());
  });
  page.on('request', (request) => request.url().startsWith(`${origin}/ui`) || page.faults.push(request.url()));
  await page.goto(`${origin}/ui`);
  return page;
}

export async function leave(page) {
  await page.context().close();
  assert.deepEqual(page.faults, []);
}

/** Makes tests that go on from each other. The first that fails tells what the page showed, and the others are skipped. */
export function steps(pageOf) {
  let failed = false;
  return (name, work) =>
    test(name, async (t) => {
      if (failed) return t.skip();
      failed = true;
      await work(t).catch(async (failure) => {
        t.diagnostic(`${pageOf().faults.join('\n')}\n${await pageOf().locator('body').innerText()}`);
        throw failure;
      });
      failed = false;
    });
}

export const press = (where, name) => where.getByRole('button', { name, exact: true }).click();

/** Waits until an element there shows that text. */
export const shows = (page, selector, hasText) => page.locator(selector).filter({ hasText }).first().waitFor();

export const row = (group) => `#groups tr[data-key="${group}"]`;

export async function signIn(page, token) {
  await press(page, 'Sign in');
  await page.getByLabel('Token').fill(token);
  await page.keyboard.press('Enter');
}

/** By the rules of WCAG 2.2 AA that a program can check; and nothing is wider than the window. */
export async function assertAccessible(page) {
  await page.evaluate(axe.source);
  const { violations } = await page.evaluate(() => window.axe.run({ runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'] }));
  assert.deepEqual(violations.flatMap(({ id, nodes }) => nodes.map((node) => `${id}: ${node.html} ${node.failureSummary}`)), []);
  const tooWide = await page.evaluate(() =>
    [document.documentElement, ...document.querySelectorAll('dialog[open]')].filter((one) => one.scrollWidth > one.clientWidth).length);
  assert.equal(tooWide, 0, 'scrolls sideways');
}

/** Checks the page in that dress, and takes its picture where one is wanted. */
export async function portray(page, name, { viewport = WIDE, colorScheme = 'light', fullPage = false } = {}) {
  await page.setViewportSize(viewport);
  await page.emulateMedia({ colorScheme });
  await page.mouse.move(0, 0);
  // The timeline is drawn anew in the frame after the one that has measured it.
  for (let frames = 0; frames < 3; frames++) await page.evaluate(() => new Promise(requestAnimationFrame));
  await assertAccessible(page);
  const directory = process.env.BATON_SCREENSHOTS;
  if (name && directory) await page.screenshot({ path: join(directory, `status-${name}.png`), fullPage });
  await page.setViewportSize(WIDE);
  await page.emulateMedia({ colorScheme: 'light' });
}
