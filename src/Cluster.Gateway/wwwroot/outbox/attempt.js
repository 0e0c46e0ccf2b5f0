// One attempt to deliver a message of the outbox.

import { ClusterClientError, addressOf } from '../actor-cluster-client.js';
import { THIS_PAGE, hasLostFiles, needsUpload } from './queue.js';

/** @import { ClusterClient } from '../actor-cluster-client.js' */
/** @import { Entry, Queue } from './queue.js' */

/** The server remembers a key, and keeps an upload, for a day. */
const AGE_MAX_MS = 23 * 60 * 60 * 1000;
/** An older message for a room that the user has not seen is sent only if that room cannot be a successor. */
const FRESH_MS = 3000;

/**
 * The message leaves the queue, is rejected, or stays for the next connection.
 * @param {ClusterClient} client
 * @param {Queue} queue
 * @param {Entry} entry
 */
export async function attempt(client, queue, entry) {
  const control = entry.attempt = new AbortController();
  const isKeyed = () => client.takesOutboxKeys && addressOf(entry.room).kind !== 'conference';
  try {
    check(entry, isKeyed());
    const uploaded = needsUpload(entry) ? await upload(client, queue, entry, control.signal) : entry.uploaded;
    control.signal.throwIfAborted();
    queue.update(entry, { page: THIS_PAGE, uploaded, progress: null, wasUnkeyed: !isKeyed() });
    const { text, key, reply, ...fields } = entry.draft;
    const keys = isKeyed() ? { outboxKey: key, ...seenOf(entry) } : { seenSeq: undefined, seenAt: undefined };
    const result = await client.say(entry.room, text, { ...fields, ...keys, reply: reply || undefined, files: uploaded });
    entry.settle?.(result);
    queue.remove(entry);
  } catch (cause) {
    const error = /** @type {ClusterClientError} */ (cause);
    const isRepeatable = !entry.wasUnkeyed && (client.hasEnded || (error.code === 'ClientReset' && isKeyed()));
    if (!isRepeatable) queue.reject(entry, client.hasEnded ? unknownOutcome() : error);
  } finally {
    control.abort();
    entry.attempt = undefined;
    queue.changed();
  }
}

/** @param {Entry} entry Returns what identifies its room among those of the same name. */
function seenOf({ room, at, draft: { seenSeq, seenAt } }) {
  const assumed = Date.now() - at > FRESH_MS ? { seq: 1, at: Math.ceil(at) } : null;
  return { seenSeq: seenSeq || assumed?.seq, seenAt: addressOf(room).kind === 'private' ? seenAt || assumed?.at : undefined };
}

const unknownOutcome = () => new ClusterClientError('ClientReset', 'The message may have arrived.');

/**
 * Throws if the user must decide about the message.
 * @param {Entry} entry
 * @param {boolean} isKeyed
 */
function check(entry, isKeyed) {
  if (hasLostFiles(entry)) {
    throw new ClusterClientError('FilesLost', 'The page was closed before the files were uploaded. Attach them again.');
  }
  if (Date.now() - entry.at > AGE_MAX_MS) throw new ClusterClientError('Outdated', 'The message has waited for 23 hours.');
  const mayBeRepeat = entry.wasUnkeyed === false || entry.page !== THIS_PAGE;
  if (entry.wasUnkeyed || (mayBeRepeat && !isKeyed)) throw unknownOutcome();
}

/**
 * @param {ClusterClient} client
 * @param {Queue} queue
 * @param {Entry} entry
 * @param {AbortSignal} signal
 */
function upload(client, queue, entry, signal) {
  const { files } = entry.draft;
  const sent = files.map(() => 0);
  const total = files.reduce((sum, file) => sum + file.size, 0);
  return Promise.all(files.map((file, index) => client.attach(entry.room, file, {
    signal,
    onProgress(bytes) {
      sent[index] = bytes;
      entry.progress = sent.reduce((sum, part) => sum + part) / Math.max(1, total);
      queue.changed();
    },
  })));
}
