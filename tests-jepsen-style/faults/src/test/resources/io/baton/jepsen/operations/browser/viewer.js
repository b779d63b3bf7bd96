// Keeps the status page open for a Java test. For each line of input, it prints what the page shows as one line of JSON.
// A line that is not empty names a file for a screenshot. The arguments are the page's origin and a token file.

import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { launch, openPage, signIn } from './browser.js';

const [origin, tokenFile] = process.argv.slice(2);
const browser = await launch();
// A small window leaves little to paint.
const page = await openPage(browser, origin, { reducedMotion: 'reduce', viewport: { width: 900, height: 120 } });
await signIn(page, readFileSync(tokenFile, 'utf8').trim());
for await (const path of createInterface({ input: process.stdin })) {
  if (path) await page.screenshot({ path, fullPage: true });
  console.log(JSON.stringify({ ...(await page.evaluate(() => window.shownHealth())), faults: page.faults.splice(0) }));
}
await browser.close();
