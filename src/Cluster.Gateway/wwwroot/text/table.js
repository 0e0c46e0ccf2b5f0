// Parses a table: a row of heads, a row of dashes, and the rows that follow.

import { parseLine } from './inline.js';
import { startOf } from './nodes.js';

/** @import { Line, MessageNode } from './nodes.js' */

const PIPE = /(?<!\\)\|/;
const DASHES = /^:?-+:?$/;

/**
 * @param {Line[]} lines
 * @param {number} at
 * @param {boolean} isGrowing The heads of a streamed message's table then show as such before their dashes have arrived.
 * @returns {{node: MessageNode, end: number} | null}
 */
export function tableAt(lines, at, isGrowing) {
  const second = lines[at + 1] ?? [];
  if (!hasPipe(lines[at]) || !(isGrowing || hasPipe(second))) return null;
  const heads = cellsOf(lines[at]);
  const dashes = second.length === 1 && hasPipe(second) ? cellsOf(second).map(startOf) : [];
  const isUnfinished = isGrowing && lines.length <= at + 2 && /^ *\|/.test(startOf(lines[at])) && /^[-|: ]*$/.test(startOf(second));
  const hasDashes = heads.length > 0 && dashes.length === heads.length && dashes.every(text => DASHES.test(text));
  if (!hasDashes && !(isUnfinished && second.length <= 1)) return null;
  const aligns = dashes.map(text => (text.endsWith(':') ? (text.startsWith(':') ? 'center' : 'end') : ''));
  /** @type {(cells: Line[], isHead: boolean) => MessageNode} */
  const rowOf = (cells, isHead) => ({
    type: 'row',
    children: cells.map((cell, index) => ({ type: 'cell', isHead, align: aligns[index] ?? '', children: parseLine(cell) })),
  });
  const rows = [rowOf(heads, true)];
  let end = at + 2;
  for (; hasPipe(lines[end]); end++) rows.push(rowOf(cellsOf(lines[end]), false));
  return { node: { type: 'table', children: rows }, end };
}

/** @param {Line | undefined} line */
const hasPipe = line => line?.some(node => node.type === 'text' && PIPE.test(node.text)) ?? false;

/** @param {Line} line A pipe within code belongs to that code. */
function cellsOf(line) {
  /** @type {Line[]} */
  const cells = [[]];
  for (const node of line) {
    const [first, ...others] = node.type === 'text' ? node.text.split(PIPE).map(text => ({ ...node, text })) : [node];
    cells[cells.length - 1].push(first);
    for (const other of others) cells.push([other]);
  }
  const isEdge = (/** @type {number} */ index) => index === 0 || index === cells.length - 1;
  return cells.map(trimmed).filter((cell, index) => cell.length > 0 || !isEdge(index));
}

/** @param {Line} cell */
const trimmed = cell => cell.flatMap((node, index) => {
  if (node.type !== 'text') return [node.type === 'code' ? { ...node, text: node.text.replaceAll('\\|', '|') } : node];
  const started = index === 0 ? node.text.trimStart() : node.text;
  const text = (index === cell.length - 1 ? started.trimEnd() : started).replaceAll('\\|', '|').replace(/<br ?\/?>/g, '\n');
  return text ? [{ ...node, text }] : [];
});
