// The public face of one room, and of its threads.

import { addressOf } from '../../actor-cluster-client.js';
import { draftKeyOf } from '../drafts.js';
import { endingOf } from '../failures.js';
import { Lease } from '../lease.js';
import { chosenLevelOf, labelOf } from '../membership.js';
import { unreadIn } from '../read-position.js';
import { eventRow, failureRow, messageRow, outgoingRow, profileRow, receiptRows } from './rows.js';
import { sourceOf, withActions } from './source.js';

/** @import { RoomHandle, RoomSnapshot, SendOptions, ThreadHandle, ThreadSnapshot } from '../../actor-cluster-store.js' */
/** @import { Signal } from '../signal.js' */
/** @import { Context } from './rows.js' */

export class PublicRoom {
  #context;
  #key;
  #signals;
  /** Held while the room or one of its threads has a subscriber. @type {Lease | null} */
  #lease = null;
  #sources = 0;
  /** The store's cache holds it weakly, and a subscription holds only this object. @type {RoomHandle | undefined} */
  #handle;
  /** The message to open once there is a subscriber. */
  #wanted = 0;

  /**
   * @param {Context} context
   * @param {string} key
   * @param {Signal[]} signals Those that all sources of the store depend on.
   */
  constructor(context, key, signals) {
    this.#context = context;
    this.#key = key;
    this.#signals = signals;
  }

