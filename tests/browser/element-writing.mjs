// The text box: its suggestions, its files and its size, and the way to it by keyboard.

import assert from 'node:assert/strict';

export const writingCases = {
  async 'suggestions follow a whole name, end when the cursor leaves it, and the box names who is mentioned'({ open, part, page }) {
    await open();
    await part('input').pressSequentially('Hello there @Bob Bu');
    await page.getByRole('option', { name: 'Bob Builder' }).waitFor();
    assert.equal(await part('mentioned-names').textContent(), 'Mentions Bob Builder'); // His id is a whole name too.
    await part('input').press('Tab');
    assert.equal(await part('input').inputValue(), 'Hello there @Bob Builder ');

    await part('input').fill('Hello there @bu');
    await page.getByRole('option').waitFor();
    assert.equal(await part('mentioned-names').textContent(), '');
    await part('input').evaluate(input => input.setSelectionRange(5, 5));
    await part('input').press('Enter');
    await part('message', 'Hello there @bu').waitFor();
  },

  async 'a file is refused during an edit'({ gateway, open, part, page }) {
    gateway.store({ user: 'ann', text: 'mine' });
    await open();
    await part('message').waitFor();
    await part('input').press('ArrowUp');
    await page.locator('input[type=file]').setInputFiles({ name: 'a.txt', mimeType: 'text/plain', buffer: Buffer.from('ab') });
    await part('error', 'Save or cancel your edit first.').waitFor();
    assert.equal(await part('chip', 'a.txt').count(), 0);
  },

  async 'the history is one stop of the Tab key, and the focused message offers its controls'({ gateway, open, part, page }) {
    for (let count = 0; count < 35; count++) gateway.store({ text: `https://example.org/${count}`, reactions: { '👍': ['bob'] } });
    await open();
    await part('message', 'org/34').waitFor();
    const focused = () => page.evaluate(() => document.activeElement.shadowRoot.activeElement.textContent);
    await page.keyboard.press('Tab');
    assert.match(await focused(), /Bob Builder.*org\/34/);
    await page.keyboard.press('ArrowUp');
    await page.keyboard.press('Tab');
    assert.equal(await focused(), 'https://example.org/33');
    for (let presses = 0; presses < 12 && !await part('input').evaluate(input => input.matches(':focus')); presses++) {
      await page.keyboard.press('Tab');
    }
    assert.ok(await part('input').evaluate(input => input.matches(':focus')));
  },

  async 'the text box grows without field-sizing'({ open, part, page }) {
    await page.addInitScript('CSS.supports = () => false');
    await open();
    await part('input').evaluate(input => { input.style.fieldSizing = 'fixed'; });
    const heightOf = async text => part('input').fill(text).then(async () => (await part('input').boundingBox()).height);
    const [one, three, again] = [await heightOf('a'), await heightOf('a\nb\nc'), await heightOf('a')];
    assert.ok(three > one + 30 && again === one, `${[one, three, again]}`);
  },
};
