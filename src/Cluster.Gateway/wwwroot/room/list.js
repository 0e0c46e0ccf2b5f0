// The scrolling list of lines. It keeps unchanged lines, the scroll position and the keyboard focus across updates.

import { element } from './dom.js';

/** @import { Row } from './rows.js' */

/** Within so many pixels of the end, the list follows new messages. */
const END_PX = 40;
/** Within so many pixels of the start, earlier messages are wanted. */
const START_PX = 200;

export class LineList {
  node = element('ol', { part: 'messages', class: 'lines', 'aria-label': 'Messages', tabindex: '-1' });
  isAtEnd = true;
  /** @type {Map<unknown, {inputs: unknown[], node: HTMLElement}>} */
  #lines = new Map();
  /** The one message that the Tab key stops at; the arrow keys reach the others. @type {HTMLElement | undefined} */
  #tabStop;
  #scrollTop = 0;

  /** @param {() => void} moved Called when the user scrolls or the size changes. */
  constructor(moved) {
    const { node } = this;
    node.addEventListener('scroll', () => {
      this.#readPosition();
      moved();
    });
    node.addEventListener('keydown', event => this.#moveFocus(event));
    node.addEventListener('focusin', event => this.#activate(event.target));
    node.addEventListener('focusout', event => this.#activate(event.relatedTarget));
    new ResizeObserver(moved).observe(node);
  }

  get isVisible() { return this.node.clientHeight > 0; }

  get isScrollable() { return this.node.scrollHeight > this.node.clientHeight; }

  get isAtStart() { return this.node.scrollTop < START_PX; }

  /** @param {Row[]} rows */
  update(rows) {
    this.#readPosition();
    const focused = this.node.querySelector(':focus');
    const anchor = this.isAtEnd ? undefined : this.#messages().find(line => line.offsetTop + line.offsetHeight > this.node.scrollTop);
    const anchorOffset = (anchor?.offsetTop ?? 0) - this.node.scrollTop;
    const focusedSeq = focused?.closest('li')?.dataset.seq;

    this.#reconcile(rows);

    const kept = this.#message(anchor?.dataset.seq);
    if (kept) this.#scrollTo(kept.offsetTop - anchorOffset);
    else this.scrollToEnd();
    if (focused && !this.node.querySelector(':focus')) this.#refocus(this.#message(focusedSeq), focused.getAttribute('data-key'));
    this.#activate(this.node.querySelector(':focus'));
  }

  scrollToEnd() {
    this.isAtEnd = true;
    this.#scrollTo(this.node.scrollHeight);
  }

  /** @param {number} seq */
  reveal(seq) { this.#message(`${seq}`)?.focus(); }

  /** @param {Row[]} rows */
  #reconcile(rows) {
    const former = this.#lines;
    this.#lines = new Map(rows.map(({ key, inputs, draw }) => {
      const line = former.get(key);
      return [key, line && inputs.every((input, index) => input === line.inputs[index]) ? line : { inputs, node: draw() }];
    }));
    for (const [key, line] of former) if (this.#lines.get(key) !== line) line.node.remove();
    let next = this.node.firstElementChild;
    for (const { node } of this.#lines.values()) {
      if (node === next) next = next.nextElementSibling;
      else this.node.insertBefore(node, next);
    }
  }

  /** Only scrolling changes `isAtEnd`; content that grows does not. */
  #readPosition() {
    const { scrollTop, scrollHeight, clientHeight } = this.node;
    if (scrollTop === this.#scrollTop || !this.isVisible) return;
    this.#scrollTop = scrollTop;
    this.isAtEnd = scrollHeight - scrollTop - clientHeight < END_PX;
  }

  /** @param {number} top */
  #scrollTo(top) {
    if (!this.isVisible) return;
    if (top !== this.node.scrollTop) this.node.scrollTop = top; // Setting it would end a smooth scroll.
    this.#scrollTop = this.node.scrollTop;
  }

  /**
   * @param {HTMLElement | undefined} line
   * @param {string | null} key Of the button that had the focus.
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
    }
    this.#tabStop = tabStop;
    tabStop?.setAttribute('tabindex', '0');
    tabStop?.classList.toggle('active', tabStop === active);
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
