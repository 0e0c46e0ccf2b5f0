// Puts the SDK's room view on a page.

import { View } from '../room/view.js';
import { words } from './names.js';

/**
 * @param {HTMLElement} host
 * @param {Omit<import('../room/view.js').ViewOptions, 'words' | 'hasMarkdown'>} [options]
 */
export const roomViewIn = (host, options) =>
  new View(host.shadowRoot ?? host.attachShadow({ mode: 'open' }), { ...options, words, hasMarkdown: true });
