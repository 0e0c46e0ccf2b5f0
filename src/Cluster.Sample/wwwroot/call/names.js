// The names of the conferences that the pages make. Any user who knows a name can join, so it has a random part.

import { locale } from '../language.js';

const TITLE_MAX = 40;
const RANDOM_PART = / · [0-9a-f]{20}$/;

/** @param {string} title */
export function unguessable(title) {
  const random = Array.from(crypto.getRandomValues(new Uint8Array(10)), byte => byte.toString(16).padStart(2, '0')).join('');
  const clean = title.normalize('NFC').replace(/[\p{Cc}\p{Cf}\s]+/gu, ' ').slice(0, TITLE_MAX).toWellFormed().trim();
  return `${clean || 'Call'} · ${random}`;
}

/** @param {string} name */
export const titleOf = name => name.replace(RANDOM_PART, '');

/** @param {number} time Unix time in milliseconds. */
export const timeOf = time => new Date(time).toLocaleString(locale, { dateStyle: 'medium', timeStyle: 'short' });
