// The parsed form of a message. Line breaks stay in the texts, except those around a block.

/**
 * @typedef {{type: 'text' | 'code' | 'rule', text: string}
 *   | {type: 'block', text: string, language: string}
 *   | {type: 'link', href: string, text: string}
 *   | {type: 'strong' | 'em' | 'strike' | 'quote' | 'table' | 'row', children: MessageNode[]}
 *   | {type: 'heading', level: number, children: MessageNode[]}
 *   | {type: 'list', isOrdered: boolean, children: MessageNode[]}
 *   | {type: 'item', marker: string, children: MessageNode[]}
 *   | {type: 'cell', isHead: boolean, align: string, children: MessageNode[]}} MessageNode
 * @typedef {MessageNode[]} Line Its texts and its code. Its emphasis and links are not parsed yet.
 */

const BLOCKS = ['block', 'quote', 'heading', 'rule', 'list', 'item', 'table', 'row'];

/** @param {MessageNode} node */
export const isShown = node => node.type !== 'text' || node.text !== '';

/**
 * @param {MessageNode[]} nodes
 * @param {MessageNode} node
 */
export function append(nodes, node) {
  const last = nodes.at(-1);
  if (node.type === 'text' && last?.type === 'text') last.text += node.text;
  else if (isShown(node)) nodes.push(node);
}

/** @param {Line | undefined} line Returns the text before its first code. */
export const startOf = line => (line?.[0]?.type === 'text' ? line[0].text : '');

/**
 * @param {Line} line
 * @param {number} length Of the beginning of its first text.
 * @returns {Line}
 */
export const without = (line, length) => (length > 0 ? [{ type: 'text', text: startOf(line).slice(length) }, ...line.slice(1)] : line);

/** @param {Line | undefined} line */
export const isBlank = line => line !== undefined && line.length <= 1 && line.every(node => node.type === 'text' && !node.text.trim());

/**
 * The text without its formatting, for quotes and notifications. The markers of lists stay, because they may be numbers or signs.
 * @param {MessageNode[]} nodes
 * @returns {string}
 */
export function plainText(nodes) {
  return nodes.map((node, index) => {
    const next = nodes[index + 1];
    const end = !next ? '' : node.type === 'cell' ? ' · ' : BLOCKS.includes(node.type) ? '\n' : '';
    return (node.type === 'item' ? `${node.marker} ` : '') + ('children' in node ? plainText(node.children) : node.text) + end;
  }).join('');
}
