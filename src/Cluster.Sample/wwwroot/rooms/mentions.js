// Whom a text mentions, by the rule with which the server counts mentions.

/** @typedef {{user: string, name: string}} Person */

const MENTIONS_MAX = 50;

/**
 * The longest name wins: "@Ann Lee" does not mean Ann. Scripts without case, such as Japanese, put no space after a name.
 * @param {string} text
 * @param {() => Person[]} people Called only if the text may have a mention.
 * @returns {{user: string, from: number, to: number}[]}
 */
export function mentionsIn(text, people) {
  const marks = [...text.matchAll(/(?<![a-z\d])[@＠]/gi)].slice(0, MENTIONS_MAX);
  if (marks.length === 0) return [];
  const spellings = people()
    .flatMap(({ user, name }) => [user.replace(/^@/, ''), user.replace(/(?<=.)@[^@]*$/, ''), name].map(spelling => ({ user, spelling })))
    .sort((one, other) => other.spelling.length - one.spelling.length);
  let end = 0;
  return marks.flatMap(({ index }) => {
    const found = index < end ? undefined : spellings.find(({ spelling }) => standsAt(text, index + 1, spelling));
    if (!found) return [];
    end = index + 1 + found.spelling.length;
    return [{ user: found.user, from: index, to: end }];
  });
}

/**
 * @param {string} text
 * @param {number} at
 * @param {string} name
 */
const standsAt = (text, at, name) => name !== '' && text.slice(at, at + name.length).toLowerCase() === name.toLowerCase()
  && !/[\p{Ll}\p{Lu}\p{Nd}_]/u.test(text[at + name.length] ?? '');

/**
 * As searches compare texts: without case, width and accents.
 * @param {string} text
 */
export const folded = text => text.normalize('NFKD').replace(/[\u0300-\u036f]/g, '').toLowerCase().replaceAll('ß', 'ss').trim();
