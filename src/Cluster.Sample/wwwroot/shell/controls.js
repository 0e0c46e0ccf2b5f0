// Small parts of the pages' forms.

import { attempt } from '../page.js';

export { isComposing } from '../room/dom.js';

/**
 * @template {HTMLElement} Found
 * @param {string} id
 * @param {new () => Found} type
 */
export function byId(id, type) {
  const found = document.getElementById(id);
  if (!(found instanceof type)) throw new Error(`The page has no ${type.name} #${id}.`);
  return found;
}

/** @param {string} id */
export const field = id => byId(id, HTMLInputElement);

/**
 * Runs the action in place of the browser's, and shows why it has failed.
 * @param {string} id Of a button or a form.
 * @param {() => unknown} action
 */
export function onUse(id, action) {
  const target = byId(id, HTMLElement);
  let isSubmitting = false;
  target.addEventListener(target instanceof HTMLFormElement ? 'submit' : 'click', async event => {
    event.preventDefault();
    if (isSubmitting) return;
    isSubmitting = target instanceof HTMLFormElement;
    await attempt(action);
    isSubmitting = false;
  });
}

/**
 * Names a button that shows only an icon.
 * @param {HTMLElement} button
 * @param {string} label
 * @param {string} [icon]
 */
export function labelIcon(button, label, icon = button.dataset.icon) {
  button.ariaLabel = button.title = label;
  button.dataset.icon = icon;
}
