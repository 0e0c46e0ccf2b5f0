// One attempt to deliver an entry of the queue.

import { ClusterClientError, addressOf } from '../actor-cluster-client.js';
import { SIGNAL, run } from '../store/client-keys.js';
import { isDoneAlready, lastSeenIn } from './commands.js';
import { hasLostFiles, needsUpload } from './queue.js';
import { withoutLocation } from './location.js';
import { withThumbnail } from './thumbnail.js';

/** @import { ClusterClient } from '../actor-cluster-client.js' */
/** @import { CommandEntry, Entry, MessageEntry, Queue } from './queue.js' */

/** The server remembers a key, and keeps an upload, for a day. */
const AGE_MAX_MS = 23 * 60 * 60 * 1000;
/** An older message for a room that the user has not seen is sent only if that room cannot be a successor. */
const FRESH_MS = 3000;

/**
 * The entry leaves the queue, is rejected, or stays for the next connection.
 * @param {ClusterClient} client
 * @param {Queue} queue
 * @param {Entry} entry
 */
export async function attempt(client, queue, entry) {
  const control = entry.attempt = new AbortController();
  const { signal } = control;
  try {
    const result = await (entry.command ? sendCommand(client, queue, entry, signal) : sendMessage(client, queue, entry, signal));
    queue.confirm(entry, result, lastSeenIn(client, entry.room));
  } catch (cause) {
    const error = /** @type {ClusterClientError} */ (cause);
    const isRecognized = entry.command ? true : isKeyed(entry);
    const isRepeatable = !entry.wasUnkeyed && (client.hasEnded || (error.code === 'ClientReset' && isRecognized));
    if (!isRepeatable && !signal.aborted) queue.reject(entry, client.hasEnded ? unknownOutcome() : error);
  } finally {
    control.abort();
    entry.attempt = undefined;
    queue.announce();
    queue.changed();
  }
}

/**
 * @param {ClusterClient} client
 * @param {Queue} queue
 * @param {CommandEntry} entry
 * @param {AbortSignal} signal
 */
async function sendCommand(client, queue, entry, signal) {
  const { room, command, wasSent = false } = entry;
  if (command.kind !== 'read') checkAge(entry);
  queue.update(entry, { page: queue.page, wasSent: true });
  try {
    return await run(client, command.kind, room, command.fields, signal);
  } catch (error) {
    if (isDoneAlready(command, Object(error).code, wasSent) && !await hasLostTarget(client, room, command.fields.asOf)) return { seq: 0 };
    throw error;
  }
}

/**
 * A message that a rollback has lost is not gone for good, because a page that has missed its acknowledgement sends it again.
 * @param {ClusterClient} client
 * @param {string} room
 * @param {import('./commands.js').Fields['asOf']} asOf
 */
async function hasLostTarget(client, room, asOf) {
  if (!asOf) return false;
  const { items: [item] } = await client.history(room, asOf.seq - 1, 1);
  return !item || (item.seq === asOf.seq && item.at !== asOf.at);
}

/**
 * @param {ClusterClient} client
 * @param {Queue} queue
 * @param {MessageEntry} entry
 * @param {AbortSignal} signal
 */
async function sendMessage(client, queue, entry, signal) {
  if (hasLostFiles(entry)) {
    throw new ClusterClientError('FilesLost', 'The page was closed before the files were uploaded. Attach them again.');
  }
  checkAge(entry);
  const mayBeRepeat = entry.wasUnkeyed === false || entry.page !== queue.page;
  if (entry.wasUnkeyed || (mayBeRepeat && !isKeyed(entry))) throw unknownOutcome();
  const uploaded = needsUpload(entry) ? await upload(client, queue, entry, signal) : entry.uploaded;
  signal.throwIfAborted();
  queue.update(entry, { page: queue.page, uploaded, progress: null, wasUnkeyed: !isKeyed(entry) });
  const { text, key, reply, ...fields } = entry.draft;
  entry.sentText ??= text;
  const keys = isKeyed(entry) ? { outboxKey: key, ...seenOf(entry) } : { seenSeq: undefined, seenAt: undefined };
  const options = { ...fields, ...keys, reply: reply || undefined, files: uploaded, [SIGNAL]: signal };
  return client.say(entry.room, text, options);
}

/** @param {Entry} entry */
const isKeyed = ({ room }) => addressOf(room).kind !== 'conference';

/** @param {MessageEntry} entry Returns what identifies its room among those of the same name. */
function seenOf({ room, at, followsJoin, draft: { seenSeq, seenAt } }) {
  const assumed = Date.now() - at > FRESH_MS && !followsJoin ? { seq: 1, at: Math.ceil(at) } : null;
  return { seenSeq: seenSeq || assumed?.seq, seenAt: addressOf(room).kind === 'private' ? seenAt || assumed?.at : undefined };
}

const unknownOutcome = () => new ClusterClientError('ClientReset', 'The message may have arrived.');

/** @param {Entry} entry */
function checkAge({ at }) {
  if (Date.now() - at > AGE_MAX_MS) throw new ClusterClientError('Outdated', 'The message has waited for 23 hours.');
}

/**
 * @param {ClusterClient} client
 * @param {Queue} queue
 * @param {MessageEntry} entry
 * @param {AbortSignal} signal
 */
async function upload(client, queue, entry, signal) {
  const files = await Promise.all(entry.draft.files.map(withoutLocation));
  const sent = files.map(() => 0);
  const total = files.reduce((sum, file) => sum + file.size, 0);
  return Promise.all(files.map((file, index) => client.attach(entry.room, file, {
    signal,
    onProgress(bytes) {
      sent[index] = bytes;
      entry.progress = sent.reduce((sum, part) => sum + part) / Math.max(1, total);
      queue.changed();
    },
  }).then(uploaded => withThumbnail(client, entry.room, file, uploaded, signal))));
}
