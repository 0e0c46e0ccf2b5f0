// Builds DOM nodes. Strings only ever become text nodes, never markup.

/** @typedef {Node | string | false | null | undefined} Child Values that are neither a node nor a text are left out. */

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Record<string, string>} [attributes]
 * @param {Child[]} children
 */
export function element(tag, attributes = {}, ...children) {
  const node = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) node.setAttribute(name, value);
  for (const child of children) if (child) node.append(child);
  return node;
}

/**
 * A double click acts once, even if another button has moved under the pointer. With `data-repeats`, each click counts.
 * @param {Child} label
 * @param {(button: HTMLButtonElement) => unknown} action
 * @param {Record<string, string>} [attributes]
 */
export function button(label, action, attributes = {}) {
  const node = element('button', { type: 'button', part: 'button', ...attributes }, label);
  node.addEventListener('click', ({ detail: clicks }) => (clicks < 2 || 'repeats' in node.dataset) && action(node));
  return node;
}

/**
 * A user's text, isolated so that its writing direction does not affect its neighbours.
 * @param {string} text
 * @param {Record<string, string>} [attributes]
 */
export const isolated = (text, attributes) => element('bdi', attributes, text);

/**
 * Screen readers announce a live region whenever it is written, also with the same text.
 * @param {Node} node
 * @param {string} text
 */
export function setText(node, text) {
  if (node.textContent !== text) node.textContent = text;
}

/** Safari reports the key that ends a composition with this code, after `isComposing` has become false. */
const IME_KEY_CODE = 229;

/**
 * Whether a key belongs to an input method, which takes Enter to confirm a word and Escape to drop it.
 * @param {KeyboardEvent} event
 */
export const isComposing = event => event.isComposing || event.keyCode === IME_KEY_CODE;

/** On a touch screen the keyboard appears when a field gets the focus, and has no Shift+Enter. */
export const isTouchScreen = () => matchMedia('(pointer: coarse)').matches;

/**
 * Replaces the selection. Only `execCommand` keeps the field's undo history.
 * @param {HTMLTextAreaElement} input
 * @param {string} text
 */
export function typeInto(input, text) {
  input.focus();
  if (input.readOnly || document.execCommand('insertText', false, text)) return;
  input.setRangeText(text, input.selectionStart, input.selectionEnd, 'end');
  input.dispatchEvent(new Event('input'));
}

/** The outermost window that this page may access. A frame has no focus of its own until the user clicks into it. */
export function outerWindow() {
  let outer = /** @type {Window} */ (window);
  while (outer.frameElement) outer = outer.parent;
  return outer;
}

/** Whether the user works in this window. */
export const isAttended = () => !document.hidden && outerWindow().document.hasFocus();

/** @param {import('../text/words.js').Words} words In a language that is written from left to right, the page's direction applies. */
export const frameAttributesOf = ({ language, isRightToLeft }) =>
  ({ part: 'frame', class: 'frame', lang: language, ...(isRightToLeft && { dir: 'rtl' }) });
