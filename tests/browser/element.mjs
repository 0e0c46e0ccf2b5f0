// Runs the cases of <actor-cluster-room> in Chromium, each in a fresh page with its own mock gateway.
//   node element.mjs [a part of a case's name]

import { runCases } from './cases.mjs';
import { chatCases } from './element-chat.mjs';
import { embeddingCases } from './element-embedding.mjs';
import { historyCases } from './element-history.mjs';
import { inboxCases } from './element-inbox.mjs';
import { outboxCases } from './element-outbox.mjs';
import { releasedCases } from './element-released.mjs';
import { storeCases } from './element-store.mjs';
import { teamCases } from './element-team.mjs';
import { textCases } from './element-text.mjs';
import { writingCases } from './element-writing.mjs';
import { browser, inFreshPage } from './page.mjs';

try {
  const cases = Object.entries({
    ...chatCases, ...teamCases, ...historyCases, ...embeddingCases, ...outboxCases, ...inboxCases, ...storeCases, ...releasedCases,
    ...textCases, ...writingCases,
  });
  await runCases(Object.fromEntries(cases.filter(([name]) => name.includes(process.argv[2] ?? ''))), inFreshPage);
} finally {
  await browser.close();
}
