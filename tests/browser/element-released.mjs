// What a released element has left in localStorage (record-storage.mjs) is taken over by this one.

import assert from 'node:assert/strict';
import { existsSync, readFileSync, readdirSync } from 'node:fs';

const RELEASES = new URL('../releases/recorded/', import.meta.url);
const fileOf = release => new URL(`${release}/browser-storage.json`, RELEASES);
const releases = readdirSync(RELEASES).filter(release => existsSync(fileOf(release)));
assert.notEqual(releases.length, 0);

const takesOver = release => async ({ gateway, open, page, part }) => {
  const { at, outboxKey, storage } = JSON.parse(readFileSync(fileOf(release), 'utf8'));
  await page.clock.setSystemTime(at + 60000);
  await page.addInitScript(items => Object.assign(localStorage, items), storage);
  gateway.fill(1);
  gateway.store({ user: 'ann', text: 'mine' });
  await open();
  await gateway.frame({ cmd: 'say', text: 'Grüße behind it' });
  const sent = gateway.commands('say');
  assert.deepEqual(sent.map(({ text, seenSeq }) => [text, seenSeq]), [['sent without a reply', 2], ['Grüße behind it', 2]]);
  assert.equal(sent[0].outboxKey, outboxKey);
  const edit = { cmd: 'edit', seq: 2, text: 'edited without a reply' };
  if (JSON.stringify(storage).includes(edit.text)) await gateway.frame(edit);
  assert.equal(await part('input').inputValue(), 'a draft');
  await part('button', 'Retry').click();
  await gateway.frame({ cmd: 'say', text: 'rejected' });
};

export const releasedCases = Object.fromEntries(
  releases.map(release => [`the unsent messages and the draft of ${release} are taken over`, takesOver(release)]));
