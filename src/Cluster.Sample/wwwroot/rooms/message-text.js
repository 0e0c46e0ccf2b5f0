// The text of a message on the chat page, with its formatting and its mentions.

import { element } from '../room/dom.js';
import { formatted } from '../shell/markdown.js';
import { nameOf, seenUsers } from '../shell/names.js';
import { mentionsIn } from './mentions.js';

/** @param {string} me */
const peopleWith = me => () => [me, ...seenUsers()].map(user => ({ user, name: nameOf(user) }));

/**
 * @param {string} text
 * @param {string} me
 */
export const isFor = (text, me) => mentionsIn(text, peopleWith(me)).some(({ user }) => user === me);

/**
 * @param {string} text
 * @param {string} me
 */
export const textOf = (text, me) => formatted(text, plain => {
  let end = 0;
  const parts = mentionsIn(plain, peopleWith(me)).flatMap(({ user, from, to }) => {
    const before = plain.slice(end, from);
    end = to;
    return [before, element('span', { class: 'at', title: user }, plain.slice(from, to))];
  });
  return [...parts, plain.slice(end)];
});