  /**
   * @param {(root: number) => ThreadHandle} thread
   * @returns {RoomHandle}
   */
  handle(thread) {
    const { store } = this.#context;
    const acts = store.actsIn(this.#key);
    /** @type {Omit<RoomHandle, 'snapshot' | 'subscribe'>} */
    const actions = {
      thread,
      send: (text, options) => {
        if (isBlank(text, options)) return Promise.resolve({ seq: 0 });
        const outcome = this.#send(text, 0, options);
        acts.readAll();
        actions.showNewest();
        return outcome;
      },
      setDraft: text => this.#setDraft(text, 0),
      edit: (id, text, { data } = {}) => {
        const { files = [], type } = this.#snapshot().messages.find(message => message.id === id) ?? {};
        return isBlank(text, { files, type, data }) ? Promise.resolve({ seq: 0 }) : acts.edit(id, text, { data });
      },
      delete: id => acts.delete(id),
      react: (id, emoji, isOn = true) => acts.react(id, checked(emoji), isOn),
      pin: (id, isOn = true) => acts.pin(id, isOn),
      stop: id => acts.stop(id),
      markRead: seq => {
        const conversation = this.#lease?.conversation;
        const upTo = Number.isSafeInteger(seq) ? Number(seq) : Infinity;
        if (conversation) conversation.markRead(Math.min(upTo, conversation.timeline?.to ?? 0));
      },
      markAllRead: () => acts.readAll(),
      setNotify: ({ level, until }) => acts.notify({ level, until: until === undefined ? undefined : +until }),
      join: () => acts.join(),
      leave: () => acts.leave(),
      manage: (act, fields) => acts.do(act, fields),
      block: (isOn = true) => acts.block(isOn),
      loadEarlier: () => this.#load('earlier'),
      loadLater: () => this.#load('later'),
      showMessage: seq => {
        const conversation = this.#lease?.conversation;
        this.#wanted = conversation ? 0 : seq;
        if (conversation) conversation.pager.follows = false;
        conversation?.openMessage(seq);
      },
      showNewest: () => {
        const conversation = this.#lease?.conversation;
        if (conversation) conversation.pager.follows = true;
        conversation?.openNewest();
      },
      findPeople: async text => {
        const found = await this.#lease?.conversation.mentionable?.find(text.replace(/^[@＠]/, '')) ?? [];
        const isUnique = (/** @type {string} */ name) => found.filter(({ displayName }) => displayName === name).length === 1;
        return found.map(({ user, displayName, ambiguous, avatarUrl = null, bot = false }) => {
          const mention = `@${(!ambiguous && isUnique(displayName) ? displayName : user).replace(/^@/, '')}`;
          return { id: user, name: displayName, avatarUrl, isBot: bot, isMe: false, mention };
        });
      },
      fileUrl: id => store.connection.client.file(this.#room, id),
    };
    this.#handle = withActions(sourceOf(() => this.#snapshot(), () => this.#start()), actions);
    return this.#handle;
  }

  /**
   * @param {number} root
   * @returns {ThreadHandle}
   */
  threadHandle(root) {
    /** @type {Omit<ThreadHandle, 'snapshot' | 'subscribe'>} */
    const actions = {
      send: (text, options) => (isBlank(text, options) ? Promise.resolve({ seq: 0 }) : this.#send(text, root, options)),
      setDraft: text => this.#setDraft(text, root),
      loadEarlier: () => {
        const conversation = this.#lease?.conversation;
        const thread = conversation?.openThread(root);
        if (thread?.hasEarlier && !thread.isFull) conversation?.attempt(thread.loadEarlier());
      },
    };
    return withActions(sourceOf(() => this.#threadSnapshot(root), () => this.#start(root)), actions);
  }

  get #room() { return this.#context.store.connection.streams.resolve(this.#key); }

  /** Without a subscriber, it is the one that a subscriber would get. */
  get #conversation() { return this.#lease?.conversation ?? this.#context.store.connection.conversations.hiddenOf(this.#room); }

  /** @param {number} [thread] */
  #start(thread = 0) {
    const { store } = this.#context;
    const lease = this.#lease ??= new Lease(store, this.#key);
    if (this.#wanted) lease.conversation.openMessage(this.#wanted);
    this.#wanted = 0;
    this.#sources++;
    lease.threads.push(thread);
    if (thread) lease.conversation.openThread(thread);
    const stop = () => {
      lease.threads.splice(lease.threads.indexOf(thread), 1);
      if (--this.#sources > 0) return;
      this.#lease = null;
      lease.release();
    };
    return { signals: [lease.signal, store.drafts.signal, ...this.#signals], stop };
  }

  /** @param {'earlier' | 'later'} side */
  #load(side) {
    const conversation = this.#lease?.conversation;
    if (!conversation?.timeline) return;
    const { pager } = conversation;
    if (side === 'later' || conversation.timeline.hasEarlier) pager.follows = side === 'later';
    pager.load(side);
    conversation.changed();
  }

  /**
   * @param {string} text
   * @param {number} root
   * @param {SendOptions} [options]
   */
  #send(text, root, { files, type, data, replyTo, inRoom } = {}) {
    const { store } = this.#context;
    const answered = replyTo ? this.#conversation?.find(replyTo) : undefined;
    const reply = root || answered?.reply || replyTo || undefined;
    const message = { text, files: Array.from(files ?? []), type, data, reply, answers: replyTo || undefined, inRoom };
    const outcome = store.actsIn(this.#key).send(message);
    const key = draftKeyOf(this.#room, root);
    const draft = store.drafts.get(key);
    if (draft.text.trim() === text.trim()) store.drafts.set(key, { ...draft, text: '' });
    return outcome;
  }

  /**
   * @param {string} text
   * @param {number} root
   */
  #setDraft(text, root) {
    const { drafts, refusal } = this.#context.store;
    if (refusal) return;
    const key = draftKeyOf(this.#room, root);
    drafts.set(key, { ...drafts.get(key), text: checked(text) });
    if (text !== '') this.#lease?.conversation.reportTyping();
  }

  /** @returns {RoomSnapshot} */
  #snapshot() {
    const context = this.#context;
    const { store, words } = context;
    const conversation = this.#conversation;
    const room = this.#room;
    const { list, profiles, unconfirmed, ending: closed } = store.connection;
    const entry = list.entryOf(room);
    const { kind, name } = addressOf(room);
    const { timeline, items = [], newAfter = Infinity } = conversation ?? {};
    const ending = closed?.code === 'Unreachable' ? null : closed ?? (conversation && endingOf(conversation.membership));
    const isLoading = conversation?.pager.isLoading ?? false;
    const rows = [
      ...items.map(item => (item.kind === 'message' ? messageRow(item, room, context) : eventRow(item, context))),
      ...unconfirmed.messagesOf(room).map(outgoing => outgoingRow(outgoing, context)),
    ];
    const isCreating = unconfirmed.commandsOf(room).some(command => command.kind === 'create');
    const isFirstNewKnown = timeline && timeline.from <= newAfter + 1;
    return {
      id: room, kind, name, label: labelOf(entry, profiles, words), title: entry.title, topic: entry.topic,
      status: ending ? 'ended' : !isCreating && (!timeline || (isLoading && items.length === 0)) ? 'loading' : 'ready',
      failure: failureRow(ending ?? conversation?.failure, context),
      role: entry.role, mayModerate: conversation?.mayModerate ?? false, members: list.all.get(room)?.members ?? null,
      rows, messages: rows.filter(row => row.kind === 'message'),
      pinned: conversation?.pinned.map(item => messageRow(item, room, context)) ?? [],
      hasEarlier: timeline?.hasEarlier ?? false, hasLater: timeline?.hasLater ?? false, isLoading,
      firstUnread: (isFirstNewKnown && unreadIn(items, newAfter, store.user)[0]?.seq) || null,
      unread: entry.unread, notify: chosenLevelOf(entry), mutedUntil: entry.mutedUntil ?? null,
      isBlocked: kind === 'direct' && list.isBlocked(name),
      typing: conversation?.typing.users.map(user => profileRow(user, context)) ?? [],
      receipts: conversation ? receiptRows(conversation, context) : [],
      draft: store.drafts.get(room).text,
    };
  }

  /**
   * @param {number} root
   * @returns {ThreadSnapshot}
   */
  #threadSnapshot(root) {
    const context = this.#context;
    const { store } = context;
    const conversation = this.#lease?.conversation;
    const room = this.#room;
    const thread = this.#lease?.threads.includes(root) ? conversation?.thread(root) : undefined;
    const outgoing = store.connection.unconfirmed.messagesOf(room).filter(entry => entry.draft.reply === root);
    const items = conversation?.shown(thread?.items ?? []) ?? [];
    return {
      status: thread?.isLost || conversation?.ending ? 'ended' : thread?.isLoaded ? 'ready' : 'loading',
      failure: failureRow(thread?.failure, context),
      messages: [
        ...items.map(item => messageRow(item, room, context)),
        ...outgoing.filter(({ seq }) => !items.some(item => item.seq === seq)).map(entry => outgoingRow(entry, context)),
      ],
      hasEarlier: Boolean(thread?.hasEarlier && !thread.isFull),
      draft: store.drafts.get(draftKeyOf(room, root)).text,
    };
  }
}

/**
 * @param {string} text
 * @param {{files?: ArrayLike<unknown> | null, type?: string, data?: unknown}} [options]
 */
const isBlank = (text, { files = [], type, data } = {}) =>
  checked(text).trim() === '' && Array.from(files ?? []).length === 0 && !type && data === undefined;

/** @param {string} text An event that is passed by mistake would otherwise be stored. */
function checked(text) {
  if (typeof text !== 'string') throw new TypeError(`Give a text, not ${Object.prototype.toString.call(text)}.`);
  return text;
}
