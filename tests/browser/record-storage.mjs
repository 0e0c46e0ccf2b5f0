// Prints what the element leaves in localStorage when its page is closed with unsent work. tests/releases/record.sh runs it.
//   SDK_MODULES=THE_RELEASES_WWWROOT node record-storage.mjs

import { browser, inFreshPage } from './page.mjs';

try {
  await inFreshPage(async ({ gateway, open, say, part, page }) => {
    gateway.fill(1);
    gateway.store({ user: 'ann', text: 'mine' });
    gateway.handlers.say = ({ text }) => (text === 'rejected' ? { code: 'Filtered', message: 'Not here.' } : null);
    await open();
    await part('message', 'mine').waitFor();
    gateway.handlers.edit = () => null;
    await part('input').press('ArrowUp');
    await say('edited without a reply');
    await gateway.frame({ cmd: 'edit' });
    await say('rejected');
    await part('button', 'Retry').waitFor();
    await say('sent without a reply');
    await gateway.frame({ cmd: 'say', text: 'sent without a reply' });
    await say('Grüße behind it');
    await part('pending', 'Grüße behind it').waitFor();
    await part('input').fill('a draft');
    const storage = await page.evaluate(() => ({ ...localStorage }));
    const { outboxKey } = gateway.commands('say').at(-1);
    console.log(JSON.stringify({ at: Date.now(), outboxKey, storage }, null, 2));
  });
} finally {
  await browser.close();
}
