// Puts the SDK's room view on a page.

import { View } from '../room/view.js';
import { names, words } from './names.js';

/**
 * @param {HTMLElement} host
 * @param {Omit<import('../room/view.js').ViewOptions, 'words' | 'hasMarkdown'>} options
 */
export function roomViewIn(host, options) {
  const view = new View(host.shadowRoot ?? host.attachShadow({ mode: 'open' }), { ...options, words, hasMarkdown: true });
  names.addEventListener('change', () => view.update());
  return view;
}
