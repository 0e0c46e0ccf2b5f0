// How a typed text ranks people and rooms: in the finder, for mentions and for invitations. All functions are pure.

import { UNSPACED, folded } from './mentions.js';

/**
 * @typedef {object} Named
 * @property {string} label What the user sees.
 * @property {string} [alias] What they may know besides, such as an account's name.
 */

export const EXACT = 0;

/**
 * Lower is better, and Infinity is no match. An alias comes after all labels, unless it was typed whole.
 * @param {Named} named
 * @param {string} typed
 */
export function rankOf({ label, alias = '' }, typed) {
  const [wanted, shown, other] = [typed, label, alias].map(folded);
  const waysOf = (/** @type {string} */ name) => [
    name.startsWith(wanted),
    [...name.matchAll(/(?<![\p{L}\p{N}])[\p{L}\p{N}]/gu)].some(({ index }) => name.startsWith(wanted, index)),
    UNSPACED.test(typed) && name.includes(wanted),
  ];
  const rank = [shown === wanted, other !== '' && other === wanted, ...waysOf(shown), ...waysOf(other)].indexOf(true);
  return rank < 0 ? Infinity : rank;
}

/**
 * Puts the best first, and those last that do not match. Equal ones keep their order.
 * @template One
 * @param {One[]} all
 * @param {string} typed
 * @param {(one: One) => Named} namedOf
 */
export const ranked = (all, typed, namedOf) =>
  all.map(one => ({ one, rank: rankOf(namedOf(one), typed) })).sort((one, other) => one.rank - other.rank || 0);

/**
 * What the Enter key opens: the one thing that has exactly that name, or else one of the user's own rooms unless
 * something matches better. Null leaves the choice to the user.
 * @param {(Named & {key: string, isOwn: boolean})[]} choices
 * @param {string} typed
 */
export function meantIn(choices, typed) {
  const all = ranked(choices, typed, choice => choice);
  const best = all.filter(({ rank }) => rank === all[0].rank).map(({ one }) => one);
  if (all[0]?.rank === EXACT) return best.every(({ key }) => key === best[0].key) ? best[0].key : null;
  return best.find(({ isOwn }) => isOwn)?.key ?? null;
}
