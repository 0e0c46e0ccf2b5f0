// Chromium, and a fresh page with its own mock gateway for each case.

import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { chromium } from 'playwright-core';
import { Gateway, ORIGIN } from './gateway.mjs';

// A fresh page costs the headless shell a quarter of what it costs the whole browser.
const executablePath = process.env.PATH.split(delimiter).map(folder => join(folder, 'chromium-headless-shell')).find(existsSync);
assert.ok(executablePath, 'chromium-headless-shell is missing; run tests/install.sh media, or pass --without-browser.');
export const browser = await chromium.launch({ executablePath, args: ['--disable-gpu', '--disable-quic'] });

export async function inFreshPage(play) {
  const context = await browser.newContext({ viewport: { width: 600, height: 600 } });
  context.setDefaultTimeout(10000);
  const page = await context.newPage();
  const gateway = new Gateway();
  const errors = [];
  page.on('pageerror', error => errors.push(error.message));
  const part = (name, hasText) => page.locator(`[part~="${name}"]`, { hasText });
  const open = async (html = '<actor-cluster-room room="lobby"></actor-cluster-room>', routes = {}) => {
    await gateway.attach(page, `${html}<script type="module" src="/actor-cluster-room.js"></script>`);
    for (const [path, handler] of Object.entries(routes)) await page.route(ORIGIN + path, handler);
    await page.goto(ORIGIN);
  };
  const say = async text => {
    await part('input').fill(text);
    await part('input').press('Enter');
  };
  try {
    await play({ page, gateway, errors, part, open, say, room: page.locator('actor-cluster-room') });
    assert.deepEqual(errors, []);
  } finally {
    await context.close();
  }
}
