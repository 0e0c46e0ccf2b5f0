// Chromium, and what the checks of the packages do with a page that has the room element.

import assert from 'node:assert/strict';
import { execSync } from 'node:child_process';
import { chromium } from 'playwright-core';

const executablePath = execSync('command -v chromium-headless-shell').toString().trim();
export const browser = await chromium.launch({ executablePath });

/** Opens a tab, by default with cookies of its own. */
export async function newPage(url, context = null) {
  const page = await (context ?? await browser.newContext({ ignoreHTTPSErrors: true })).newPage();
  page.on('pageerror', error => assert.fail(error));
  await page.goto(url);
  return page;
}

export async function say(page, text) {
  await page.locator('[part~=input]').fill(text);
  await page.locator('[part~=input]').press('Enter');
}

export const connected = page => page.waitForFunction(() => document.querySelector('actor-cluster-room')?.client?.node).then(() => page);
export const sees = (page, text, part = 'message') => page.locator(`[part~=${part}]`, { hasText: text }).first().waitFor();
export const client = (page, use) => page.evaluate(`(${use})(document.querySelector('actor-cluster-room').client)`);
