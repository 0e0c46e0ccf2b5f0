// Where one writes on the chat page: new messages, answers and edits, and a draft for each room.

import { Files } from './chat-files.js';
import { t, tNodes } from './language.js';
import { $, attempt } from './page.js';
import { isComposing } from './shell/controls.js';
import { named } from './shell/names.js';

const TYPING_EVERY_MS = 5000;

export class Writer {
  #client;
  #showPending;
  #room = null;
  /** What the next message is: {answer: item}, {edit: item}, or null for a new one. */
  #context = null;
  #typedAt = 0;
  #files;

  /** showPending(room): what is not acknowledged there is different now. */
  constructor(client, showPending) {
    [this.#client, this.#showPending] = [client, showPending];
    this.#files = new Files(client);
    const text = $('text');
    $('say').addEventListener('submit', event => {
      event.preventDefault();
      this.#send();
    });
    text.addEventListener('keydown', event => {
      if (isComposing(event)) return;
      if (event.key === 'Enter' && !event.shiftKey) {
        event.preventDefault();
        this.#send();
      } else if (event.key === 'Escape' && this.#context) this.#begin(null);
      else if (event.key === 'ArrowUp' && !text.value && !this.#context) {
        const last = this.#room.items?.findLast(item => item.kind === 'message' && item.user === client.user && !item.deleted);
        if (!last) return;
        event.preventDefault();
        this.edit(last);
      }
    });
    text.addEventListener('input', () => {
      this.#grow();
      if (!this.#context?.edit) this.#keep(this.#room, text.value);
      if (!this.#room || !text.value || Date.now() - this.#typedAt < TYPING_EVERY_MS) return;
      this.#typedAt = Date.now();
      client.typing(this.#room.key);
    });
    $('drop').addEventListener('click', () => this.#begin(null));
  }

  /** Another room is shown; null: none. */
  open(room) {
    this.#begin(null);
    this.#room = room;
    this.#files.open(room);
    if (!room) return;
    $('text').value = this.#draft(room);
    this.#grow();
  }

  answer(message) { this.#begin({ answer: message }); }

  edit(message) { this.#begin({ edit: message }); }

  #send() {
    const [room, text, of] = [this.#room, $('text').value, this.#context];
    const files = room && !of?.edit ? this.#files.take(room) : [];
    if (!room || (!text.trim() && files.length === 0)) return;
    if (of?.edit) {
      this.#begin(null);
      attempt(() => this.#client.edit(room.key, of.edit.seq, text), () => {
        if (room !== this.#room || this.#context) return;
        this.#begin(of); // A refused text is not lost.
        $('text').value = text;
      });
      return;
    }
    $('text').value = '';
    this.#keep(room, '');
    this.#begin(null);
    this.#grow();
    const pending = { text, files, reply: of?.answer.seq ?? 0, at: Date.now(), isSaid: false, seq: 0 };
    const drop = () => {
      room.pending = room.pending.filter(p => p !== pending);
      this.#showPending(room);
    };
    room.pending.push(pending);
    attempt(async () => {
      const sent = await Promise.all(files.map(f => f.sent));
      pending.isSaid = true;
      pending.seq = (await this.#client.say(room.key, text, { reply: pending.reply || undefined, files: sent })).seq;
      if (room.head >= pending.seq) drop();
    }, () => {
      drop();
      this.#files.giveBack(room, files);
      const kept = [this.#draft(room), text].filter(Boolean).join('\n');
      this.#keep(room, kept);
      if (room === this.#room && !this.#context?.edit) $('text').value = kept;
    });
    this.#showPending(room); // Once it is under way.
  }

  #begin(next) {
    const wasEdit = Boolean(this.#context?.edit);
    this.#context = next;
    $('context').hidden = !next;
    if (next?.edit) $('text').value = next.edit.text;
    else if (wasEdit && this.#room) $('text').value = this.#draft(this.#room);
    if (!next) return;
    $('context').firstElementChild.replaceChildren(...(next.edit ? [t('You edit a message.')] : tNodes('Reply to {name}', { name: named(next.answer.user) })));
    this.#grow();
    $('text').focus();
  }

  #grow() {
    $('text').style.height = 'auto';
    $('text').style.height = `${Math.min($('text').scrollHeight + 2, 160)}px`;
  }

  /** What was typed and not sent stays until the tab is closed. */
  #draft(room) { return sessionStorage.getItem(this.#keyOf(room)) ?? ''; }

  #keep(room, text) {
    if (!room) return;
    if (text) sessionStorage.setItem(this.#keyOf(room), text);
    else sessionStorage.removeItem(this.#keyOf(room));
  }

  #keyOf(room) { return `draft ${this.#client.user} ${room.key}`; }
}
