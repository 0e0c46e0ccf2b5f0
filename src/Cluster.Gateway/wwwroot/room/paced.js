// Limits how often a long list is drawn.

/** A drawing may take this share of the time. */
const SHARE = 1 / 10;

/**
 * Returns a function that draws at once, or after a pause if drawing has been taking long.
 * It draws after the current task's other listeners, so that a list never counts what a room view is about to mark as read.
 * @param {() => void} draw
 */
export function paced(draw) {
  let isDue = false;
  let notBefore = 0;
  const run = () => {
    const began = performance.now();
    isDue = false;
    draw();
    notBefore = began + (performance.now() - began) / SHARE;
  };
  return () => {
    if (isDue) return;
    isDue = true;
    const waitMs = notBefore - performance.now();
    if (waitMs > 0) setTimeout(run, waitMs);
    else queueMicrotask(run);
  };
}
