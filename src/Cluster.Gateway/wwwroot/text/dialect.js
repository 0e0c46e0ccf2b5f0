// Sets up the CommonMark parser, with GitHub's tables and strike-through. docs/browser.md lists the differences.

import { cjkFriendly, markdownIt } from '../vendor/markdown.js';
import { urlAt } from './links.js';

/** @import { StateBlock, StateInline } from 'markdown-it' */

/** The parser drops what is nested this deeply. */
export const DEPTH_MAX = 24;

const NAME_START = /(?:@_{1,8}|(?<!\S)\\\\)(?=[\p{L}\p{N}])/uy;
const UNDERSCORE = 0x5f;
const TARGET = /^(?:https?:\/\/[^/\s]|mailto:)/i;

export const parser = markdownIt({ maxNesting: DEPTH_MAX }).use(cjkFriendly).disable(['reference', 'entity']);
parser.validateLink = url => TARGET.test(url);
parser.normalizeLink = parser.normalizeLinkText = url => url;
parser.inline.ruler.before('linkify', 'bare_link', bareLink);
parser.inline.ruler.before('escape', 'name_start', nameStart);
parser.block.ruler.push('end_of_block', endsBlock, { alt: ['paragraph', 'blockquote'] });

/**
 * Makes a link of a URL, before its stars and underscores can pass for emphasis. The parser stops at its colon.
 * @param {StateInline} state
 * @param {boolean} isProbing
 */
function bareLink(state, isProbing) {
  if (isProbing || state.linkLevel > 0 || !state.src.startsWith('://', state.pos)) return false;
  const [scheme] = /https?$/i.exec(state.src.slice(Math.max(0, state.pos - 'https'.length), state.pos)) ?? [''];
  const isEmphasised = state.delimiters.slice(-DEPTH_MAX).findLast(({ marker }) => marker === UNDERSCORE)?.open ?? false;
  const url = scheme && urlAt(state.src.slice(state.pos - scheme.length, state.posMax), isEmphasised);
  if (!url || !state.pending.endsWith(scheme)) return false;
  state.pending = state.pending.slice(0, -scheme.length);
  state.push('bare_link', '', 0).content = url;
  state.pos += url.length - scheme.length;
  return true;
}

/**
 * Keeps the marks that begin a name as text: underscores after an at sign, and the two backslashes of a network path.
 * @param {StateInline} state
 * @param {boolean} isProbing
 */
function nameStart(state, isProbing) {
  NAME_START.lastIndex = state.pos;
  const [start] = NAME_START.exec(state.src) ?? [];
  if (!start || state.pos + start.length >= state.posMax) return false;
  if (!isProbing) state.pending += start;
  state.pos += start.length;
  return true;
}

/**
 * Ends a quotation, an item or a table at a line without its mark, where CommonMark would wait for an empty line.
 * Otherwise the answer below a quotation would read as a part of it.
 * @param {StateBlock} state
 * @param {number} line
 * @param {number} _end
 * @param {boolean} isProbing
 */
function endsBlock(state, line, _end, isProbing) {
  if (!isProbing) return false;
  if (state.parentType === 'table') return !state.src.slice(state.bMarks[line], state.eMarks[line]).includes('|');
  return state.parentType === 'blockquote' || state.sCount[line] < state.blkIndent;
}
