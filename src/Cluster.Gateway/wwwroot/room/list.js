// The scrolling list of lines. It keeps unchanged lines, the scroll position and the keyboard focus across updates.

import { element, isAttended, isTouchScreen } from './dom.js';
import { allowTabbing } from './keys.js';
import { Sight } from './sight.js';

/** @import { Row } from './rows.js' */

/** A list that is scrolled down to within this many pixels of the end follows new messages. */
const END_PX = 40;
const ROUNDING_PX = 2;
/** Within this many pixels of the start or the end, more messages are loaded. */
const NEAR_PX = 200;
/** A message with less than this on the screen does not count as shown. */
const SHOWN_PX = 16;
/** When a line is scrolled to the top, this much of the earlier lines stays visible above it. */
const CONTEXT_PX = 48;

export class LineList {
  node = element('ol', { part: 'messages', class: 'lines', tabindex: '-1' });
  /** Whether the list stays at its end when lines are added. */
  follows = true;
  /** False while the list's last line is not the room's last. */
  #mayFollow = true;
  /** @type {Map<unknown, {inputs: unknown[], node: HTMLElement}>} */
  #lines = new Map();
  /** The one message that the Tab key stops at; the arrow keys reach the others. @type {HTMLElement | undefined} */
  #tabStop;
  #scrollTop = 0;
  /** The message at the top. It is noted in advance, because a change of width is seen only after the text is wrapped again. */
  #place = { width: 0, seq: /** @type {string | undefined} */ (undefined), offset: 0, height: 0 };
  /** The key of the line that the list last jumped to. @type {unknown} */
  #found;
  #sight;

