// The values of the public snapshots (actor-cluster-store.d.ts), from the store's own.

import { addressOf } from '../../actor-cluster-client.js';
import { isQuiet, mayHaveArrived } from '../../outbox/commands.js';
import { sentenceOf } from '../../text/sentences.js';
import { canRetry, reasonOf } from '../failures.js';
import { chosenLevelOf, labelOf } from '../membership.js';

/** @import { Item } from '../../actor-cluster-client.js' */
/** @import { ActKind, EventRow, Failure, MessageRow, Profile, QueuedAct, Rejection, RoomEntry } from '../../actor-cluster-store.js' */
/** @import { Entry } from '../../outbox/queue.js' */
/** @import { Conversation } from '../conversation.js' */
/** @typedef {{store: import('../store.js').Store, words: import('../../text/words.js').Words}} Context */

/** @type {Record<string, ActKind>} */
const ACT_KINDS = { pinMessage: 'pin', unpinMessage: 'pin', stopMessage: 'stop', do: 'manage' };

/**
 * @param {import('../failures.js').Failure | null | undefined} failure
 * @param {Context} context
 * @returns {Failure | null}
 */
export const failureRow = (failure, { words }) => (failure ? { ...failure, reason: words.explain(failure) } : null);

/**
 * @param {string} user
 * @param {Context} context
 * @returns {Profile}
 */
export function profileRow(user, { store, words }) {
  const { profiles } = store.connection;
  const { avatarUrl = null, bot = false } = profiles.cached(user);
  return { id: user, name: profiles.nameOf(user, words), avatarUrl, isBot: bot, isMe: user !== '' && user === store.user };
}

/**
 * @param {Entry} entry
 * @param {Context} context
 * @returns {Rejection | null}
 */
function rejectionRow(entry, { store, words }) {
  const isMember = store.connection.list.entryOf(entry.room).isListed;
  return entry.rejection
    && { ...entry.rejection, reason: reasonOf(entry, words), canRetry: canRetry(entry, isMember), mayHaveArrived: mayHaveArrived(entry) };
}

/**
 * @param {Context} context
 * @returns {QueuedAct[]}
 */
export const queueRows = context => context.store.queue.entries.filter(entry => !isQuiet(entry)).map(entry => {
  const { key, room, command, draft } = entry;
  return {
    id: key,
    kind: command ? ACT_KINDS[command.kind] ?? command.kind : 'send',
    room,
    roomLabel: roomLabelOf(entry, context),
    seq: command?.fields.seq ?? null,
    text: draft?.text ?? command?.fields.text ?? command?.fields.title ?? '',
    isStored: entry.isStored,
    rejection: rejectionRow(entry, context),
  };
});

/**
 * @param {Entry} entry
 * @param {Context} context
 */
export const roomLabelOf = ({ room, title = '' }, { store: { connection }, words }) =>
  labelOf({ room, title: connection.list.entryOf(room).title || title }, connection.profiles, words);

/**
 * @param {Item} item A message.
 * @param {string} room
 * @param {Context} context
 * @returns {MessageRow}
 */
export function messageRow(item, room, context) {
  const { store } = context;
  const { client, mentions, unconfirmed } = store.connection;
  const { seq, stream = null } = item;
  const reactions = Object.entries(item.reactions ?? {})
    .map(([emoji, users]) => ({ emoji, users: users.map(user => profileRow(user, context)), isMine: users.includes(store.user) }));
  return {
    kind: 'message', key: unconfirmed.keyOf(room, seq), id: seq, seq, state: 'sent', author: profileRow(item.user, context), at: item.at,
    text: (stream === 'open' ? client.textSoFar(room, seq) : undefined) ?? item.text ?? '',
    type: item.type ?? '', data: item.data, files: item.files ?? [], reactions, thread: item.reply || null, answers: item.answers ?? null,
    inRoom: item.inRoom === true, isEdited: item.edited === true, isDeleted: item.deleted === true, isSystem: item.system === true,
    mentionsMe: mentions.has(room, item), stream, progress: null, rejection: null,
  };
}

/**
 * @param {import('../unconfirmed.js').Outgoing} entry
 * @param {Context} context
 * @returns {MessageRow}
 */
export function outgoingRow(entry, context) {
  const { key, seq, at, draft, fileNames, progress, rejection } = entry;
  const files = fileNames.map((name, index) =>
    ({ id: '', name, type: draft.files[index]?.type ?? '', bytes: draft.files[index]?.size ?? 0 }));
  const content = {
    author: { ...profileRow(context.store.user, context), isMe: true, ...(!context.store.user && { name: context.words.t('You') }) },
    key, at, text: draft.text, type: draft.type ?? '', data: /** @type {Item['data']} */ (draft.data), files, reactions: [],
    thread: draft.reply || null, answers: draft.answers ?? null, isEdited: false, isDeleted: false, isSystem: false, mentionsMe: false,
    inRoom: draft.inRoom === true, stream: null, progress,
  };
  if (seq) return { kind: 'message', id: seq, seq, state: 'sent', ...content, rejection: null };
  const reason = rejection && rejectionRow(entry, context);
  if (reason) return { kind: 'message', id: key, seq: null, state: 'rejected', ...content, rejection: reason };
  return { kind: 'message', id: key, seq: null, state: 'waiting', ...content, rejection: null };
}

/**
 * @param {Item} item
 * @param {Context} context
 * @returns {EventRow}
 */
export function eventRow(item, context) {
  const { seq, at, kind, act, user, whom } = item;
  const nameOf = (/** @type {string} */ id) => profileRow(id, context).name;
  return {
    kind: 'event', key: `${seq}`, id: seq, seq, at, event: act ?? kind,
    user: profileRow(user, context), whom: whom ? profileRow(whom, context) : null,
    text: sentenceOf(item, { user: nameOf(user), whom: nameOf(whom || user), text: item.text ?? '' }, context.words).join(''),
  };
}

/**
 * @param {import('../room-list.js').Listed} entry
 * @param {Context} context
 * @returns {RoomEntry}
 */
export function entryRow(entry, context) {
  const { room, title, type, role, invited, unread, mentions = 0, last, waiting, at, mutedUntil = null } = entry;
  return {
    id: room, ...addressOf(room), label: labelOf(entry, context.store.connection.profiles, context.words), title, type, role,
    isInvited: invited, unread, mentions, at: (waiting ?? last)?.at ?? at, notify: chosenLevelOf(entry), mutedUntil,
    last: waiting ? outgoingRow(waiting, context) : last ? messageRow(last, room, context) : null,
  };
}

/**
 * @param {Conversation} conversation
 * @param {Context} context
 */
export const receiptRows = ({ receipts, timeline, kind }, context) => [...receipts.readersIn(timeline, kind !== 'direct')]
  .map(([seq, users]) => ({ seq, users: users.map(user => profileRow(user, context)) }));
