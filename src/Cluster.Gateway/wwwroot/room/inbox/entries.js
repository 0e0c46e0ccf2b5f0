// What a list shows of each of the user's rooms.

import { addressOf } from '../../actor-cluster-client.js';
import { isMessage } from '../../outbox/commands.js';
import { labelOf } from '../../store/membership.js';
import { presenceOf } from '../presence.js';
import { unformatted } from '../text.js';

/** @import { Message, OwnRoom } from '../../actor-cluster-client.js' */
/** @typedef {{store: import('../../store/store.js').Store, words: import('../../text/words.js').Words, hasMarkdown: boolean}} Context */

/**
 * A conversation that somebody has only opened is left out.
 * @param {OwnRoom[]} rooms
 * @param {string | null | undefined} selected
 * @param {Context} context
 */
export function listedOf(rooms, selected, context) {
  const { store, words } = context;
  const { t } = words;
  const messages = store.queue.entries.filter(isMessage).filter(entry => !entry.isWithdrawn);
  const rejected = new Map(messages.filter(entry => entry.rejection).map(entry => [entry.room, entry]));
  const waiting = new Set(messages.filter(entry => !entry.rejection).map(entry => entry.room));
  const drafts = new Set(store.drafts.keys.map(key => key.split('\n')[0]));
  const isUnused = (/** @type {OwnRoom} */ { room, last, unread, head, since }) => addressOf(room).kind === 'direct'
    && !last && unread === 0 && head > 0 && head <= since + 1 && room !== selected
    && ![drafts, waiting, rejected].some(all => all.has(room));
  return rooms.filter(entry => !isUnused(entry)).map(entry => {
    const { room, last } = entry;
    const { kind, name } = addressOf(room);
    return {
      ...entry,
      label: labelOf(entry, store.connection.profiles, words),
      author: '',
      preview: '',
      ...(last && previewOf(last, context)),
      ...(waiting.has(room) && room !== selected && { author: '', preview: t('Sending…') }),
      ...(rejected.has(room) && { author: '', preview: rejected.get(room)?.draft.text ?? '' }),
      rejected: rejected.get(room),
      hasDraft: drafts.has(room) && room !== selected,
      presence: kind === 'direct' ? presenceOf(store, name, words) : undefined,
    };
  });
}

/** @param {OwnRoom[]} rooms Returns the other users of the direct conversations. */
export const partnersIn = rooms => rooms.map(({ room }) => addressOf(room)).filter(({ kind }) => kind === 'direct').map(({ name }) => name);

/**
 * @param {Message} last
 * @param {Context} context
 */
function previewOf({ user, text, files, deleted, stream, at }, { store, words, hasMarkdown }) {
  const { t, formats } = words;
  const time = (new Date(at).toDateString() === new Date().toDateString() ? formats.time : formats.date).format(at);
  if (deleted) return { time }; // The next list brings the message before it.
  if (store.connection.list.conceals(user)) return { time };
  /** @type {Record<string, string>} */
  const unfinished = { open: t('(writing…)'), stopped: t('(stopped)'), interrupted: t('(interrupted)') };
  const content = unformatted(text, hasMarkdown) || files[0]?.name || unfinished[stream ?? ''] || t('Message');
  return { time, author: user === store.user ? t('You') : store.connection.profiles.nameOf(user, words), preview: content };
}
