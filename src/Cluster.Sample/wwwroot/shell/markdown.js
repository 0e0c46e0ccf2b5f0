// Shows a message's Markdown. The library only parses: the nodes are built here, so no text can become markup.

import { element } from '../room/dom.js';
import { urlAt } from '../room/links.js';
import markdownIt from '../vendor/markdown-it.js';

/** @import { StateInline, Token } from '../vendor/markdown-it.js' */

const TAGS = /** @type {const} */ (['p', 'strong', 'em', 's', 'blockquote', 'ul', 'ol', 'li']);

const parser = markdownIt('zero').enable(['emphasis', 'strikethrough', 'backticks', 'fence', 'link', 'list', 'blockquote', 'escape']);
parser.validateLink = (/** @type {string} */ url) => /^(https?:\/\/|mailto:)/i.test(url);
parser.inline.ruler.after('text', 'url', bareUrl);
parser.inline.ruler.after('text', 'share', networkShare);

/**
 * Takes a URL as a whole, before its stars and underscores can become emphasis.
 * @param {StateInline} state
 * @param {boolean} isSilent
 */
function bareUrl(state, isSilent) {
  if (state.linkLevel > 0 || !state.src.startsWith('://', state.pos)) return false;
  const scheme = /https?$/i.exec(state.pending.slice(-5))?.[0];
  const url = scheme && urlAt(state.src.slice(state.pos - scheme.length, state.posMax));
  if (!url) return false;
  if (!isSilent) {
    state.pending = state.pending.slice(0, -scheme.length);
    state.push('link_open', 'a', 1).attrSet('href', url);
    state.push('text', '', 0).content = url;
    state.push('link_close', 'a', -1);
  }
  state.pos += url.length - scheme.length;
  return true;
}

/**
 * The two backslashes of a Windows share are no escape.
 * @param {StateInline} state
 * @param {boolean} isSilent
 */
function networkShare(state, isSilent) {
  if (!state.src.startsWith('\\\\', state.pos)) return false;
  if (!isSilent) state.pending += '\\\\';
  state.pos += 2;
  return true;
}

/**
 * @param {string} text
 * @param {(text: string) => (Node | string)[]} [decorate] Makes the nodes of text that is neither code nor a link.
 */
export function formatted(text, decorate = plain => [plain]) {
  const shown = element('bdi', { class: 'text', dir: 'auto' });
  const tokens = parser.parse(text, {});
  const isOneParagraph = tokens.length === 3 && tokens[0].type === 'paragraph_open';
  build(shown, isOneParagraph ? [tokens[1]] : tokens, decorate);
  if (shown.textContent?.trim() === '') shown.replaceChildren(text); // Such as a lone dash, which is a list without content.
  return shown;
}

/**
 * @param {HTMLElement} root
 * @param {Token[]} tokens
 * @param {(text: string) => (Node | string)[]} decorate
 */
function build(root, tokens, decorate) {
  const open = [root];
  for (const token of tokens.filter(({ hidden }) => !hidden)) {
    const parent = open[open.length - 1];
    if (token.nesting > 0) open.push(parent.appendChild(containerOf(token)));
    else if (token.nesting < 0) open.pop();
    else if (token.children) build(parent, token.children, decorate);
    else if (token.type === 'fence') parent.append(element('pre', {}, element('code', {}, token.content.replace(/\n$/, '') || token.info)));
    else if (token.type === 'code_inline') parent.append(element('code', {}, token.content));
    else if (token.type === 'hardbreak') parent.append('\n');
    else parent.append(...(parent.closest('a') ? [token.content] : decorate(token.content)));
  }
}

/** @param {Token} token */
function containerOf(token) {
  const [href, start] = [`${token.attrGet('href') ?? ''}`, `${token.attrGet('start') ?? ''}`];
  if (token.type === 'link_open' && parser.validateLink(href)) {
    return element('a', { href, title: href, target: '_blank', rel: 'noopener noreferrer' });
  }
  return element(TAGS.find(tag => tag === token.tag) ?? 'span', start ? { start } : {});
}