  /**
   * @param {string} label
   * @param {() => void} moved Called when the user scrolls the list or the page, or the size changes.
   */
  constructor(label, moved) {
    const { node } = this;
    node.ariaLabel = label;
    node.addEventListener('scroll', () => {
      this.#readPosition();
      moved();
    });
    node.addEventListener('keydown', event => this.#moveFocus(event));
    node.addEventListener('focusin', event => this.#activate(event.target));
    node.addEventListener('focusout', event => this.#activate(event.relatedTarget));
    node.addEventListener('click', () => isTouchScreen() && node.querySelector('.active .actions')?.scrollIntoView({ block: 'nearest' }));
    new ResizeObserver(moved).observe(node);
    this.#sight = new Sight(node, moved);
  }

  get isVisible() { return this.node.clientHeight > 0; }

  get isScrollable() { return this.node.scrollHeight > this.node.clientHeight; }

  get isNearStart() { return this.node.scrollTop < NEAR_PX; }

  get isNearEnd() { return this.#distanceToEnd < NEAR_PX; }

  /**
   * The messages that the user can see; null if the window has no focus, or the list is hidden, covered or out of the window.
   * @returns {import('../store/read-position.js').Shown | null}
   */
  get shown() {
    const band = isAttended() ? this.#sight.band() : null;
    if (!band) return null;
    const { top, bottom } = band;
    const messages = this.#messages();
    const first = messages.find(line => line.getBoundingClientRect().bottom > top + SHOWN_PX);
    const last = messages.findLast(line => line.getBoundingClientRect().bottom < bottom + SHOWN_PX / 2);
    return { first: Number(first?.dataset.seq ?? Infinity), last: Number(last?.dataset.seq ?? 0) };
  }

  /** The message at the top and its offset; null while the list follows new messages. */
  get place() {
    const { seq, offset } = this.#place;
    return this.follows || !seq ? null : { seq: Number(seq), offset };
  }

  get #distanceToEnd() { return this.node.scrollHeight - this.node.scrollTop - this.node.clientHeight; }

  /**
   * @param {Row[]} rows
   * @param {boolean} isComplete Whether the last row is the room's last.
   */
  update(rows, isComplete = true) {
    this.#readPosition();
    const focused = this.node.querySelector(':focus');
    const isRewrapped = this.#isRewrapped;
    if (!isRewrapped) this.#notePlace();
    const { seq, offset, height } = this.#place;
    const focusedSeq = focused?.closest('[data-seq]')?.getAttribute('data-seq') ?? undefined;

    this.#reconcile(rows);
    this.#lines.get(this.#found)?.node.classList.add('found');

    const kept = this.follows ? undefined : this.#message(seq);
    if (kept) this.#scrollTo(kept.offsetTop - (isRewrapped && offset < 0 ? offset * kept.offsetHeight / height : offset));
    else if (this.follows) this.#scrollTo(this.node.scrollHeight);
    this.#notePlace();
    this.#mayFollow = isComplete;
    this.follows = isComplete && (this.follows || (this.isVisible && this.#distanceToEnd < 1));
    if (focused && !this.node.querySelector(':focus')) this.#refocus(this.#message(focusedSeq), focused.getAttribute('data-key'));
    this.#activate(this.node.querySelector(':focus'));
  }

  scrollToEnd() {
    this.follows = this.#mayFollow;
    this.#scrollTo(this.node.scrollHeight);
  }

  /**
   * @param {unknown} key
   * @returns {boolean} Whether there is such a line.
   */
  scrollToTopOf(key) {
    const line = this.#lines.get(key)?.node;
    if (line) this.#jumpTo(line.offsetTop - CONTEXT_PX);
    return line !== undefined;
  }

  /**
   * @param {number} seq
   * @param {number} offset
   * @returns {boolean} Whether there is such a line.
   */
  returnTo(seq, offset) {
    const line = this.#message(`${seq}`);
    if (line) this.#jumpTo(line.offsetTop - offset);
    return line !== undefined;
  }

  /**
   * Jumps to a message.
   * @param {number} seq
   * @returns {boolean} Whether there is such a line.
   */
  reveal(seq) {
    const line = this.#message(`${seq}`);
    if (!line) return false;
    this.#lines.get(this.#found)?.node.classList.remove('found');
    this.#found = seq;
    line.classList.add('found');
    this.#jumpTo(line.offsetTop - Math.max(0, this.node.clientHeight - line.offsetHeight) / 2);
    line.focus({ preventScroll: true });
    return true;
  }

  /** Scrolls to where the list was last. */
  restore() { this.#scrollTo(this.follows ? this.node.scrollHeight : this.#scrollTop); }

  clear() {
    this.#found = undefined;
    this.update([]);
    this.follows = true;
  }

  /** @param {number} top */
  #jumpTo(top) {
    this.#scrollTo(top);
    this.follows = this.#mayFollow && this.#distanceToEnd < 1;
    this.#notePlace();
  }

  get #isRewrapped() { return this.node.clientWidth !== this.#place.width; }

  #notePlace() {
    if (!this.isVisible) return;
    const { clientWidth: width, scrollTop } = this.node;
    const line = this.follows ? undefined : this.#messages().find(({ offsetTop, offsetHeight }) => offsetTop + offsetHeight > scrollTop);
    this.#place = { width, seq: line?.dataset.seq, offset: (line?.offsetTop ?? 0) - scrollTop, height: line?.offsetHeight ?? 0 };
  }

  /** @param {Row[]} rows */
  #reconcile(rows) {
    const former = this.#lines;
    this.#lines = new Map(rows.map(({ key, inputs, draw, refresh }) => {
      const known = former.get(key);
      const isCurrent = known && inputs.every((input, index) => input === known.inputs[index]) && refresh?.(known.node) !== false;
      const line = isCurrent ? known : { inputs, node: draw() };
      if (!isCurrent) refresh?.(line.node);
      if (!isCurrent && line.node.dataset.seq && !line.node.ariaBusy) allowTabbing(line.node, false);
      return [key, line];
    }));
    for (const [key, line] of former) if (this.#lines.get(key) !== line) line.node.remove();
    let next = this.node.firstElementChild;
    for (const { node } of this.#lines.values()) {
      if (node === next) next = next.nextElementSibling;
      else this.node.insertBefore(node, next);
    }
  }

  /** The list stops following new messages only when the user scrolls, not when its content grows. */
  #readPosition() {
    const { scrollTop } = this.node;
    if (scrollTop === this.#scrollTop || !this.isVisible || this.#isRewrapped) return;
    this.follows = this.#mayFollow && this.#distanceToEnd < (scrollTop < this.#scrollTop ? ROUNDING_PX : END_PX);
    this.#scrollTop = scrollTop;
  }

  /** @param {number} top */
  #scrollTo(top) {
    if (!this.isVisible) return;
    if (top !== this.node.scrollTop) this.node.scrollTop = top; // Setting it would end a smooth scroll.
    this.#scrollTop = this.node.scrollTop;
  }

  /**
   * @param {HTMLElement | undefined} line
   * @param {string | null} key The key of the button that had the focus.
   */
  #refocus(line, key) {
    this.#activate(line ?? null);
    const button = [...line?.querySelectorAll('button') ?? []].find(candidate => candidate.dataset.key === key);
    (button ?? line ?? this.node).focus({ preventScroll: true });
  }

  /**
   * Shows the actions of the message that has the focus. :focus-within would hide them while it moves between two buttons.
   * @param {EventTarget | null} focused
   */
  #activate(focused) {
    const messages = this.#messages();
    const active = messages.find(line => focused instanceof Node && line.contains(focused));
    const tabStop = active ?? messages.at(-1);
    if (this.#tabStop && this.#tabStop !== tabStop) {
      this.#tabStop.tabIndex = -1;
      this.#tabStop.classList.remove('active');
      if (!this.#tabStop.ariaBusy) allowTabbing(this.#tabStop, false);
    }
    this.#tabStop = tabStop;
    this.node.tabIndex = !tabStop && this.#lines.size > 0 ? 0 : -1; // A list without messages must be scrollable by keyboard too.
    tabStop?.setAttribute('tabindex', '0');
    tabStop?.classList.toggle('active', tabStop === active);
    if (active) allowTabbing(active, true);
  }

  /** @param {KeyboardEvent} event */
  #moveFocus(event) {
    const messages = this.#messages();
    const index = messages.findIndex(line => line === event.target);
    if (index < 0) return;
    const target = { ArrowUp: index - 1, ArrowDown: index + 1, Home: 0, End: messages.length - 1 }[event.key];
    if (target === undefined) return;
    event.preventDefault();
    messages[target]?.focus();
  }

  #messages() { return [...this.#lines.values()].map(line => line.node).filter(node => node.dataset.seq); }

  /** @param {string | undefined} seq */
  #message(seq) { return this.#lines.get(Number(seq))?.node; }
}
