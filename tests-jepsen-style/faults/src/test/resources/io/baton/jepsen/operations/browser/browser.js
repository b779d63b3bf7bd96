// Launches Chromium, and provides the helpers and checks that all browser tests share.

import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import axe from 'axe-core';
import { chromium } from 'playwright-core';
import { watchAgreement } from './agreement.js';
import { TIMEOUT_MILLIS } from './cluster.js';

export const WIDE = { width: 1200, height: 800 };
export const NARROW = { width: 390, height: 800 };

export const launch = () =>
  chromium.launch({
    executablePath: process.env.BATON_CHROMIUM,
    args: ['--disable-gpu', '--disable-quic', '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1'],
  });

/**
 * Opens the page in a new browser context. page.faults collects script errors, CSP violations, external requests, and
 * disagreements between the parts of the page.
 */
export async function openPage(browser, origin, options) {
  // The test creates its own CA, which Chromium does not trust.
  const context = await browser.newContext({ viewport: WIDE, ignoreHTTPSErrors: true, ...options });
  context.setDefaultTimeout(TIMEOUT_MILLIS);
  const page = await context.newPage();
  page.faults = [];
  await page.addInitScript(watchAgreement);
  page.on('pageerror', (error) => page.faults.push(error.stack));
  page.on('console', (message) => {
    if (message.type() === 'error' && !message.text().startsWith('Failed to load resource')) page.faults.push(message.text());
  });
  page.on('request', (request) => request.url().startsWith(`${origin}/ui`) || page.faults.push(request.url()));
  await page.goto(`${origin}/ui`);
  return page;
}

export async function closePage(page) {
  await page.context().close();
  assert.deepEqual(page.faults, []);
}

/** Returns a function that defines sequential tests. The first failure logs the page's text and skips the rest. */
export function steps(currentPage) {
  let failed = false;
  return (name, body) =>
    test(name, async (t) => {
      if (failed) return t.skip();
      failed = true;
      await body(t).catch(async (failure) => {
        t.diagnostic(`${currentPage().faults.join('\n')}\n${await currentPage().locator('body').innerText()}`);
        throw failure;
      });
      failed = false;
    });
}

export const press = (scope, name) => scope.getByRole('button', { name, exact: true }).click();

/** Waits until an element that matches the selector contains the text. */
export const waitForText = (page, selector, hasText) => page.locator(selector).filter({ hasText }).first().waitFor();

export const row = (group) => `#groups tr[data-key="${group}"]`;

export async function signIn(page, token) {
  await press(page, 'Sign in');
  await page.getByLabel('Token').fill(token);
  await page.keyboard.press('Enter');
}

/** Asserts that the page passes the automated WCAG 2.2 AA checks and does not scroll horizontally. */
export async function assertAccessible(page) {
  await page.evaluate(axe.source);
  const { violations } = await page.evaluate(() => window.axe.run({ runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'] }));
  assert.deepEqual(violations.flatMap(({ id, nodes }) => nodes.map((node) => `${id}: ${node.html} ${node.failureSummary}`)), []);
  const tooWide = await page.evaluate(() =>
    [document.documentElement, ...document.querySelectorAll('dialog[open]')].filter((element) => element.scrollWidth > element.clientWidth).length);
  assert.equal(tooWide, 0, 'the page must not scroll horizontally');
}

/** Checks accessibility with the given viewport and theme. Saves a screenshot if name and BATON_SCREENSHOTS are set. */
export async function checkAppearance(page, name, { viewport = WIDE, colorScheme = 'light', fullPage = false } = {}) {
  await page.setViewportSize(viewport);
  await page.emulateMedia({ colorScheme });
  await page.mouse.move(0, 0);
  // The timeline is redrawn one frame after it has been measured.
  for (let frames = 0; frames < 3; frames++) await page.evaluate(() => new Promise(requestAnimationFrame));
  await assertAccessible(page);
  const directory = process.env.BATON_SCREENSHOTS;
  if (name && directory) await page.screenshot({ path: join(directory, `status-${name}.png`), fullPage });
  await page.setViewportSize(WIDE);
  await page.emulateMedia({ colorScheme: 'light' });
}
