// The text box with its files, for new messages, replies and edits.

import { button, element, isComposing, isolated } from './dom.js';

/** @import { Draft } from './outbox.js' */
/**
 * @typedef {object} ComposerListener
 * @property {(draft: Draft, replaced: Draft | null) => void} send `replaced` is the rejected draft that the user has revised.
 * @property {(seq: number, text: string) => Promise<boolean>} edit Resolves to whether the edit succeeded.
 * @property {() => void} typing
 * @property {(message: string) => void} notify
 */

const FILES_MAX = 10;
const TEXT_MAX = 8000;

export class Composer {
  #listener;
  #input = element('textarea', { part: 'input', rows: '1', dir: 'auto', placeholder: 'Write a message', 'aria-label': 'Message' });
  #picker = element('input', { type: 'file', multiple: '', hidden: '' });
  #attach = button('+', () => this.#picker.click(), { part: 'attach', class: 'attach', 'aria-label': 'Attach files' });
  #send = button('Send', () => this.#submit(), { part: 'send', class: 'send' });
  #context = element('div', { class: 'context' });
  /** @type {File[]} */
  #files = [];
  /** @type {{seq: number, name: string} | null} */
  #reply = null;
  /** The message that is being edited, and the text that the box had before. @type {{seq: number, draft: string} | null} */
  #edit = null;
  /** @type {Draft | null} */
  #restored = null;
  #isSaving = false;

  /** @param {ComposerListener} listener */
  constructor(listener) {
    this.#listener = listener;
    const row = element('div', { class: 'row' }, this.#attach, this.#picker, this.#input, this.#send);
    this.node = element('div', { part: 'composer', class: 'composer' }, this.#context, row);
    this.#input.maxLength = TEXT_MAX;
    this.#input.addEventListener('keydown', event => this.#keyDown(event));
    this.#input.addEventListener('input', () => this.#input.value !== '' && !this.#edit && listener.typing());
    this.#input.addEventListener('paste', event => {
      if (!event.clipboardData?.types.includes('text/plain')) this.addFiles(event.clipboardData?.files);
    });
    this.#picker.addEventListener('change', () => {
      this.addFiles(this.#picker.files);
      this.#picker.value = ''; // The same file may be chosen again.
    });
  }

  /** @param {boolean} isDisabled The text stays readable, so that the user can copy it. */
  set disabled(isDisabled) {
    this.#input.readOnly = isDisabled || this.#isSaving;
    this.#attach.disabled = this.#send.disabled = isDisabled;
  }

  focus() { this.#input.focus(); }

  clear() {
    this.#input.value = '';
    this.#files = [];
    this.#reply = this.#edit = this.#restored = null;
    this.#draw();
  }

  /**
   * @param {number} seq
   * @param {string} name The author's.
   */
  startReply(seq, name) {
    this.#cancel();
    this.#reply = { seq, name };
    this.#draw();
  }

  /**
   * @param {number} seq
   * @param {string} text
   */
  startEdit(seq, text) {
    this.#cancel();
    this.#edit = { seq, draft: this.#input.value };
    this.#input.value = text;
    this.#draw();
  }

  /**
   * Puts a rejected message back for revision, unless the user has begun another.
   * @param {Draft} draft
   * @param {string} repliedTo The name of the user that it answers.
   */
  restore(draft, repliedTo) {
    if (this.#input.value !== '' || this.#files.length > 0 || this.#edit || this.#reply) return;
    this.#restored = draft;
    this.#input.value = draft.text;
    this.#files = [...draft.files];
    this.#reply = draft.reply ? { seq: draft.reply, name: repliedTo } : null;
    this.#draw();
  }

  /** @param {Draft} draft A rejected message that was sent again or discarded. */
  forget(draft) {
    if (this.#restored === draft && this.#input.value === draft.text && !this.#edit) this.clear();
  }

  /** @param {FileList | null | undefined} files */
  addFiles(files) {
    const all = [...this.#files, ...files ?? []];
    if (all.length > FILES_MAX) this.#listener.notify(`A message can have at most ${FILES_MAX} files.`);
    this.#files = all.slice(0, FILES_MAX);
    this.#draw();
  }

  /** @param {KeyboardEvent} event */
  #keyDown(event) {
    if (isComposing(event)) return;
    if (event.key === 'Enter' && !event.shiftKey) this.#submit();
    else if (event.key === 'Escape' && (this.#reply || this.#edit)) this.#cancel();
    else return;
    event.preventDefault();
  }

  #submit() {
    const text = this.#input.value.trim();
    if (this.#input.readOnly || (text === '' && (this.#edit || this.#files.length === 0))) return;
    this.focus();
    if (this.#edit) {
      this.#save(this.#edit, text);
      return;
    }
    const draft = { text, reply: this.#reply?.seq ?? 0, files: this.#files };
    const replaced = this.#restored;
    this.clear();
    this.#listener.send(draft, replaced);
  }

  /**
   * The text stays in the box until the server has accepted it.
   * @param {{seq: number}} edit
   * @param {string} text
   */
  async #save(edit, text) {
    this.#isSaving = this.#input.readOnly = true;
    const isSaved = await this.#listener.edit(edit.seq, text);
    this.#isSaving = false;
    this.#input.readOnly = this.#send.disabled;
    if (isSaved && this.#edit === edit) this.#cancel();
  }

  #cancel() {
    if (this.#edit) this.#input.value = this.#edit.draft;
    this.#reply = this.#edit = null;
    this.#draw();
  }

  #draw() {
    const chips = this.#files.map(file => this.#chip(isolated(file.name), `Remove ${file.name}`, () => {
      this.#files = this.#files.filter(other => other !== file);
      this.#draw();
    }));
    const mode = this.#reply ? element('span', {}, 'Replying to ', isolated(this.#reply.name)) : this.#edit && 'Editing a message';
    if (mode) chips.unshift(this.#chip(mode, 'Cancel', () => this.#cancel()));
    this.#context.replaceChildren(...chips);
    this.#send.textContent = this.#edit ? 'Save' : 'Send';
    this.#input.ariaDescription = this.#context.firstElementChild?.firstChild?.textContent ?? null;
  }

  /**
   * @param {Node | string} content
   * @param {string} label Of its button.
   * @param {() => void} remove
   */
  #chip(content, label, remove) {
    return element('span', { class: 'chip' }, content, button('×', () => {
      remove();
      this.focus();
    }, { 'aria-label': label }));
  }
}
