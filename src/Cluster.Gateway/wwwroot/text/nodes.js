// The parsed form of a message.

/**
 * @typedef {{type: 'text' | 'code' | 'rule', text: string}
 *   | {type: 'block', text: string, language: string}
 *   | {type: 'link', href: string, text: string}
 *   | {type: 'paragraph' | 'strong' | 'em' | 'strike' | 'quote' | 'table' | 'row', children: MessageNode[]}
 *   | {type: 'heading', level: number, children: MessageNode[]}
 *   | {type: 'list', isOrdered: boolean, children: MessageNode[]}
 *   | {type: 'item', marker: string, children: MessageNode[]}
 *   | {type: 'cell', isHead: boolean, align: string, children: MessageNode[]}} MessageNode
 */

const BLOCKS = ['paragraph', 'block', 'quote', 'heading', 'rule', 'list', 'item', 'table', 'row'];

/**
 * @param {MessageNode[]} nodes
 * @param {MessageNode} node
 */
export function append(nodes, node) {
  const last = nodes.at(-1);
  if (node.type === 'text' && last?.type === 'text') last.text += node.text;
  else if (node.type !== 'text' || node.text !== '') nodes.push(node);
}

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
