// The messages of the room that is looked at: their lines, and where in them somebody is.

import { byArrows } from './chat-keys.js';
import { dayOf, goesOn, isSameDay, partingLine, pendingLine } from './chat-lines.js';
import { explain, t } from './language.js';
import { apart, element, notice } from './page.js';
import { named } from './shell/names.js';

/** Whoever is so near to the end, in pixels, sees what comes. */
const END = 60;
/** Nearer than this to the start, in pixels, what was said before is read. */
const START = 200;
const HEARD_MAX = 5;

export class Messages {
  #parts;
  #me;
  #lineOf;
  #earlier;
  #stop;
  #room = null;
  #newFrom = Infinity;
  /** The first message that is new to whoever looks. */
  #firstNew = 0;
  #isAtEnd = true;
  /** Of this room earlier messages are asked for. */
  #reading = null;

  /** parts: {list, newest, heard}. lineOf(item): a line. earlier(room): reads what was said before. */
  constructor(parts, { me, lineOf, earlier }) {
    [this.#parts, this.#me, this.#lineOf, this.#earlier] = [parts, me, lineOf, earlier];
    const { list, newest } = parts;
    this.#stop = byArrows(list, 'li[data-seq]');
    list.addEventListener('scroll', () => {
      this.#isAtEnd = list.scrollHeight - list.scrollTop - list.clientHeight < END;
      newest.hidden = this.#isAtEnd;
      this.#fill();
    });
    newest.addEventListener('click', () => {
      this.#toEnd();
      this.#line(this.#room.items?.at(-1)?.seq)?.focus({ preventScroll: true });
    });
    // By a class, since without any focus, as it is for a moment between two buttons, :focus-within would hide the next one.
    document.addEventListener('focusin', ({ target }) => {
      if (target.closest('dialog')) return; // One comes back from it.
      const isMeant = target.matches(':focus-visible') || matchMedia('(hover: none)').matches;
      this.#choose(isMeant && list.contains(target) ? target.closest('li[data-seq]') : null);
    });
    new ResizeObserver(() => { if (this.#isAtEnd) this.#toEnd(); }).observe(list);
  }

  /** Shows a room from its end. newFrom: the seq behind which its messages are new to whoever looks. */
  show(room, newFrom = Infinity) {
    [this.#room, this.#newFrom] = [room, newFrom];
    this.#parts.heard.replaceChildren();
    this.#draw();
    this.#toEnd();
    this.#fill();
  }

  /** An item of the room is new, or reads otherwise now. */
  take(item) {
    const known = this.#line(item.seq);
    const { items } = this.#room;
    const root = items.findIndex(other => other.seq === item.reply);
    if (root >= 0) this.#replace(items[root - 1], items[root]); // It counts its replies.
    if (known) {
      for (const other of [item, ...items.filter(i => i.reply === item.seq)]) this.#replace(items[items.indexOf(other) - 1], other); // The others quote it.
      return;
    }
    this.#parts.list.append(...this.#linesOf(this.#room.items.at(-2), item));
    this.showPending();
    if (item.kind === 'message' && item.user !== this.#me) this.#say(item);
  }

  /** What is said and not acknowledged is different now. */
  showPending() {
    const { list } = this.#parts;
    const former = list.querySelectorAll('.pending');
    for (const line of former) line.remove();
    let before = this.#room.items?.at(-1); // After a long time without a connection they are read anew.
    for (const pending of this.#room.pending) {
      const [line, item] = [pendingLine(pending, this.#me, this.#room.find(pending.reply)), { ...pending, kind: 'message', user: this.#me }];
      line.classList.toggle('same', goesOn(before, item));
      list.append(line);
      before = item;
    }
    this.#stop(this.#line(this.#room.items?.at(-1)?.seq));
    if (this.#isAtEnd || this.#room.pending.length > former.length) this.#toEnd(); // Whoever says something wants to see it.
  }

  /** Goes to a message. False if it is not there. */
  reveal(seq) {
    const line = this.#line(seq);
    if (!line) return false;
    this.#parts.list.querySelector('.found')?.classList.remove('found');
    line.classList.add('found');
    line.scrollIntoView({ block: 'center' });
    line.focus({ preventScroll: true });
    return true;
  }

  /** Shows what one can do with a message. */
  #choose(line) {
    this.#parts.list.querySelector('.chosen')?.classList.remove('chosen');
    line?.classList.add('chosen');
  }

  #draw() {
    const focused = document.activeElement.closest?.('#messages > li')?.dataset.seq;
    const { items } = this.#room;
    this.#firstNew = items.find(item => item.seq > this.#newFrom && item.kind === 'message' && item.user !== this.#me)?.seq;
    this.#parts.list.replaceChildren(...items.flatMap((item, i) => this.#linesOf(items[i - 1], item)));
    this.showPending();
    if (focused) this.#line(focused)?.focus({ preventScroll: true });
  }

  /** The line of an item, and what parts it from the one before. */
  #linesOf(before, item) {
    const lines = [];
    if (!before || !isSameDay(before.at, item.at)) lines.push(dayOf(item.at));
    if (item.seq === this.#firstNew) lines.push(partingLine(t('New'), 'day new'));
    return [...lines, this.#lineFor(lines.length > 0 ? null : before, item)];
  }

  #lineFor(before, item) {
    const line = this.#lineOf(item);
    line.classList.toggle('same', goesOn(before, item));
    return line;
  }

  /** Whoever has pressed one of its buttons goes on from there. */
  #replace(before, item) {
    const former = this.#line(item.seq);
    if (!former) return;
    const focused = former.contains(document.activeElement) ? document.activeElement : null;
    const next = this.#lineFor(former.classList.contains('same') ? before : null, item);
    next.tabIndex = former.tabIndex;
    former.replaceWith(next);
    if (focused) ([...next.querySelectorAll('button')].find(b => b.title === focused.title) ?? next).focus();
    if (this.#isAtEnd) this.#toEnd();
  }

  /** Reads what was said before while somebody is near to the start. */
  async #fill() {
    const [room, { list }] = [this.#room, this.#parts];
    if (this.#reading === room || !room?.items || room.isWhole || list.scrollTop >= START) return;
    this.#reading = room;
    try {
      await this.#earlier(room);
    } catch (error) {
      notice(explain(error));
      return;
    } finally {
      if (this.#reading === room) this.#reading = null;
    }
    if (room !== this.#room) return;
    const fromEnd = list.scrollHeight - list.scrollTop;
    this.#draw();
    list.scrollTop = list.scrollHeight - fromEnd; // What one reads stays where it is.
    this.#fill(); // A page of changes shows nothing.
  }

  /** To those who hear the page: the lines themselves would be read out whenever the room is drawn. */
  #say({ user, text }) {
    const { heard } = this.#parts;
    const line = element('p');
    line.append(named(user), ': ', apart(text));
    heard.append(line);
    if (heard.childElementCount > HEARD_MAX) heard.firstElementChild.remove();
  }

  #toEnd() { this.#parts.list.scrollTop = this.#parts.list.scrollHeight; }

  #line(seq) { return this.#parts.list.querySelector(`li[data-seq="${seq}"]`); }
}
