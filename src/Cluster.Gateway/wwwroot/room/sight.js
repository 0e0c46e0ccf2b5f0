// Finds the part of a node that the user can see, although the host page may hide, clip or cover it.

const THRESHOLDS = Array.from({ length: 51 }, (_, step) => step / 50);
/** No event reports that an overlay has gone, or that an ancestor has become opaque. */
const LOOK_AGAIN_MS = 500;
/** A node is covered if all these points across its middle are. */
const PROBES = [0.25, 0.5, 0.75];

export class Sight {
  #node;
  #observer;
  /** Only an observer knows how the page around a frame clips it. @type {IntersectionObserverEntry | undefined} */
  #entry;
  #timer = 0;
  /** The last result of `band`, as text. */
  #reported = '';

  /**
   * @param {HTMLElement} node
   * @param {() => void} changed
   */
  constructor(node, changed) {
    this.#node = node;
    this.#observer = new IntersectionObserver(entries => {
      const before = this.#reported;
      this.#entry = entries.at(-1);
      if (JSON.stringify(this.band()) !== before) changed();
    }, { threshold: THRESHOLDS });
    this.#observer.observe(node);
  }

  /** The top and bottom of the visible part, in the window's coordinates; null for none. */
  band() {
    const band = this.#measure();
    const isObstructed = this.#entry?.isIntersecting && (!band || band.bottom - band.top < this.#node.clientHeight - 1);
    if (isObstructed && this.#node.isConnected && !this.#timer) this.#timer = setTimeout(() => this.#lookAgain(), LOOK_AGAIN_MS);
    this.#reported = JSON.stringify(band);
    return band;
  }

  #lookAgain() {
    this.#timer = 0;
    this.#observer.disconnect();
    this.#observer.observe(this.#node);
  }

  #measure() {
    const node = this.#node;
    if (!this.#entry?.intersectionRect.width || node.checkVisibility?.({ opacityProperty: true }) === false) return null;
    const { intersectionRect: part, boundingClientRect: whole } = this.#entry;
    const box = node.getBoundingClientRect();
    const top = Math.max(box.top + part.top - whole.top, 0);
    const bottom = Math.min(box.bottom + part.bottom - whole.bottom, innerHeight);
    const left = box.left + part.left - whole.left;
    const width = box.width + part.width - whole.width;
    const root = /** @type {Document | ShadowRoot} */ (node.getRootNode());
    const isOnTop = (/** @type {number} */ share) => node.contains(root.elementFromPoint(left + share * width, (top + bottom) / 2));
    return node.isConnected && bottom > top && PROBES.some(isOnTop) ? { top, bottom } : null;
  }
}
