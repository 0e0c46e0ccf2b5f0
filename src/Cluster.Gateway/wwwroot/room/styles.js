// The views' styles. A constructed style sheet needs no second request, and no exception in a content security policy.

import { BASE_CSS } from './styles/base.js';
import { COMPOSER_CSS } from './styles/composer.js';
import { MESSAGES_CSS } from './styles/messages.js';
import { ROOM_CSS } from './styles/room.js';

/** @type {Map<string, CSSStyleSheet>} */
const sheets = new Map();

/** Returns a sheet that all elements share. */
export function styleSheet(css = BASE_CSS + ROOM_CSS + MESSAGES_CSS + COMPOSER_CSS) {
  const known = sheets.get(css);
  if (known) return known;
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(css);
  sheets.set(css, sheet);
  return sheet;
}
