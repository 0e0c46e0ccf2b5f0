// Finds the users whom a text mentions, by the server's rules (docs/search.md).

import { codeIn } from './code.js';

/** @import { UserProfile } from '../actor-cluster-client.js' */

const SIGNS_MAX = 100;
/** Scripts that put no space after a name. */
export const UNSPACED = /[\u0e00-\u109f\u1780-\u17ff\u3000-\u9fff\uac00-\ud7ff\uf900-\ufaff\uff66-\uff9f\u{20000}-\u{3ffff}]/u;
const KATAKANA = /[\u30a1-\u30fa\u30fc]/;
/** Before a letter or digit, these continue a name, a mail address or a package's name. */
const JOINERS = '-./@\u2010\u2011\u200c\u200d';
/** A URL, or a host name with a path. */
const ADDRESS = /(?:(?<![a-z])[a-z]+:\/\/|(?<![@＠\w.-])(?:[a-z\d-]+\.)+[a-z]{2,}(?::\d+)?\/)[^\s<>"`()、。「」（），！？]*/gi;

/** @param {string} text */
export const hasAtSign = text => /[@＠]/.test(text);

/**
 * The longest name wins: "@Ann Lee" does not mean Ann. All users who have that name are meant.
 * @param {string} text
 * @param {() => UserProfile[]} people Called only if the text may have a mention.
 * @returns {{users: string[], from: number, to: number}[]}
 */
export function mentionsIn(text, people) {
  if (!hasAtSign(text)) return [];
  const prose = proseOf(text);
  const signs = [...prose.matchAll(/[@＠]/g)].slice(0, SIGNS_MAX).map(({ index }) => index);
  const names = namesOf(people());
  const lengths = [...new Set([...names.keys()].map(name => name.length))].sort((one, other) => other - one);
  let to = 0;
  return signs.flatMap(from => {
    if (from < to || !isStart(prose, from)) return [];
    const usersOf = (/** @type {number} */ length) => names.get(comparable(prose.slice(from + 1, from + 1 + length)));
    const length = lengths.find(one => from + one < prose.length && usersOf(one) && isEnd(prose, from, from + 1 + one));
    if (length === undefined) return [];
    to = from + 1 + length;
    return [{ users: [...usersOf(length) ?? []], from, to }];
  });
}

/**
 * Normalizes a text for searching, which ignores case, character width and accents.
 * @param {string} text
 */
export const folded = text => text.normalize('NFKD').replace(/[\u0300-\u036f]/g, '').toLowerCase().replaceAll('ß', 'ss').trim();

/**
 * Normalizes a name for matching mentions, which ignores case and character width.
 * @param {string} text
 */
const comparable = text => text.normalize('NFKC').toLowerCase().replaceAll('’', "'");

/**
 * The text with line breaks in place of its code and its addresses, which mention nobody.
 * @param {string} text
 */
function proseOf(text) {
  let prose = '';
  for (const { from, to } of codeIn(text)) prose += text.slice(prose.length, from) + '\n'.repeat(to - from);
  return (prose + text.slice(prose.length)).replace(ADDRESS, address => '\n'.repeat(address.length));
}

/** @param {UserProfile[]} people */
function namesOf(people) {
  /** @type {Map<string, Set<string>>} */
  const names = new Map();
  for (const { user, displayName } of people) {
    for (const name of [user, displayName].map(spelling => comparable(spelling).replace(/^@+/, ''))) {
      if (name !== '') names.set(name, (names.get(name) ?? new Set()).add(user));
    }
  }
  return names;
}

/** @param {string} text */
const firstOf = text => [...text.slice(0, 2)][0] ?? '';
/** @param {string} text */
const lastOf = text => [...text.slice(-2)].at(-1) ?? '';
/** @param {string} character */
const isOfSpacedWord = character => /[\p{L}\p{Nd}]/u.test(character) && !UNSPACED.test(character);

/**
 * Whether the at sign at this index can start a mention. It cannot in a mail address.
 * @param {string} text
 * @param {number} sign
 */
function isStart(text, sign) {
  let end = sign;
  while (end > 0 && /[\p{M}_]/u.test(text[end - 1])) end--;
  return !isOfSpacedWord(lastOf(text.slice(0, end)));
}

/**
 * Whether the name between an at sign and `end` is not just the beginning of a longer one.
 * @param {string} text
 * @param {number} sign
 * @param {number} end
 */
function isEnd(text, sign, end) {
  const rest = text.slice(end);
  const next = firstOf(rest);
  const last = lastOf(text.slice(0, end));
  if (next === '') return true;
  if (/\p{M}/u.test(next)) return false;
  if (next === '_') return isEmphasised(text, sign) && !isOfSpacedWord(firstOf(rest.replace(/^_+/, '')));
  if (JOINERS.includes(next)) return !isOfSpacedWord(firstOf(rest.slice(1)));
  if (!/[\p{L}\p{Nd}]/u.test(next)) return true;
  if (/\p{Nd}/u.test(next) || (KATAKANA.test(last) && KATAKANA.test(next))) return false;
  return UNSPACED.test(last) || UNSPACED.test(next);
}

/**
 * An underscore at the beginning of a word has opened Markdown's emphasis. Otherwise one is part of the name.
 * @param {string} text
 * @param {number} sign
 */
function isEmphasised(text, sign) {
  const underscore = text.lastIndexOf('_', sign);
  return underscore > text.lastIndexOf('\n', sign) && isStart(text, underscore);
}
