// What a user does in one room. Each act becomes an entry of the queue, and returns that entry's outcome.
// An act that cannot be queued throws.

import { ClusterClientError } from '../actor-cluster-client.js';
import { changesMembership, isMessage, isQuiet, lastSeenIn, opensRoom } from '../outbox/commands.js';
import { needsUpload, outcomeOf } from '../outbox/queue.js';
import { HISTORY_ITEMS } from './streams.js';

/** @import { NotifyLevel, Sequenced } from '../actor-cluster-client.js' */
/** @import { OutboxDraft } from '../actor-cluster-outbox.js' */
/** @import { CommandKind, Fields } from '../outbox/commands.js' */
/** @import { Entry } from '../outbox/queue.js' */

export class Acts {
  #store;
  #key;

  /**
   * @param {import('./store.js').Store} store
   * @param {string} key
   */
  constructor(store, key) {
    this.#store = store;
    this.#key = key;
  }

  /** @param {OutboxDraft} draft */
  send(draft) {
    const { seenSeq, seenAt } = this.#seen;
    const asOf = draft.asOf ?? (draft.reply ? this.#asOf(draft.answers ?? draft.reply) : undefined);
    for (const conversation of this.#conversations) conversation.typing.sent();
    return this.#watched(this.#sender.say(this.#room, { ...draft, seenSeq, seenAt, asOf }, this.#title));
  }

  /**
   * @param {number | string} id A message's sequence number, or its key while it is in the queue.
   * @param {string} text
   * @param {Pick<Fields, 'data' | 'asOf'>} [fields]
   */
  edit(id, text, fields = {}) {
    const entry = this.#messageOf(id);
    if (!entry) return this.#change('edit', id, { ...fields, text });
    const isRevised = entry.isRevised || entry.wasUnkeyed !== undefined;
    this.#store.queue.update(entry, { draft: { ...entry.draft, text, data: fields.data ?? entry.draft.data }, isRevised });
    return entry.rejection ? this.retry(entry) : outcomeOf(entry);
  }

  /** @param {number | string} id */
  delete(id) {
    const entry = this.#messageOf(id);
    if (!entry) return this.#change('delete', id, {});
    this.#store.queue.cancel(entry);
    return Promise.resolve({ seq: 0 });
  }

  /**
   * @param {number | string} id
   * @param {string} emoji
   * @param {boolean} isOn
   */
  react(id, emoji, isOn) { return this.#change('react', id, { text: emoji, off: !isOn || undefined }); }

  /**
   * @param {number | string} id
   * @param {boolean} isOn
   */
  pin(id, isOn) { return this.#change(isOn ? 'pinMessage' : 'unpinMessage', id, {}); }

  /** @param {number | string} id A message that is being streamed. */
  stop(id) { return this.#change('stopMessage', id, {}); }

  /** Marks all that the room has as read. */
  readAll() {
    const { list } = this.#store.connection;
    const room = list.all.get(this.#room);
    if (!room || room.kind === 'conference' || room.head <= room.position) return;
    list.markRead(room, room.head, null);
    this.sendPosition(room.head);
  }

  /** @param {number} seq The user has read up to here. */
  sendPosition(seq) {
    const isCovered = this.#store.queue.ownReads(this.#room).some(read => !read.rejection && Number(read.command?.fields.seq) >= seq);
    if (!this.#store.refusal && !isCovered) this.#queue('read', { seq, asOf: this.#asOf() });
  }

  /** @param {{level?: NotifyLevel | 'default', until?: number}} choice */
  notify({ level, until }) {
    if (!level && until === undefined) throw new TypeError('Give level, until or both.');
    const outcomes = [level && this.#queue('notify', { level }), until !== undefined && this.#queue('notify', { until })];
    const all = Promise.all(outcomes).then(() => ({ seq: 0 }));
    all.catch(() => {}); // The queue shows the rejection.
    return all;
  }

  /**
   * @param {boolean} isVisit
   * @param {boolean} unowned The page has chosen the room, so its user does not own it if it is new.
   */
  join(isVisit = false, unowned = isVisit) {
    const { queue, connection } = this.#store;
    const last = queue.waiting.findLast(entry => entry.room === this.#room && changesMembership(entry));
    if (last?.command && (opensRoom(last) || isVisit)) {
      if (last.command.isVisit && !isVisit) queue.update(last, { command: { ...last.command, isVisit } });
      return outcomeOf(last);
    }
    const room = connection.list.all.get(this.#room);
    if (room?.ending) {
      room.ending = null;
      connection.list.changed(room);
    }
    const fields = { newest: HISTORY_ITEMS, ...(unowned && { unowned }) };
    return outcomeOf(this.#sender.command(this.#room, { kind: 'join', fields, isVisit }, this.#title));
  }

  /** @param {Pick<Fields, 'title' | 'topic' | 'sharedHistory'>} fields */
  create(fields) { return outcomeOf(this.#sender.command(this.#room, { kind: 'create', fields }, fields.title)); }

  /** A direct conversation is only hidden, and not if the other user writes meanwhile. */
  leave() {
    const room = this.#store.connection.list.all.get(this.#room);
    const hides = room?.kind === 'direct' && room.head > 0;
    return this.#queue('leave', hides ? { upTo: room.head, asOf: this.#asOf() } : this.#guard);
  }

  /**
   * @param {string} act
   * @param {Pick<Fields, 'whom' | 'text'>} fields
   */
  do(act, { whom, text } = {}) { return this.#queue('do', { act, whom, text, ...this.#guard }); }

  /** @param {Pick<Fields, 'show' | 'text' | 'keepShow' | 'keepText'>} fields It concerns no room. */
  status(fields) { return this.#queue('status', fields); }

  /** @param {boolean} isOn A block also marks the conversation as read, and comes first, so that the other user gets no receipt. */
  block(isOn) {
    const outcome = this.#queue('block', { off: !isOn || undefined });
    if (isOn && this.#store.connection.list.all.get(this.#room)?.counts.unread) this.readAll();
    return outcome;
  }

  /**
   * The user retries in the room as it is now, which may be another one of the same name.
   * @param {Entry} entry
   * @returns {Promise<Sequenced>}
   */
  retry(entry) {
    if (!entry.rejection) return outcomeOf(entry);
    if (!entry.command) return this.send(entry.draft);
    const { kind, fields } = entry.command;
    this.#store.queue.remove(entry);
    return outcomeOf(this.#sender.command(entry.room, { kind, fields: { ...fields, ...(fields.seenSeq && this.#guard) } }, entry.title));
  }

  get #room() { return this.#store.connection.streams.resolve(this.#key); }

  get #conversations() { return this.#store.connection.conversations.of(this.#room); }

  get #title() { return this.#store.connection.list.entryOf(this.#room).title || undefined; }

  get #sender() {
    const { refusal, sender } = this.#store;
    if (refusal) throw new ClusterClientError(refusal.code, refusal.message);
    return sender;
  }

  /** What tells this room from a later one of its name. */
  get #seen() {
    const room = this.#store.connection.list.all.get(this.#room);
    const at = this.#conversations.at(-1)?.timeline?.items.at(-1)?.at;
    return { seenSeq: (room?.isStreamed ? room.cursor : room?.head) || undefined, seenAt: at ?? (room?.isStreamed ? undefined : room?.at) };
  }

  get #guard() {
    const { client } = this.#store.connection;
    return { seenSeq: this.#seen.seenSeq, ...client.seenIn(this.#room) };
  }

  /** @param {number} [seq] Returns an item that a rollback loses if it loses that message: the message, or the stream's last. */
  #asOf(seq) {
    const message = seq ? this.#conversations.map(conversation => conversation.find(seq)).find(Boolean) : undefined;
    return message ? { seq: message.seq, at: message.at } : lastSeenIn(this.#store.connection.client, this.#room);
  }

  /** @param {number | string} id */
  #messageOf(id) {
    return this.#store.queue.entries.filter(isMessage).find(entry => entry.key === id && entry.room === this.#room && !entry.isWithdrawn);
  }

  /**
   * @param {CommandKind} kind
   * @param {number | string} id
   * @param {Fields} fields
   */
  #change(kind, id, fields) {
    const seq = typeof id === 'string' ? this.#store.queue.sentAs.get(id) : id;
    if (!seq) throw new ClusterClientError('NoSuchMessage', 'The message has not been sent yet, or was discarded.');
    return this.#queue(kind, { ...fields, seq, asOf: fields.asOf ?? this.#asOf(seq) });
  }

  /**
   * @param {CommandKind} kind
   * @param {Fields} fields
   */
  #queue(kind, fields) {
    return this.#watched(this.#sender.command(this.#room, { kind, fields }, this.#title));
  }

  /** @param {Entry} entry A long wait for it says that the server is slow, unless an upload explains it. */
  #watched(entry) {
    const { queue, connection } = this.#store;
    const outcome = outcomeOf(entry);
    if (!isQuiet(entry) && !queue.waiting.some(needsUpload)) connection.waits.watch(outcome).catch(() => {}); // The queue shows it.
    return outcome;
  }
}
