// Calls the application's renderers.

/** @type {Set<string>} */
const warned = new Set();

/**
 * Returns null for the standard content. If the renderer throws, only this row falls back to it.
 * @param {string} name
 * @param {() => unknown} render
 */
export function custom(name, render) {
  try {
    const content = render();
    if (content instanceof Node) return content;
    if (!content || warned.has(name)) return null;
    warned.add(name);
    console.warn(`ActorCluster ignores the result of ${name}: return a DOM node or null. To draw with JSX, use actorcluster-client/react.`);
  } catch (error) {
    reportError(error);
  }
  return null;
}
