// The text box with its files, for new messages, replies and edits. Every change goes to the drafts at once.

import { addressOf } from '../actor-cluster-client.js';
import { newKey } from '../outbox/shelf.js';
import { fileBytesMaxOf } from '../store/client-keys.js';
import { failureOf } from '../store/failures.js';
import { Chips } from './chips.js';
import { button, element, isComposing, isTouchScreen, setText, typeInto } from './dom.js';
import { FILES_MAX, NOTHING, draftKeyOf, isEmpty } from '../store/drafts.js';
import { chooseEmoji } from './emoji.js';
import { sizeOf } from './files/attachments.js';
import { icon, iconButton } from './icons.js';
import { completeText } from './suggestions.js';
import { mayHaveArrived } from '../outbox/commands.js';

/** @import { Item } from '../actor-cluster-client.js' */
/** @import { Conversation } from '../store/conversation.js' */
/** @import { Unsent } from '../store/drafts.js' */
/** @typedef {import('../outbox/queue.js').MessageEntry['draft']} Draft */
/**
 * @typedef {object} ComposerOptions
 * @property {string} id The id of the text box.
 * @property {string} label
 * @property {string} placeholder
 * @property {import('../text/words.js').Words} words
 * @property {boolean} hasMarkdown
 * @property {import('./lines.js').ViewContext['act']} act
 * @property {() => void} threadLost
 * @property {(message: string) => void} notify
 * @property {() => void} sending Called when the user sends a new message.
 * @property {boolean} [offersRoom] Whether a reply can be sent to the room too.
 * @property {() => Item[]} items Returns the items of the list above the composer.
 */

/** Other chats notify a whole room by these. */
const TO_ALL = /(?<![\w@])@(?:channel|here|everyone|all|room)(?![\p{L}\p{N}_-])/iu;
const TEXT_MAX = 8000;
const STREAMED_TEXT_MAX = 32000;

/**
 * Says why nobody can write to a room; empty if they can.
 * @param {Conversation} conversation
 * @param {import('../text/words.js').Words} words
 */
function obstacleIn({ isClosed, kind, room, profiles }, { t }) {
  if (isClosed) return t('error Closed');
  if (kind !== 'direct') return '';
  const partner = addressOf(room).name;
  profiles.want(partner);
  return profiles.cached(partner).noAccount ? t('This person has no account here, so you cannot write to them.') : '';
}

export class Composer {
  #options;
  #input;
  #picker = element('input', { type: 'file', multiple: '', hidden: '' });
  #attach;
  #sendLabel = element('span', { class: 'unseen' });
  #send = button(this.#sendLabel, () => this.#submit(), { part: 'send', class: 'tool send' });
  #inRoom = element('input', { type: 'checkbox' });
  #emoji;
  #chips;
  #excess = element('div', { part: 'limit', class: 'limit', role: 'alert' });
  #mentioned = element('div', { part: 'mentioned-names', class: 'note naming' });
  /** @type {Conversation | null} */
  #conversation = null;
  #thread = 0;
  #key = '';
  #unsent = NOTHING;
  /** @type {import('../store/drafts.js').Drafts | null} */
  #drafts = null;

