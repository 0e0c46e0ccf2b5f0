// What a view shows: what the server has confirmed, with the user's waiting commands applied on top. All functions are pure.

import { changed } from './changes.js';

/** @import { Item, OwnRoom } from '../actor-cluster-client.js' */
/** @import { Command } from '../outbox/commands.js' */

/** @type {Record<string, string>} */
const ITEM_KINDS = { edit: 'edited', delete: 'deleted', react: 'reacted' };

/**
 * @template {Item} Message
 * @param {Message} message
 * @param {Command[]} commands Those of its room, in order.
 * @param {string} user
 */
export function messageWith(message, commands, user) {
  return commands.reduce((result, { kind, fields: { seq, text = null, data, off } }) =>
    (seq === message.seq && ITEM_KINDS[kind] ? changed(result, { kind: ITEM_KINDS[kind], seq, user, text, data, off }) : result), message);
}

/**
 * @param {number[]} pinned
 * @param {Command[]} commands
 */
export function pinsWith(pinned, commands) {
  const all = new Set(pinned);
  for (const { kind, fields: { seq = 0 } } of commands) {
    if (kind === 'pinMessage') all.add(seq);
    else if (kind === 'unpinMessage' || kind === 'delete') all.delete(seq);
  }
  return [...all].sort((one, other) => one - other);
}

/**
 * @param {OwnRoom & {isListed: boolean, topic: string}} entry
 * @param {Command[]} commands
 * @param {string} user
 */
export function entryWith(entry, commands, user) {
  const last = entry.last && messageWith(entry.last, commands, user);
  return commands.reduce((result, command) => ({ ...result, ...changeOf(result, command) }), last ? { ...entry, last } : entry);
}

/**
 * @param {OwnRoom} entry
 * @param {Command} command
 * @returns {Partial<OwnRoom & {isListed: boolean, topic: string}>}
 */
function changeOf({ read, head }, { kind, fields }) {
  const { seq = 0, act, text, title = '', topic = '' } = fields;
  switch (kind) {
    case 'create': return { isListed: true, title, topic, role: 'owner' };
    case 'join': return { isListed: true, invited: false };
    case 'leave': return { isListed: false };
    case 'read': return { read: Math.max(read, seq), ...(seq >= head && { unread: 0, mentions: 0 }) };
    case 'notify': return choiceOf(fields);
    case 'do': return act === 'title' || act === 'topic' ? { [act]: text } : {};
    default: return {};
  }
}

/**
 * @param {Command['fields']} fields Of a `notify` command.
 * @returns {Pick<OwnRoom, 'notify' | 'mutedUntil'>}
 */
export const choiceOf = ({ level, until }) => ({
  ...(level && { notify: level === 'default' ? undefined : level }),
  ...(until !== undefined && { mutedUntil: until || undefined }),
});
