// Draws the text of a message, with its links, its mentions and, if wanted, its Markdown.

import { isOwnLink } from './address.js';
import { element, isolated } from './dom.js';
import { withEmoji } from '../text/emoji.js';
import { referencesIn, urlsIn } from '../text/links.js';
import { parseMessage } from '../text/markdown.js';
import { mentionsIn } from '../text/mentions.js';
import { plainText } from '../text/nodes.js';

/** @import { MessageNode } from '../text/nodes.js' */
/** @import { LineContext } from './lines.js' */
/** @typedef {LineContext & {at: number}} TextContext */

const EXCERPT_MAX = 100;
/** A longer text scrolls within its bubble, so that it cannot bury the room. */
const LINES_MAX = 100;
const TAGS = /** @type {const} */ ({ paragraph: 'p', strong: 'strong', em: 'em', strike: 's', quote: 'blockquote', row: 'tr', item: 'li' });

/**
 * @param {string} text
 * @param {number} at When it was written.
 * @param {LineContext} lineContext
 * @param {boolean} isGrowing
 */
export function textOf(text, at, lineContext, isGrowing = false) {
  const context = { ...lineContext, at };
  const nodes = context.hasMarkdown ? parseMessage(text, isGrowing) : withLinks(text);
  const isLong = !isGrowing && text.split('\n').length > LINES_MAX;
  return filled(isolated('', { part: 'text', class: 'text', ...isLong && { 'data-long': '', tabindex: '0' } }), nodes, context);
}

/**
 * A text without its markers, for quotes and announcements.
 * @param {string} text
 * @param {boolean} hasMarkdown
 */
export const unformatted = (text, hasMarkdown) => (hasMarkdown ? withEmoji(plainText(parseMessage(text))) : text);

/**
 * The beginning of a message, or the names of its files.
 * @param {Pick<import('../actor-cluster-client.js').Item, 'text' | 'files'>} message
 * @param {boolean} hasMarkdown
 */
export function excerptOf({ text, files = [] }, hasMarkdown) {
  const whole = unformatted(text ?? '', hasMarkdown) || files.map(file => file.name).join(', ');
  const start = [...whole.slice(0, 2 * EXCERPT_MAX)].slice(0, EXCERPT_MAX).join('');
  return start === whole ? whole : `${start.trimEnd()}…`;
}

/**
 * Makes a drawn text equal to its next state. What has not changed stays, and so do a selection and a click in it.
 * @param {Node} drawn
 * @param {Node} next
 */
export function grow(drawn, next) {
  const olds = [...drawn.childNodes];
  const news = [...next.childNodes];
  for (const [index, node] of news.entries()) {
    const old = olds[index];
    if (!old) drawn.appendChild(node);
    else if (old instanceof Text && node instanceof Text && node.data.startsWith(old.data)) old.appendData(node.data.slice(old.length));
    else if (old instanceof Element && old.cloneNode().isEqualNode(node.cloneNode())) grow(old, node);
    else old.replaceWith(node);
  }
  for (const old of olds.slice(news.length)) old.remove();
}

/** @param {string} text */
function withLinks(text) {
  /** @type {MessageNode[]} */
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
 * @param {HTMLElement} parent
 * @param {MessageNode[]} nodes
 * @param {TextContext} context
 */
function filled(parent, nodes, context) {
  for (const [index, node] of nodes.entries()) {
    // Paragraphs are no elements, so that a note such as "(edited)" stays in the last one's line.
    if (node.type === 'paragraph' && nodes[index - 1]?.type === 'paragraph') parent.append('\n\n');
    if (node.type === 'paragraph') filled(parent, node.children, context);
    else parent.append(...[drawn(node, context)].flat());
  }
  return parent;
}

/**
 * A heading is not one of the page's, whose outline a message must not change.
 * @param {MessageNode} node
 * @param {TextContext} context
 * @returns {Node | (Node | string)[]}
 */
function drawn(node, context) {
  switch (node.type) {
    case 'text': return withMentions(node.text, context);
    case 'code': return element('code', {}, node.text);
    case 'rule': return element('hr');
    case 'block': return element('pre', { dir: 'ltr', 'data-language': node.language }, element('code', {}, node.text));
    case 'link': {
      const target = context.link && isOwnLink(node.href) ? '_self' : '_blank';
      return element('a', { href: node.href, title: node.href, target, rel: 'noopener noreferrer' }, node.text);
    }
    case 'heading': return filled(element('strong', { class: `heading level${node.level}` }), node.children, context);
    case 'list': return listOf(node, context);
    case 'table': return element('div', { class: 'table', tabindex: '0' }, filled(element('table'), node.children, context));
    case 'cell': return filled(element(node.isHead ? 'th' : 'td', { class: node.align }), node.children, context);
    default: return filled(element(TAGS[node.type]), node.children, context);
  }
}

/**
 * Numbers stay as typed, and so do markers that may be signs, as in "- 50 EUR".
 * @param {Extract<MessageNode, {type: 'list'}>} list
 * @param {TextContext} context
 */
function listOf({ isOrdered, children }, context) {
  const items = children.filter(item => item.type === 'item');
  const isSigned = (/** @type {typeof items[0]} */ item) => /^(?:\p{Sc}?\d|$)/u.test(plainText(item.children.slice(0, 1)));
  const isTyped = isOrdered || items.every(isSigned) || items.some(({ marker }) => marker === '+');
  const node = element(isOrdered ? 'ol' : 'ul', { 'aria-label': context.words.t('List') });
  const widest = Math.max(...items.map(({ marker }) => marker.length));
  if (widest > 2) node.style.paddingInlineStart = `${widest + 1}ch`;
  for (const item of items) {
    const line = node.appendChild(filled(element('li'), item.children, context));
    if (isTyped) line.style.listStyleType = `"${item.marker} "`;
  }
  return node;
}

/**
 * @param {string} text
 * @param {TextContext} context
 */
function withMentions(text, context) {
  const { conversation: { isChatRoom, profiles }, nameOf, at } = context;
  const mentions = isChatRoom ? mentionsIn(text, () => profiles.knownAt(at)) : [];
  let end = 0;
  const parts = mentions.flatMap(({ users, from, to }) => {
    const before = withReferences(text.slice(end, from), context);
    end = to;
    return [...before, isolated(text.slice(from, to), { part: 'mention', class: 'at', title: users.map(nameOf).join(', ') })];
  });
  return [...parts, ...withReferences(text.slice(end), context)];
}

/**
 * A room is linked only if the user is in it, because opening another would join or create it.
 * @param {string} text
 * @param {TextContext} context
 */
function withReferences(text, context) {
  const { conversation: { connection: { list } }, hasMarkdown, link } = context;
  const prose = (/** @type {string} */ part) => (hasMarkdown ? withEmoji(part) : part);
  /** @type {(Node | string)[]} */
  const parts = [];
  let end = 0;
  for (const { href, from, to } of referencesIn(text, room => (list.all.get(room)?.isMember ? link?.(room, 0) : undefined))) {
    parts.push(prose(text.slice(end, from)), ...[drawn({ type: 'link', href, text: text.slice(from, to) }, context)].flat());
    end = to;
  }
  return [...parts, prose(text.slice(end))];
}
