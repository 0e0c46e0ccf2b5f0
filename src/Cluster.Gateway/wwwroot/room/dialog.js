// A modal dialog of the room view.

import { button, element, isolated } from './dom.js';

/**
 * @param {Element} opener It may be drawn again meanwhile, so the dialog does not belong to it.
 * @param {string} title
 * @param {import('../text/words.js').Words} words
 * @param {Node[]} content
 */
export function showDialog(opener, title, { t }, ...content) {
  const close = button('×', () => dialog.close(), { 'aria-label': t('Close') });
  /** @type {HTMLDialogElement} */
  const dialog = element('dialog', { part: 'dialog', 'aria-label': title },
    element('div', { class: 'title' }, isolated(title), close), ...content);
  dialog.addEventListener('close', () => dialog.remove());
  dialog.addEventListener('click', ({ target, detail }) => target === dialog && detail < 2 && dialog.close());
  opener.closest('.frame')?.append(dialog);
  dialog.showModal();
  return dialog;
}
