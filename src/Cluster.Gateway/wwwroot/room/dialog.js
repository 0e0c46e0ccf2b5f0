// The modal dialogs of the views.

import { button, element, isolated } from './dom.js';
import { iconButton } from './icons.js';

/** @import { Words } from '../text/words.js' */

/**
 * @param {Element} opener It may be drawn again meanwhile, so the dialog does not belong to it.
 * @param {string} title
 * @param {Words} words
 * @param {Node[]} content
 */
export function showDialog(opener, title, { t }, ...content) {
  /** @type {HTMLDialogElement} */
  const dialog = element('dialog', { part: 'dialog', 'aria-label': title },
    element('div', { class: 'title' }, isolated(title), iconButton('x', t('Close'), () => dialog.close())), ...content);
  dialog.addEventListener('close', () => dialog.remove());
  dialog.addEventListener('click', ({ target, detail }) => target === dialog && detail < 2 && dialog.close());
  opener.closest('.frame')?.append(dialog);
  dialog.showModal();
  return dialog;
}

/**
 * Resolves to 'yes' or 'no', or to '' if the user closes the dialog without choosing.
 * @param {Element} opener
 * @param {Words} words
 * @param {string} question
 * @param {string} yes
 * @param {string} [no]
 * @returns {Promise<string>}
 */
export function ask(opener, words, question, yes, no = words.t('Cancel')) {
  const choice = (/** @type {string} */ label, /** @type {string} */ value) =>
    button(label, () => dialog.close(value), { value, class: value === 'yes' ? 'primary' : 'plain' });
  const dialog = showDialog(opener, question, words, element('div', { class: 'choices' }, choice(no, 'no'), choice(yes, 'yes')));
  return new Promise(resolve => dialog.addEventListener('close', () => resolve(dialog.returnValue)));
}

/**
 * Without a secure context there is no clipboard, so the user gets the link to copy it.
 * @param {HTMLElement} opener
 * @param {Words} words
 * @param {string} link
 */
export async function copyLink(opener, words, link) {
  const { t } = words;
  try {
    await navigator.clipboard.writeText(link);
    opener.textContent = t('The link is copied.');
  } catch {
    const field = element('input', { readonly: '', value: link, 'aria-label': t('Copy a link') });
    showDialog(opener, t('Copy a link'), words, element('div', { class: 'choices' }, field));
    field.select();
  }
}
