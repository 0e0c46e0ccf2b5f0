// What a text box completes: mentions and the short codes of emoji. A field for one person completes their name.

import { isOpaque, namesOf, shortId } from '../store/profiles.js';
import { codeIn } from '../text/code.js';
import { findEmoji, loadEmoji, withEmoji } from '../text/emoji.js';
import { folded } from '../text/mentions.js';
import { ranked } from '../text/ranking.js';
import { Completion } from './completion.js';
import { isolated, typeInto } from './dom.js';

/** @import { UserProfile } from '../actor-cluster-client.js' */
/** @import { Words } from '../text/words.js' */

const MENTION = /(?<=(?:^|[^a-z\d])[@＠])(?:[^\s@＠]+ ){0,3}[^\s@＠]*$/i;
/** Small letters only, so that Enter after ":-D" or ":DD" sends the message. */
const SHORT_CODE = /(?<=^|\s):(?:[a-z\d_]{2}[a-z\d_+-]{0,58}|[+-]1)$/;
const WHOLE_CODE = /(?<=^|\s):[a-z\d_+-]{1,60}:$/;
/** The patterns are tried on this much of a text's end. */
const TAIL = 70;

/**
 * @param {HTMLTextAreaElement} input
 * @param {(text: string) => Promise<UserProfile[]>} findPeople
 * @param {Words} words
 */
export function completeText(input, findPeople, words) {
  const replace = (/** @type {string} */ typed, /** @type {string} */ text) => {
    input.setSelectionRange(input.selectionStart - typed.length, input.selectionStart);
    typeInto(input, text);
  };
  /** @type {(before: string, pattern: RegExp) => string | undefined} */
  const codeOf = (before, pattern) => {
    const code = pattern.exec(before.slice(-TAIL))?.[0];
    return code && [...codeIn(`${before}\``)].some(({ to }) => to >= before.length) ? undefined : code;
  };
  new Completion(input, async before => {
    const [name, code] = [MENTION.exec(before.slice(-TAIL))?.[0], codeOf(before, SHORT_CODE)];
    if (name !== undefined && code === undefined) {
      const people = await findPeople(name);
      const isWhole = (/** @type {UserProfile} */ { user, displayName }) => [user, displayName].map(folded).includes(folded(name));
      return (name.endsWith(' ') && people.some(isWhole) ? [] : people).map((person, _, all) => ({
        content: labelOf(person, !isUnique(person, all)),
        take: () => replace(name, `${spellingOf(person, all).replace(/^@/, '')} `),
        isTyped: person.user === name || (name.includes(' ') && isWhole(person)),
      }));
    }
    return code === undefined ? [] : findEmoji(await loadEmoji(words.language), code).map(({ emoji, codes }) => ({
      content: [`${emoji} :${codes.find(one => one.startsWith(code.slice(1))) ?? codes[0]}:`],
      take: () => replace(code, `${emoji} `),
    }));
  }, words.t('Suggestions'));
  input.addEventListener('input', event => {
    const code = Object(event).data === ':' && codeOf(input.value.slice(0, input.selectionStart), WHOLE_CODE);
    if (code && withEmoji(code) !== code) replace(code, withEmoji(code));
  });
}

/**
 * Returns a function that gives the id of the chosen person, or else what was typed.
 * @param {HTMLInputElement} input
 * @param {() => import('../actor-cluster-client.js').ClusterClient} client
 * @param {Words} words
 * @param {() => UserProfile[]} others Further people, such as authors who have no account.
 */
export function completePerson(input, client, words, others = () => []) {
  /** @type {UserProfile | undefined} */
  let chosen;
  const userOf = () => (chosen && folded(chosen.displayName) === folded(input.value.trim()) ? chosen.user : input.value.trim());
  new Completion(input, async () => {
    const text = input.value.trim().replace(/^@/, '');
    const shown = ranked(others(), text, namesOf).filter(({ rank }) => rank < Infinity).map(({ one }) => one);
    const people = text ? [...(await client().searchUsers(text)).profiles, ...shown] : [];
    const found = ranked([...new Map(people.map(one => [one.user, one])).values()], text, namesOf).map(({ one }) => one);
    if (found.length === 1 && folded(found[0].displayName) === folded(text)) [chosen] = found;
    return found.map((person, _, all) => ({
      content: labelOf(person, !isOpaque(person.user) || !isUnique(person, all)),
      take: () => {
        input.value = (chosen = person).displayName;
        input.dispatchEvent(new Event('change', { bubbles: true }));
      },
      isTyped: person.user === userOf(),
    }));
  }, words.t('People'));
  return userOf;
}

/**
 * Two people may have the same display name; they never have the same id.
 * @param {UserProfile} person
 * @param {UserProfile[]} all
 */
export const isUnique = ({ displayName, ambiguous }, all) =>
  !ambiguous && all.filter(other => other.displayName === displayName).length === 1;

/**
 * A name mentions all who have it. That is better than an id which no reader knows.
 * @param {UserProfile} person
 * @param {UserProfile[]} all
 */
const spellingOf = (person, all) => (isUnique(person, all) || isOpaque(person.user) ? person.displayName : person.user);

/**
 * @param {UserProfile} person
 * @param {boolean} withId
 */
const labelOf = ({ user, displayName }, withId) =>
  [isolated(displayName), ' ', withId && displayName !== user ? isolated(shortId(user), { class: 'note' }) : ''];
