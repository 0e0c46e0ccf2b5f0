// Turns a message's Markdown into nodes, which hold only text. Nothing here makes HTML.

import { withWholeFences } from './code.js';
import { DEPTH_MAX, parser } from './dialect.js';
import { append, plainText } from './nodes.js';

/** @import { Token } from 'markdown-it' */
/** @import { MessageNode } from './nodes.js' */

/** @type {Record<string, 'paragraph' | 'quote' | 'strong' | 'em' | 'strike' | 'table'>} */
const CONTAINERS = { p: 'paragraph', blockquote: 'quote', strong: 'strong', em: 'em', s: 'strike', table: 'table' };
/** @type {Record<string, string>} */
const ALIGNMENTS = { 'text-align:center': 'center', 'text-align:right': 'end' };
/** A label that looks like an address could pass for the link's target. */
const ADDRESS = /:\/\/|[\p{L}\p{N}]\.\p{L}{2}/u;
const VISIBLE = /[\p{L}\p{N}\p{S}]/u;

/**
 * A text stays as typed if the parser would leave nothing of it, or drop its deepest parts.
 * @param {string} text
 * @param {boolean} isGrowing Whether the message is still being streamed.
 * @returns {MessageNode[]}
 */
export function parseMessage(text, isGrowing = false) {
  const tokens = parser.parse(withWholeFences(isGrowing ? anticipated(text) : text), {})
    .flatMap(token => (token.type === 'inline' ? token.children ?? [] : [token]));
  const nodes = treeOf(tokens);
  return nodes && (isGrowing || /\S/.test(plainText(nodes))) ? nodes : [{ type: 'text', text }];
}

/**
 * Keeps the unfinished end of a streamed text from changing the lines above it. A table's heads get their row of dashes
 * in advance, and a first dash does not make a heading of the line before it.
 * @param {string} text
 */
function anticipated(text) {
  const lines = text.split('\n');
  if (/^ *[-=]* *$/.test(lines[lines.length - 1])) lines.pop();
  const heads = lines.length - (/^ *\|[-|: ]*$/.test(lines.at(-1) ?? '') && lines.at(-2)?.includes('|') ? 2 : 1);
  if (!/^ *\|/.test(lines[heads] ?? '') || lines[heads - 1]?.includes('|')) return lines.join('\n');
  const cells = lines[heads].trim().replace(/^\||(?<!\\)\|$/g, '').split(/(?<!\\)\|/);
  const indent = lines[heads].slice(0, lines[heads].indexOf('|'));
  return [...lines.slice(0, heads), `${indent}|${cells.join(' |')} |`, `${indent}|${'-|'.repeat(cells.length)}`].join('\n');
}

/**
 * Returns null if the tokens are nested too deeply.
 * @param {Token[]} tokens
 */
function treeOf(tokens) {
  /** @type {MessageNode[][]} */
  const levels = [[]];
  /** @type {Token[]} */
  const openers = [];
  for (const token of tokens) {
    if (token.nesting > 0) {
      if (openers.push(token) >= DEPTH_MAX) return null;
      levels.push([]);
    } else {
      const nodes = token.nesting < 0 ? containerOf(/** @type {Token} */ (openers.pop()), levels.pop() ?? []) : leafOf(token);
      for (const node of nodes) append(levels[levels.length - 1], node);
    }
  }
  return levels[0];
}

/**
 * @param {Token} token
 * @param {MessageNode[]} children
 * @returns {MessageNode[]}
 */
function containerOf(token, children) {
  const { tag } = token;
  switch (tag) {
    case 'a': {
      const href = `${token.attrGet('href')}`;
      return token.markup === 'autolink' ? [{ type: 'link', href, text: plainText(children) }] : linkOf(href, plainText(children));
    }
    case 'ul': case 'ol': return [{ type: 'list', isOrdered: tag === 'ol', children }];
    case 'li': return [{ type: 'item', marker: token.info + token.markup, children }];
    case 'thead': case 'tbody': return children;
    case 'tr': {
      // The parser fills short rows, so that a small text could make a huge table.
      const last = children.findLastIndex(cell => cell.type === 'cell' && (cell.isHead || cell.children.length > 0));
      return [{ type: 'row', children: children.slice(0, last + 1) }];
    }
    case 'th': case 'td': {
      const align = ALIGNMENTS[token.attrGet('style') ?? ''] ?? '';
      return [{ type: 'cell', isHead: tag === 'th', align, children: children.map(withBreaks) }];
    }
    default: return [tag in CONTAINERS ? { type: CONTAINERS[tag], children } : { type: 'heading', level: Number(tag[1]), children }];
  }
}

/**
 * @param {Token} token
 * @returns {MessageNode[]}
 */
function leafOf(token) {
  const { content, info } = token;
  switch (token.type) {
    case 'softbreak': case 'hardbreak': return [{ type: 'text', text: '\n' }];
    case 'hr': return [{ type: 'rule', text: token.markup }];
    case 'code_inline': return [{ type: 'code', text: content }];
    case 'bare_link': return [{ type: 'link', href: content, text: content }];
    case 'image': return linkOf(`${token.attrGet('src')}`, content);
    case 'fence': case 'code_block': {
      // People begin their code right after the backticks.
      const isCode = /\S\s+\S/.test(info);
      return [{ type: 'block', text: `${isCode ? `${info}\n` : ''}${content}`.replace(/\n$/, ''), language: isCode ? '' : info.trim() }];
    }
    default: return [{ type: 'text', text: content }];
  }
}

/**
 * @param {string} href Empty if the link has no target.
 * @param {string} label
 * @returns {MessageNode[]}
 */
function linkOf(href, label) {
  if (!parser.validateLink(href)) return [{ type: 'text', text: `[${label}]()` }];
  if (label === '' || label === href) return [{ type: 'link', href, text: href }];
  if (VISIBLE.test(label) && !ADDRESS.test(label)) return [{ type: 'link', href, text: label }];
  return [{ type: 'text', text: `${label} (` }, { type: 'link', href, text: href }, { type: 'text', text: ')' }];
}

/**
 * A cell has no other way to break a line.
 * @param {MessageNode} node
 * @returns {MessageNode}
 */
const withBreaks = node => (node.type === 'text' ? { ...node, text: node.text.replace(/<br ?\/?>/g, '\n') } : node);
