// Draws the text of a message, with its links, its mentions and, if wanted, its Markdown.

import { element, isolated } from './dom.js';
import { urlsIn } from '../text/links.js';
import { parseMessage, plainText } from '../text/markdown.js';
import { mentionsIn } from '../text/mentions.js';

/** @import { LineContext } from './lines.js' */
/** @typedef {ReturnType<typeof parseMessage>} Nodes */

const TAGS = /** @type {const} */ ({ strong: 'strong', em: 'em', strike: 's', quote: 'blockquote' });

/**
 * @param {string} text
 * @param {number} at When it was written.
 * @param {LineContext} lineContext
 */
export function textOf(text, at, lineContext) {
  const context = { ...lineContext, at };
  const node = isolated('', { part: 'text', class: 'text' });
  node.append(...drawn(context.hasMarkdown ? parseMessage(text) : withLinks(text), context));
  return node;
}

/**
 * A text without its markers, for quotes and announcements.
 * @param {string} text
 * @param {boolean} hasMarkdown
 */
export const unformatted = (text, hasMarkdown) => (hasMarkdown ? plainText(parseMessage(text)) : text);

/** @param {string} text */
function withLinks(text) {
  /** @type {Nodes} */
  const nodes = [];
  let from = 0;
  for (const { url, index } of urlsIn(text)) {
    nodes.push({ type: 'text', text: text.slice(from, index) }, { type: 'link', href: url, text: url });
    from = index + url.length;
  }
  nodes.push({ type: 'text', text: text.slice(from) });
  return nodes;
}

/**
 * @param {Nodes} nodes
 * @param {LineContext & {at: number}} context
 * @returns {(Node | string)[]}
 */
function drawn(nodes, context) {
  return nodes.flatMap(node => {
    switch (node.type) {
      case 'text': return withMentions(node.text, context);
      case 'code': return element('code', {}, node.text);
      case 'block': return element('pre', { dir: 'ltr', 'data-language': node.language }, element('code', {}, node.text));
      case 'link': return element('a', { href: node.href, title: node.href, target: '_blank', rel: 'noopener noreferrer' }, node.text);
      default: return element(TAGS[node.type], {}, ...drawn(node.children, context));
    }
  });
}

/**
 * @param {string} text
 * @param {LineContext & {at: number}} context
 */
function withMentions(text, { conversation: { isChatRoom, profiles }, nameOf, at }) {
  const mentions = isChatRoom ? mentionsIn(text, () => profiles.knownAt(at)) : [];
  let end = 0;
  const parts = mentions.flatMap(({ users, from, to }) => {
    const before = text.slice(end, from);
    end = to;
    return [before, isolated(text.slice(from, to), { part: 'mention', class: 'at', title: users.map(nameOf).join(', ') })];
  });
  return [...parts, text.slice(end)];
}
