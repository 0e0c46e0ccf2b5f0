// All emoji, with their short codes such as :tada: and the words by which they are found. They are loaded when first needed.

import { Signal } from '../store/signal.js';
import { folded } from './mentions.js';

/**
 * @typedef {object} Emoji
 * @property {string} emoji
 * @property {number} group
 * @property {boolean} hasTones
 * @property {string[]} codes
 * @property {string} label
 * @property {string[]} words
 */

const CODE = /(?<![\p{L}\p{N}:]):([a-z\d_+-]{1,60}):(?![\p{L}\p{N}])/gu;
/** @type {Record<string, () => Promise<{default: string}>>} */
const TRANSLATIONS = {
  de: () => import('../vendor/emoji-de.js'),
  fr: () => import('../vendor/emoji-fr.js'),
  ja: () => import('../vendor/emoji-ja.js'),
};

/** Raised when the short codes have been loaded. */
export const emojiSignal = new Signal();

/** @type {Map<string, string> | null} */
let byCode = null;
let isWanted = false;
/** @type {Map<string, Promise<Emoji[]>>} */
const loaded = new Map();

/** @param {string} language */
export function loadEmoji(language) {
  const loading = loaded.get(language) ?? read(language);
  loaded.set(language, loading);
  loading.catch(() => loaded.delete(language)); // The caller reports it, and may try again.
  return loading;
}

/** @param {string} language */
async function read(language) {
  const [english, translated] = await Promise.all([import('../vendor/emoji.js'), TRANSLATIONS[language.split('-')[0]]?.()]);
  const translations = translated?.default.split('\n') ?? [];
  const all = english.default.split('\n').map((line, index) => {
    const [emoji, group, tones, codes, ...names] = line.split('|');
    const own = translations[index]?.split('|') ?? [];
    const words = folded([codes, ...names, ...own].join(' ')).split(/[\s_:,]+/);
    return { emoji, group: Number(group), hasTones: tones !== '', codes: codes.split(' '), label: own[0] || names[0], words };
  });
  if (!byCode) emojiSignal.raise();
  byCode ??= new Map(all.flatMap(({ emoji, codes }) => codes.map(code => [code, emoji])));
  return all;
}

/**
 * Replaces the short codes of a text. They stay until the emoji are loaded.
 * @param {string} text
 */
export const withEmoji = text => text.replace(CODE, (typed, code) => {
  if (!isWanted) loadEmoji('en').catch(error => console.warn('The emoji could not be loaded.', error));
  isWanted = true;
  return byCode?.get(code) ?? typed;
});

/**
 * Returns a text with its emoji as characters and, if it has any, also as short codes.
 * @param {string} text
 */
export async function spellingsOf(text) {
  if (!/\p{Extended_Pictographic}|\p{Regional_Indicator}/u.test(text) && text.search(CODE) < 0) return [text];
  const plain = (/** @type {string} */ emoji) => emoji.replaceAll('\ufe0f', '');
  const codes = new Map((await loadEmoji('en')).map(({ emoji, codes: [code] }) => [plain(emoji), `:${code}:`]));
  const coded = Array.from(new Intl.Segmenter().segment(text), ({ segment }) => codes.get(plain(segment)) ?? segment).join('');
  return [...new Set([withEmoji(text), coded])];
}

/**
 * Returns the emoji whose code is what was typed, then those whose code begins with it, and then those that have such words.
 * @param {Emoji[]} all
 * @param {string} typed
 */
export function findEmoji(all, typed) {
  const wanted = folded(typed).replace(/^:|:$/g, '');
  const parts = wanted.split(/[\s_]+/);
  const rankOf = (/** @type {Emoji} */ { emoji, codes, words }) => [
    emoji === typed || codes.includes(wanted),
    codes.some(code => code.startsWith(wanted)),
    parts.every(part => words.includes(part)),
    parts.every(part => words.some(word => word.startsWith(part))),
  ].indexOf(true);
  return all.map(one => ({ one, rank: rankOf(one) })).filter(({ rank }) => rank >= 0).sort((a, b) => a.rank - b.rank).map(({ one }) => one);
}

/**
 * @param {Emoji} entry
 * @param {string} tone A skin tone's modifier; empty for none.
 */
export const toned = ({ emoji, hasTones }, tone) => (hasTones && tone ? emoji.replace(/^(.)\ufe0f?/u, `$1${tone}`) : emoji);
