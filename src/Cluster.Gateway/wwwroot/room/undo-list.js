// A dialog that lists people, each with a button that undoes what was done to them: one's blocks, or a room's bans.

import { showDialog } from './dialog.js';
import { button, element, isolated } from './dom.js';

/**
 * @typedef {object} UndoList
 * @property {string} title
 * @property {string} label Of the buttons.
 * @property {string[]} users
 * @property {(user: string) => Promise<unknown> | null} undo Null if it could not be queued. The caller reports a failure.
 */

/**
 * A line stays in its place once it is undone, so that no other moves under the pointer.
 * @param {Element} opener
 * @param {import('../store/profiles.js').Profiles} profiles
 * @param {import('../text/words.js').Words} words
 * @param {UndoList} list
 */
export async function showUndoList(opener, profiles, words, { title, label, users, undo }) {
  for (const user of users) profiles.want(user);
  await profiles.loaded();
  const lines = users.map(user => {
    const name = profiles.nameOf(user, words);
    /** @type {HTMLElement} */
    const line = element('li', {}, isolated(name), button(label, node => {
      const show = (/** @type {boolean} */ isUndone) => {
        line.classList.toggle('undone', node.disabled = isUndone);
        node.textContent = isUndone ? words.t('Lifted') : label;
        node.ariaLabel = `${node.textContent}: ${name}`;
      };
      const outcome = undo(user);
      show(outcome !== null);
      outcome?.catch(() => show(false));
    }, { class: 'plain', 'aria-label': `${label}: ${name}` }));
    return { name, line };
  }).sort((one, other) => one.name.localeCompare(other.name, words.locale)).map(({ line }) => line);
  showDialog(opener, title, words,
    lines.length > 0 ? element('ul', { class: 'undo-list' }, ...lines) : element('p', { class: 'empty' }, words.t('Nobody.')));
}
