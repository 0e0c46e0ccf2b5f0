// Why something has failed, and whether trying again can help.

/** @import { Entry } from '../outbox/queue.js' */
/** @typedef {{code: string, message: string}} Failure */

/** The same command would be rejected again, whatever happens meanwhile. */
const FINAL = [
  'TextTooLong', 'FileTooLarge', 'FileEmpty', 'FileUnreadable', 'NoSuchFile', '413', 'DataTooLarge', 'DataTooDeep', 'FrameTooLong',
  'BadCommand', 'BadRoomName', 'NoSuchMessage', 'UnknownUser', 'RoomExists', 'RoomDeleted',
];

/**
 * @param {unknown} error
 * @returns {Failure}
 */
export function failureOf(error) {
  const { code = 'Failed', message } = /** @type {Error & {code?: string}} */ (error);
  return { code, message };
}

/**
 * @param {Entry} entry
 * @param {boolean} isMember
 */
export const canRetry = ({ rejection }, isMember) =>
  rejection !== null && !FINAL.includes(rejection.code) && (isMember || rejection.code !== 'NotInRoom');

/**
 * Why an entry was rejected, in words for users.
 * @param {Entry} entry
 * @param {import('../text/words.js').Words} words
 */
export function reasonOf({ rejection, command }, { t, explain }) {
  if (!rejection) return '';
  if (rejection.code === 'NotInRoom') return t('The room was deleted, or you are no longer in it.');
  const namesRoom = command?.kind === 'create' || command?.kind === 'do';
  if (rejection.code === 'TextTooLong' && namesRoom) return t('A title has at most 100 characters, and a topic 1,000.');
  if (rejection.code !== 'Removed') return explain(rejection);
  return command?.kind === 'do' ? t('That person is banned from this room.') : explain({ ...rejection, code: 'Banned' });
}

/**
 * Why the user cannot read a room. The server has one code for a removal and a ban.
 * @param {import('./membership.js').Membership} membership
 */
export const endingOf = ({ ending, isBanned }) => (ending && isBanned ? { ...ending, code: 'Banned' } : ending);
