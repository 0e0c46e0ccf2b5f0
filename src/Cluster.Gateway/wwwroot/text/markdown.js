// Parses the formatting of a chat message, in linear time. A CommonMark parser would change what people type: it renumbers
// "3. May" and "17. May", drops the sign of "+ 200 EUR", and takes the stars of 2*3*4 for emphasis.

import { QUOTE_NEXT, splitAtCode } from './code.js';
import { parseLine } from './inline.js';
import { append, isBlank, startOf, without } from './nodes.js';
import { tableAt } from './table.js';

/** @import { Line, MessageNode } from './nodes.js' */
/** @typedef {{depth: number, isQuoted: boolean, isGrowing: boolean}} Within */
/** @typedef {{node: MessageNode, end: number} | null} Block `end` is the first line after it. */

/** Each level reads its lines once more. */
const DEPTH_MAX = 6;
/** Before a number, the sign means "greater than". */
const QUOTE_START = /^> (?! *[-+−±~.,=\p{Sc}]* ?\p{N})/u;
/** After a single hash, a small letter or a sign rather begins a comment. */
const HEADING = /^(?:#{2,6} +|# +(?=[\p{Lu}\p{Lo}\p{Extended_Pictographic}*]|\d+\. ))/u;
const RULE = /^(?:-{3,80}|\*{3,80}|_{3,80}|\* \* \*)\r?$/;
/** All empty lines are this one, so that thousands of them keep no garbage collector busy. @type {Line} */
const EMPTY = [];
const ITEM = /^[ \t]{0,24}([-*+•]|\d{1,3}[.)]) {1,4}(?! )/;

/**
 * @param {string} text
 * @param {boolean} isGrowing Whether the message is still being streamed.
 */
export const parseMessage = (text, isGrowing = false) => blocksOf(linesOf(splitAtCode(text)), { depth: 0, isQuoted: false, isGrowing });

/** @param {MessageNode[]} nodes */
function linesOf(nodes) {
  /** @type {Line[]} */
  const lines = [[]];
  for (const node of nodes) {
    const texts = node.type === 'text' ? node.text.split('\n') : [];
    if (lines.at(-1) === EMPTY) lines[lines.length - 1] = [];
    append(lines[lines.length - 1], node.type === 'text' ? { type: 'text', text: texts[0] } : node);
    for (let at = 1; at < texts.length; at++) lines.push(texts[at] ? [{ type: 'text', text: texts[at] }] : EMPTY);
  }
  return lines;
}

/**
 * @param {Line[]} lines
 * @param {Within} within
 */
function blocksOf(lines, within) {
  /** @type {MessageNode[]} */
  const nodes = [];
  let needsBreak = false;
  for (let at = 0; at < lines.length;) {
    const quote = within.isQuoted ? null : quoteAt(lines, at, within);
    const spaced = quote ? null : headingAt(lines, at) ?? listAt(lines, at, within) ?? tableAt(lines, at, within.isGrowing);
    const last = nodes.at(-1);
    // These blocks have margins, which take the place of a blank line.
    if (needsBreak && !(spaced && last?.type === 'text' && last.text.endsWith('\n'))) append(nodes, { type: 'text', text: '\n' });
    const block = quote ?? spaced;
    const parsed = block ? [block.node] : parseLine(lines[at]);
    for (const node of parsed) append(nodes, node);
    needsBreak = !block && parsed.at(-1)?.type !== 'block';
    at = block ? block.end + Number(spaced !== null && isBlank(lines[block.end])) : at + 1;
  }
  return nodes;
}

/**
 * @param {Line[]} lines
 * @param {number} at
 * @returns {Block}
 */
function headingAt(lines, at) {
  const start = startOf(lines[at]);
  if (lines[at].length === 1 && RULE.test(start)) return { node: { type: 'rule', text: start }, end: at + 1 };
  const [marks] = HEADING.exec(start) ?? [''];
  const content = without(lines[at], marks.length);
  if (!marks || isBlank(content)) return null;
  return { node: { type: 'heading', level: marks.trim().length, children: parseLine(content) }, end: at + 1 };
}

/**
 * @param {Line[]} lines
 * @param {number} at
 * @param {Within} within
 * @returns {Block}
 */
function quoteAt(lines, at, within) {
  if (!QUOTE_START.test(startOf(lines[at]).slice(0, 20)) || isBlank(without(lines[at], 2))) return null;
  let end = at + 1;
  while (QUOTE_NEXT.test(startOf(lines[end]))) end++;
  const children = blocksOf(lines.slice(at, end).map(line => without(line, 2)), { ...within, isQuoted: true });
  return { node: { type: 'quote', children }, end };
}

/**
 * @param {Line[]} lines
 * @param {number} at
 * @param {Within} within
 * @returns {Block}
 */
function listAt(lines, at, within) {
  const first = itemOf(lines[at]);
  const indent = indentOf(lines[at]);
  if (!first || within.depth >= DEPTH_MAX || (within.depth === 0 && indent >= 4)) return null;
  const isNested = (/** @type {Line | undefined} */ line) => indentOf(line) > indent + 1 && !isBlank(line);
  const isSibling = (/** @type {Line | undefined} */ line) => !isNested(line) && itemOf(line)?.isOrdered === first.isOrdered;
  /** @type {MessageNode[]} */
  const children = [];
  let end = at;
  while (isSibling(lines[end])) {
    const { marker, length } = itemOf(lines[end]) ?? first;
    const own = [without(lines[end++], length)];
    while (isNested(lines[end]) || (isBlank(lines[end]) && isNested(lines[end + 1]))) own.push(dedented(lines[end++], length));
    children.push({ type: 'item', marker, children: blocksOf(own, { ...within, depth: within.depth + 1 }) });
    if (isBlank(lines[end]) && isSibling(lines[end + 1])) end++;
  }
  return { node: { type: 'list', isOrdered: first.isOrdered, children }, end };
}

/** @param {Line | undefined} line */
function itemOf(line) {
  const { 0: start = '', 1: marker } = ITEM.exec(startOf(line)) ?? [];
  return line && marker && !isBlank(without(line, start.length)) ? { marker, length: start.length, isOrdered: /\d/.test(marker) } : null;
}

/** @param {Line | undefined} line */
const spacesOf = line => /^[ \t]{0,40}/.exec(startOf(line))?.[0] ?? '';
/** @param {Line | undefined} line */
const indentOf = line => spacesOf(line).replaceAll('\t', '    ').length;

/**
 * A block of code in an item is indented as a whole.
 * @param {Line} line
 * @param {number} most
 * @returns {Line}
 */
function dedented(line, most) {
  const spaces = spacesOf(line);
  const [, code] = line;
  if (code?.type !== 'block' || startOf(line) !== spaces) {
    const text = ' '.repeat(Math.max(0, indentOf(line) - most)) + startOf(line).slice(spaces.length);
    return spaces ? [{ type: 'text', text }, ...line.slice(1)] : line;
  }
  const text = code.text.split('\n').map(part => (part.startsWith(spaces) ? part.slice(spaces.length) : part)).join('\n');
  return [{ ...code, text }, ...line.slice(2)];
}