  /** @param {ComposerOptions} options */
  constructor(options) {
    const { id, label, placeholder, words: { t } } = options;
    this.#options = options;
    this.#input = element('textarea', { id, part: 'input', rows: '1', dir: 'auto', placeholder, 'aria-label': label });
    this.#attach = iconButton('paperclip', t('Attach files'), () => this.#picker.click(), { part: 'attach' });
    this.#emoji = iconButton('face-slightly-smiling', t('Choose an emoji'),
      node => chooseEmoji(node, options.words, emoji => typeInto(this.#input, emoji)), { part: 'emoji' });
    this.#send.append(icon('send-horizontal'), icon('check'));
    this.#chips = new Chips(options, fields => {
      this.#change(fields);
      this.focus();
    });
    const row = element('div', { class: 'row' }, this.#attach, this.#picker, this.#input, this.#emoji, this.#send);
    const inRoom = options.offersRoom && element('label', { part: 'in-room', class: 'in-room' }, this.#inRoom, t('Also send to the room'));
    this.node = element('div', { part: 'composer', class: 'composer' }, this.#chips.node, this.#excess, this.#mentioned, row, inRoom);
    completeText(this.#input, async text => {
      const people = await this.#conversation?.mentionable?.find(text) ?? [];
      this.draw(); // It may have read the members.
      return people;
    }, options.words);
    this.#inRoom.addEventListener('change', () => this.focus());
    this.#input.addEventListener('keydown', event => this.#keyDown(event));
    this.#input.addEventListener('input', () => this.#typed(this.#input.value));
    this.#input.addEventListener('paste', event => this.#paste(event));
    this.#picker.addEventListener('change', () => {
      this.addFiles(this.#picker.files);
      this.#picker.value = ''; // The same file may be chosen again.
    });
    this.draw();
  }

  /**
   * Shows the draft of a room or a thread. Without a conversation the text stays readable, so that the user can copy it.
   * @param {Conversation | null} conversation
   * @param {number} thread The first message of the thread that it writes to; 0 for the room.
   */
  open(conversation, thread = 0) {
    this.#conversation = conversation;
    this.#inRoom.checked = false;
    if (conversation) {
      this.#thread = thread;
      this.#key = draftKeyOf(conversation.room, thread);
      this.#drafts = conversation.connection.store.drafts;
    }
    this.reload();
  }

  focus() { this.#input.focus(); }

  /** Shows its draft as it is now. */
  reload() {
    this.#unsent = this.#drafts?.get(this.#key) ?? NOTHING;
    this.draw();
  }

  /** @param {Item} message A reply to a reply joins the thread of the first message. */
  startReply({ seq, at, reply, user }) {
    if (this.#keepsEdit()) return;
    this.#change({ reply: { seq: reply || seq, answers: seq, user, asOf: { seq, at } }, edit: null });
    this.focus();
  }

  /** @param {{seq: number | string, at?: number, text: string | null}} message One of the queue has its key as `seq`, and no time. */
  startEdit({ seq, at, text }) {
    if (this.#keepsEdit()) return;
    this.#change({ edit: { seq, text: text ?? '', original: text ?? '', asOf: at ? { seq: Number(seq), at } : undefined } });
    this.focus();
  }

  /**
   * @param {Draft} draft A rejected message, or one whose upload is cancelled.
   * @param {'retry' | 'discard' | 'cancel'} action
   */
  resolve(draft, action) {
    const { rejected, text, edit, files } = this.#unsent;
    if (rejected === draft.key && text === draft.text) {
      this.#change({ ...NOTHING, edit, files: files.filter(file => !draft.files.includes(file)) });
    }
    this.focus();
    if (action === 'retry') this.#post(draft, '');
    else this.#discard(draft.key);
    if (action !== 'cancel') return;
    if (isEmpty(this.#unsent)) this.#change({ reply: this.#replyOf(draft, '') });
    this.#drafts?.append(this.#key, { text: draft.text, files: [] });
    this.reload();
  }

  /** @param {FileList | null | undefined} files */
  addFiles(files) {
    const { notify, words: { t } } = this.#options;
    if (!this.#conversation?.isChatRoom) return;
    if (this.#unsent.edit) {
      notify(t('Save or cancel your edit first.'));
      return;
    }
    const chosen = [...files ?? []];
    const bytesMax = fileBytesMaxOf(this.#conversation.client);
    const all = [...this.#unsent.files, ...chosen.filter(file => file.size > 0 && file.size <= bytesMax)];
    const faults = chosen.filter(file => !all.includes(file)).slice(0, FILES_MAX).map(({ name, size }) => (size === 0
      ? t('{name} is empty; there is nothing to send.', { name })
      : t('{name} is too large. A file can have at most {size}.', { name, size: sizeOf(bytesMax) })));
    if (all.length > FILES_MAX) faults.push(t('A message can have at most {count} files.', { count: FILES_MAX }));
    if (faults.length > 0) notify(faults.join(' '));
    this.#change({ files: all.slice(0, FILES_MAX), lostFiles: [] });
    this.focus();
  }

  /** @param {string} text It has just been sent. */
  #warnOfOutsiders(text) {
    const { notify, words } = this.#options;
    const conversation = this.#conversation;
    conversation?.mentionable?.outsidersIn(text).then(users => {
      if (users.length === 0 || conversation !== this.#conversation) return;
      const names = words.listOf(users, user => conversation.profiles.nameOf(user, words));
      notify(words.t('Not in this room, and therefore not notified: {names}', { names }));
    }, error => conversation.connection.warn('The members could not be read.', error));
  }

  draw() {
    const { t } = this.#options.words;
    const conversation = this.#conversation;
    const { rootAt } = this.#unsent;
    if (rootAt && (this.#rootAt ?? rootAt) !== rootAt && !isEmpty(this.#unsent) && conversation) {
      this.#drafts?.move(this.#key, conversation.room);
      this.#unsent = NOTHING;
      this.#options.threadLost();
    }
    const { text, edit } = this.#unsent;
    const shown = edit?.text ?? text;
    const count = withoutBlankEnds(shown).length;
    const limit = edit && conversation?.find(Number(edit.seq))?.stream ? STREAMED_TEXT_MAX : TEXT_MAX;
    const obstacle = conversation ? obstacleIn(conversation, this.#options.words) : '';
    const isDisabled = !conversation || conversation.state === 'ended' || obstacle !== '';
    this.#input.placeholder = obstacle || this.#options.placeholder;
    if (this.#input.value !== shown) this.#input.value = shown;
    this.node.hidden = conversation?.isReadOnly === true;
    this.#input.readOnly = isDisabled && conversation?.ending?.code !== 'Unreachable';
    this.#input.ariaInvalid = `${count > limit}`;
    this.#attach.hidden = conversation?.isChatRoom === false;
    this.#attach.disabled = isDisabled;
    this.#inRoom.parentElement?.toggleAttribute('hidden', conversation?.kind === 'direct');
    this.#emoji.disabled = this.#input.readOnly;
    this.#send.disabled = isDisabled || count > limit;
    this.#send.classList.toggle('saves', Boolean(edit));
    setText(this.#sendLabel, this.#send.title = edit ? t('Save') : t('Send'));
    const values = { count, limit };
    setText(this.#excess, count > limit ? t('This text has {count} characters. Shorten it to {limit} to send it.', values) : '');
    this.#chips.draw(this.#unsent, conversation);
    this.#input.ariaDescription = this.#chips.summary;
    const { words } = this.#options;
    const mentioned = conversation?.mentionable?.membersIn(shown) ?? [];
    const names = words.listOf(mentioned, user => conversation?.profiles.nameOf(user, words) ?? user);
    const [word] = TO_ALL.exec(shown) ?? [];
    const isVain = word && conversation?.mentionable?.membersIn(word).length === 0;
    const hints = [names && t('Mentions {names}', { names }), isVain && t('{word} notifies nobody.', { word })];
    setText(this.#mentioned, hints.filter(Boolean).join(' · '));
    if (!CSS.supports('field-sizing', 'content')) fitToText(this.#input);
  }

  get #rootAt() { return this.#thread ? this.#conversation?.find(this.#thread)?.at : undefined; }

  /** @param {Partial<Unsent>} fields */
  #change(fields) {
    this.#unsent = { ...this.#unsent, ...fields, rootAt: this.#rootAt ?? this.#unsent.rootAt };
    this.#drafts?.set(this.#key, this.#unsent);
    this.draw();
  }

  /** @param {string} text */
  #typed(text) {
    const { edit } = this.#unsent;
    this.#change(edit ? { edit: { ...edit, text } } : { text });
    if (text !== '' && !edit) this.#conversation?.reportTyping();
  }

  /** @param {ClipboardEvent} event A picture pasted with formatted text, as from a spreadsheet, is only a rendering of that text. */
  #paste(event) {
    const { files, types = [] } = event.clipboardData ?? {};
    if (!files?.length || (types.includes('text/plain') && types.includes('text/html'))) return;
    event.preventDefault();
    this.addFiles(files);
  }

  /** @param {KeyboardEvent} event */
  #keyDown(event) {
    if (isComposing(event)) return;
    const { reply, edit } = this.#unsent;
    const last = event.key === 'ArrowUp' && isEmpty(this.#unsent) ? this.#lastOwnMessage() : undefined;
    const sends = event.ctrlKey || event.metaKey || !(event.shiftKey || isTouchScreen());
    if (event.key === 'Enter' && sends) this.#submit();
    else if (event.key === 'Escape' && (reply || edit)) this.#cancel();
    else if (last) this.startEdit(last);
    else return;
    event.preventDefault();
  }

  #lastOwnMessage() {
    if (!this.#conversation?.isChatRoom) return undefined;
    const { me, outgoing } = this.#conversation;
    const waiting = outgoing.findLast(({ rejection, draft }) => !rejection && (!this.#thread || draft.reply === this.#thread));
    if (waiting) return { seq: waiting.key, text: waiting.draft.text };
    return this.#options.items().findLast(item => item.kind === 'message' && item.user === me && !item.deleted);
  }

  #submit() {
    const { reply, edit, files, rejected } = this.#unsent;
    const text = withoutBlankEnds(this.#input.value);
    if (this.#input.readOnly || this.#send.disabled || (text === '' && !edit && files.length === 0)) return;
    this.focus();
    if (edit) {
      this.#save(edit, text);
      return;
    }
    // Another text may be a revision or a new message, so only the user may discard the rejected one then.
    const repeated = this.#conversation?.outgoing.find(entry => entry.key === rejected && entry.rejection);
    if (repeated?.draft.text === text && repeated.fileNames.every(name => files.some(file => file.name === name))) {
      this.#discard(repeated.key);
    }
    const { rootAt } = this.#unsent;
    const inRoom = this.#inRoom.checked || undefined;
    const asOf = rootAt ? { seq: this.#thread, at: rootAt } : reply?.asOf;
    const draft = { key: newKey(), text, reply: this.#thread || reply?.seq, answers: reply?.answers, inRoom, files, asOf };
    if (!this.#post(draft, reply?.user ?? '')) return;
    this.#inRoom.checked = false;
    this.#warnOfOutsiders(text);
    this.#change(NOTHING);
  }

  /**
   * @param {Draft} draft
   * @param {string} repliedTo Empty if it is not known.
   */
  #replyOf({ reply, answers, asOf }, repliedTo) {
    if (!reply || (this.#thread && !answers)) return null;
    return { seq: reply, answers, asOf, user: repliedTo || (this.#conversation?.find(answers ?? reply)?.user ?? '') };
  }

  /** @param {string} key */
  #discard(key) { this.#conversation?.acts.delete(key); }

  /**
   * Returns whether the message is queued. If it is rejected, it goes back into its draft for revision, unless the user has begun another.
   * @param {Draft} draft
   * @param {string} repliedTo
   */
  #post(draft, repliedTo) {
    const { act, notify, sending } = this.#options;
    const conversation = this.#conversation;
    if (!conversation) return false;
    const { store } = conversation.connection;
    const key = this.#key;
    const { text, files } = draft;
    const restored = { ...NOTHING, text, files, reply: this.#replyOf(draft, repliedTo), rootAt: this.#thread ? draft.asOf?.at : undefined };
    notify('');
    const outcome = act(() => conversation.acts.send(draft));
    if (outcome) sending();
    outcome?.catch(() => {
      const entry = store.queue.find(draft.key);
      const fits = draft.type === undefined && draft.data === undefined && isEmpty(store.drafts.get(key));
      if (entry && !mayHaveArrived(entry) && fits) store.drafts.set(key, { ...restored, rejected: draft.key });
    });
    return outcome !== null;
  }

  /**
   * A rejected edit comes back into the box, unless the user has moved on. The view then shows it with the other rejections.
   * @param {NonNullable<Unsent['edit']>} edit
   * @param {string} text
   */
  #save(edit, text) {
    const { act, notify, words } = this.#options;
    const conversation = this.#conversation;
    const key = this.#key;
    notify(text === '' ? words.t('A message cannot be empty. To remove it, choose Delete.') : '');
    const outcome = conversation && text !== '' && act(() => conversation.acts.edit(edit.seq, text, { asOf: edit.asOf }));
    if (!outcome) return;
    this.#change({ edit: null });
    outcome.catch(error => {
      const { queue } = conversation.connection.store;
      const entry = queue.entries.find(({ room, command, rejection }) =>
        rejection && room === conversation.room && command?.kind === 'edit' && command.fields.text === text);
      const isFree = this.#conversation === conversation && this.#key === key && isEmpty(this.#unsent) && !conversation.ending;
      if (!entry || !isFree) return;
      this.#change({ edit: { ...edit, text } });
      queue.remove(entry);
      notify(words.explain(failureOf(error)));
    });
  }

  /** Tells the user if the box has a correction that another action would drop. */
  #keepsEdit() {
    const { edit } = this.#unsent;
    const { notify, words: { t } } = this.#options;
    if (!edit || edit.text === edit.original) return false;
    notify(t('Save or cancel your edit first.'));
    this.focus();
    return true;
  }

  #cancel() { this.#change(this.#unsent.edit ? { edit: null } : { reply: null }); }
}

/**
 * The first of several lines keeps its indentation, which matters in code.
 * @param {string} text
 */
const withoutBlankEnds = text => (text.trim().includes('\n') ? text.trimEnd().replace(/^\s*\n/, '') : text.trim());

/** @param {HTMLTextAreaElement} input */
function fitToText(input) {
  input.style.height = '';
  if (input.scrollHeight > input.clientHeight) input.style.height = `${input.scrollHeight}px`;
}
