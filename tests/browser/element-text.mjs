// Formatted texts, emoji, an assistant's states, and the lines that the room merges.

import assert from 'node:assert/strict';
import { ORIGIN } from './gateway.mjs';

const ROOM = '<actor-cluster-room room="lobby" markdown threads style="height: 560px"></actor-cluster-room>';

export const textCases = {
  async 'a table that streams moves none of the lines above it, nor a selection'({ gateway, open, part, page }) {
    gateway.store({ text: 'What does it cost?' });
    const { seq } = gateway.store({ text: '', stream: 'open' });
    await open(ROOM);
    const grow = text => gateway.send({ op: 'grow', room: 'lobby', of: seq, text });
    await part('message', 'cost').waitFor();
    gateway.send({ op: 'grow', room: 'lobby', of: seq, text: '## Plans\n1. Free\n   - no support\n\nIn detail:\n\n', replace: true });
    await page.getByText('In detail').waitFor();
    await page.getByText('Plans').selectText();
    const places = () => Promise.all(['What does', 'Plans', 'no support'].map(text => page.getByText(text).evaluate(line => {
      const range = document.createRange();
      range.selectNodeContents(line);
      return `${range.getBoundingClientRect().x} ${range.getBoundingClientRect().y}`;
    })));
    const before = await places();
    for (const piece of '| Plan | Price per month |\n|:--|--:|\n| Free | 0 |\n| A large team | <b>12</b> |'.match(/[^]{1,5}/g)) {
      grow(piece);
      await page.evaluate(() => new Promise(resolve => setTimeout(() => requestAnimationFrame(resolve), 20)));
      assert.deepEqual(await places(), before);
    }
    await page.getByRole('cell', { name: '<b>12</b>' }).waitFor();
    assert.deepEqual(await page.getByRole('columnheader').allTextContents(), ['Plan', 'Price per month']);
    assert.equal(await page.evaluate(() => `${getSelection()}`.trim()), 'Plans');
  },

  async 'a wide table scrolls, and keeps its columns readable'({ gateway, open, page }) {
    const row = (...cells) => `|${cells.join('|')}|\n`;
    const prose = 'A sentence of about a dozen words, which explains the row.';
    gateway.store({ text: row(...'abcdef') + row(...'------') + row(prose, ...Array(5).fill('2027-02-01')) });
    await page.setViewportSize({ width: 390, height: 600 });
    await open(ROOM);
    await page.getByText('Bob Builder').waitFor();
    assert.ok(await page.getByRole('cell').first().evaluate(cell => cell.offsetHeight > 0 && cell.offsetHeight < 70));
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
  },

  async 'the actions of a tall message stay in sight, and a link to a room opens in place'({ gateway, open, part, page }) {
    gateway.store({ text: `${'line\n'.repeat(60)}${ORIGIN}/#room=other https://example.org` });
    await open(ROOM.replace('threads', 'links'));
    await page.getByText('Bob Builder').waitFor();
    await page.getByRole('link').first().hover();
    const { y } = await part('actions').boundingBox();
    assert.ok(y >= 0 && y < 500, `${y}`);
    assert.deepEqual(await page.getByRole('link').evaluateAll(links => links.map(({ target }) => target)), ['_self', '_blank']);
  },

  async 'all emoji are loaded when first needed, by a search or a code'({ gateway, open, part, page, say }) {
    const loads = [];
    page.on('request', request => request.url().includes('vendor/emoji') && loads.push(request.url()));
    gateway.store({ text: 'at 10:30:45' });
    await open(ROOM);
    await part('message').waitFor();
    assert.deepEqual(loads, []);
    await say('Done :tada: `:tada:` :no_such:');
    await part('message', 'Done 🎉 :tada: :no_such:').waitFor();
    await part('emoji').click();
    await page.getByRole('searchbox').fill('OTTER');
    await page.getByRole('button', { name: '🦦' }).click();
    await part('input').pressSequentially(' :rocke');
    await page.getByRole('option').first().click();
    assert.equal((await part('input').inputValue()).trim(), '🦦 🚀');
    assert.equal(loads.length, 1);
  },

  async 'the room shows an answer that is queued, failed or cancelled'({ gateway, open, part }) {
    const states = ['cancelled', 'failed', 'queued'];
    gateway.profiles = [{ user: 'bob', displayName: 'Helper', bot: true }];
    gateway.handlers.answers = ({ seqs }) => ({ answers: seqs.map(seq => ({ seq, user: 'bob', state: states[seq - 1] })) });
    for (const state of states) gateway.store({ user: 'ann', text: `@Helper ${state}?` });
    gateway.store({ kind: 'joined' });
    await open(ROOM);
    for (const text of ['of Helper was cancelled', 'Helper could not answer', 'Waiting for Helper']) await part('answer', text).waitFor();
    gateway.post({ text: '', stream: 'open', reply: 3, answers: 3 });
    await part('answer', 'Waiting').waitFor({ state: 'detached' });
  },

  async 'joins and leaves share a line, and a reply whose thread has expired stays in the room'({ gateway, open, part }) {
    gateway.fill(1);
    for (const user of ['bob', 'eve', 'kim']) gateway.store({ kind: 'joined', user });
    gateway.store({ kind: 'left', user: 'lee' });
    gateway.store({ text: 'Late answer', reply: 1 });
    gateway.handlers.history = ({ before = 7 }) => ({ head: 6, items: gateway.itemsOf().slice(1, before - 1) });
    gateway.handlers.threads = () => ({ threads: [] });
    await open(ROOM);
    await part('message', 'Late answer').waitFor();
    assert.match((await part('event').allTextContents()).join('\n'), /^Bob Builder, eve, and kim joined.*lee left$/);
  },
};
