// The text box with its files, for new messages, replies and edits. Every change goes to the drafts at once.

import { newKey } from '../outbox/shelf.js';
import { Chips } from './chips.js';
import { Completion } from './completion.js';
import { button, element, isComposing, isTouchScreen, setText, typeInto } from './dom.js';
import { FILES_MAX, NOTHING, draftKeyOf, isEmpty } from './drafts.js';
import { chooseEmoji } from './emoji.js';
import { mayHaveArrived } from './outbox.js';

/** @import { Item } from '../actor-cluster-client.js' */
/** @import { Conversation } from './conversation.js' */
/** @import { Drafts, Unsent } from './drafts.js' */
/** @import { Draft } from './outbox.js' */
/**
 * @typedef {object} ComposerOptions
 * @property {string} id The id of the text box.
 * @property {string} label
 * @property {string} placeholder
 * @property {import('./words.js').Words} words
 * @property {Drafts} drafts
 * @property {(message: string) => void} notify
 * @property {() => void} sending Called when the user sends a new message.
 * @property {() => Item[]} items Returns the items of the list above the composer.
 */

const TEXT_MAX = 8000;
const STREAMED_TEXT_MAX = 32000;

export class Composer {
  #options;
  #input;
  #picker = element('input', { type: 'file', multiple: '', hidden: '' });
  #attach;
  #send = button('', () => this.#submit(), { part: 'send', class: 'send' });
  #emoji;
  #chips;
  #excess = element('div', { part: 'limit', class: 'limit', role: 'alert' });
  /** @type {Conversation | null} */
  #conversation = null;
  #thread = 0;
  #key = '';
  #unsent = NOTHING;
  /** The keys of the drafts whose edits await the server's reply. @type {Set<string>} */
  #saving = new Set();

  /** @param {ComposerOptions} options */
  constructor(options) {
    const { id, label, placeholder, words: { t } } = options;
    this.#options = options;
    this.#input = element('textarea', { id, part: 'input', rows: '1', dir: 'auto', placeholder, 'aria-label': label });
    this.#attach = button('+', () => this.#picker.click(), { part: 'attach', class: 'attach', 'aria-label': t('Attach files') });
    this.#emoji = button('☺', node => chooseEmoji(node, options.words, emoji => typeInto(this.#input, emoji)),
      { part: 'emoji', class: 'attach', 'aria-label': t('Choose an emoji') });
    this.#chips = new Chips(options.words, fields => {
      this.#change(fields);
      this.focus();
    });
    const row = element('div', { class: 'row' }, this.#attach, this.#picker, this.#input, this.#emoji, this.#send);
    this.node = element('div', { part: 'composer', class: 'composer' }, this.#chips.node, this.#excess, row);
    new Completion(this.#input, async text => this.#conversation?.mentionable?.find(text) ?? [], t('People'));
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
    if (conversation) {
      this.#thread = thread;
      this.#key = draftKeyOf(conversation.room, thread);
      this.#unsent = this.#options.drafts.get(this.#key);
    }
    this.draw();
  }

  focus() { this.#input.focus(); }

  /** Shows its draft as it is now. */
  reload() { this.#reload(this.#key); }

  /** @param {Item} message A reply to a reply joins the thread of the first message. */
  startReply({ seq, at, reply, user }) {
    if (this.#keepsEdit()) return;
    this.#change({ reply: { seq: reply || seq, answers: seq, user, asOf: { seq, at } }, edit: null });
    this.focus();
  }

  /** @param {Item} message */
  startEdit({ seq, at, text }) {
    if (this.#keepsEdit()) return;
    this.#change({ edit: { seq, text: text ?? '', original: text ?? '', asOf: { seq, at } } });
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
    else this.#conversation?.outbox.all.discard(draft.key);
    if (action !== 'cancel') return;
    if (isEmpty(this.#unsent)) this.#change({ reply: this.#replyOf(draft, '') });
    this.#options.drafts.append(this.#key, { text: draft.text, files: [] });
    this.reload();
  }

  /** @param {FileList | null | undefined} files */
  addFiles(files) {
    const { notify, words: { t } } = this.#options;
    if (!this.#conversation?.isChatRoom) return;
    const chosen = [...files ?? []];
    const empty = chosen.find(file => file.size === 0);
    const all = [...this.#unsent.files, ...chosen.filter(file => file.size > 0)];
    if (empty) notify(t('{name} is empty; there is nothing to send.', { name: empty.name }));
    if (all.length > FILES_MAX) notify(t('A message can have at most {count} files.', { count: FILES_MAX }));
    this.#change({ files: all.slice(0, FILES_MAX), lostFiles: [] });
    this.focus();
  }

  draw() {
    const { t } = this.#options.words;
    const conversation = this.#conversation;
    const { rootAt } = this.#unsent;
    if (rootAt && (this.#rootAt ?? rootAt) !== rootAt && !isEmpty(this.#unsent)) conversation?.watcher?.threadLost(this.#thread);
    const { text, edit } = this.#unsent;
    const shown = edit?.text ?? text;
    const count = withoutBlankEnds(shown).length;
    const limit = edit && conversation?.find(edit.seq)?.stream ? STREAMED_TEXT_MAX : TEXT_MAX;
    const isDisabled = !conversation || conversation.state === 'ended';
    if (this.#input.value !== shown) this.#input.value = shown;
    this.node.hidden = conversation?.isReadOnly === true;
    this.#input.readOnly = (isDisabled && conversation?.ending?.code !== 'Unreachable') || this.#saving.has(this.#key);
    this.#input.ariaInvalid = `${count > limit}`;
    this.#attach.hidden = conversation?.isChatRoom === false;
    this.#attach.disabled = isDisabled;
    this.#emoji.disabled = this.#input.readOnly;
    this.#send.disabled = isDisabled || count > limit;
    setText(this.#send, edit ? t('Save') : t('Send'));
    const values = { count, limit };
    setText(this.#excess, count > limit ? t('This text has {count} characters. Shorten it to {limit} to send it.', values) : '');
    this.#chips.draw(this.#unsent, conversation?.profiles, this.#saving.has(this.#key));
    this.#input.ariaDescription = this.#chips.summary;
  }

  get #rootAt() { return this.#thread ? this.#conversation?.find(this.#thread)?.at : undefined; }

  /** @param {Partial<Unsent>} fields */
  #change(fields) {
    this.#unsent = { ...this.#unsent, ...fields, rootAt: this.#rootAt ?? this.#unsent.rootAt };
    this.#options.drafts.set(this.#key, this.#unsent);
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
    const { user } = this.#conversation.client;
    return this.#options.items().findLast(item => item.kind === 'message' && item.user === user && !item.deleted);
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
    this.#change(NOTHING);
    // Another text may be a revision or a new message, so only the user may discard the rejected one then.
    const repeated = this.#conversation?.outbox.entries.find(entry => entry.draft.key === rejected && entry.rejection);
    if (repeated?.draft.text === text && repeated.fileNames.every(name => files.some(file => file.name === name))) {
      this.#conversation?.outbox.all.discard(repeated.draft.key);
    }
    const { rootAt } = this.#unsent;
    const asOf = rootAt ? { seq: this.#thread, at: rootAt } : reply?.asOf;
    this.#post({ key: newKey(), text, reply: this.#thread || reply?.seq, answers: reply?.answers, files, asOf }, reply?.user ?? '');
  }

  /**
   * @param {Draft} draft
   * @param {string} repliedTo Empty if it is not known.
   */
  #replyOf({ reply, answers, asOf }, repliedTo) {
    if (!reply || (this.#thread && !answers)) return null;
    return { seq: reply, answers, asOf, user: repliedTo || (this.#conversation?.find(answers ?? reply)?.user ?? '') };
  }

  /**
   * A rejected message goes back into its draft for revision, unless the user has begun another and still sees the message.
   * @param {Draft} draft
   * @param {string} repliedTo
   */
  async #post(draft, repliedTo) {
    const { drafts, notify, sending } = this.#options;
    const conversation = this.#conversation;
    const key = this.#key;
    const author = drafts.user;
    const rootAt = this.#thread ? draft.asOf?.at : undefined;
    const reply = this.#replyOf(draft, repliedTo);
    notify('');
    sending();
    try {
      await conversation?.send(draft);
    } catch (error) {
      // The conversation has already reported the rejection. The text box cannot hold a message's type and data.
      if (draft.type !== undefined || draft.data !== undefined || (author !== '' && author !== drafts.user)) return;
      const entry = conversation?.outbox.entries.find(other => other.draft.key === draft.key);
      if (Object(error).code === 'Discarded' || (entry && mayHaveArrived(entry))) return;
      const staysShown = entry && !(conversation?.isClosed && conversation.outbox.all.user === '');
      const { text, files } = draft;
      if (isEmpty(drafts.get(key))) drafts.set(key, { ...NOTHING, text, files, reply, rootAt, rejected: draft.key });
      else if (!staysShown) drafts.append(key, draft);
      drafts.changed();
    }
  }

  /**
   * The text stays in the box until the server has accepted it.
   * @param {NonNullable<Unsent['edit']>} edit
   * @param {string} text
   */
  async #save({ seq, asOf }, text) {
    const { drafts, notify, words: { t } } = this.#options;
    const conversation = this.#conversation;
    const key = this.#key;
    notify(text === '' ? t('A message cannot be empty. To remove it, choose Delete.') : '');
    if (text === '') return;
    this.#saving.add(key);
    this.draw();
    const isSaved = await conversation?.change(conversation.client.edit(conversation.room, seq, text, { asOf }));
    this.#saving.delete(key);
    if (isSaved && drafts.get(key).edit?.seq === seq) drafts.set(key, { ...drafts.get(key), edit: null });
    this.#reload(key);
  }

  /** @param {string} key The key of a draft that has changed. The box may show another draft by now. */
  #reload(key) {
    if (key === this.#key) this.#unsent = this.#options.drafts.get(key);
    this.draw();
  }

  /** Tells the user if the box has a correction that another action would drop. */
  #keepsEdit() {
    const { edit } = this.#unsent;
    const { notify, words: { t } } = this.#options;
    if (!edit || edit.text === edit.original || this.#saving.has(this.#key)) return false;
    notify(t('Save or cancel your edit first.'));
    this.focus();
    return true;
  }

  #cancel() {
    if (!this.#saving.has(this.#key)) this.#change(this.#unsent.edit ? { edit: null } : { reply: null });
  }
}

/**
 * The first of several lines keeps its indentation, which matters in code.
 * @param {string} text
 */
const withoutBlankEnds = text => (text.trim().includes('\n') ? text.trimEnd().replace(/^\s*\n/, '') : text.trim());
