// Parses the emphasis and the links of one line. A marker stays as typed wherever it may be part of a number, a path or code.

import { STATEMENT } from './code.js';
import { urlAt } from './links.js';
import { append, isShown } from './nodes.js';

/** @import { MessageNode } from './nodes.js' */
/** @typedef {{type: 'strong' | 'em' | 'strike', opens: RegExp, closes: RegExp}} Style */

/** Stands for code or a link while the markers of a line are paired. */
const ATOM = '\ufffc';

const LINK = /(?<![\w\])!\\])\[([^[\]]+)\]\(((?:https?:\/\/(?!\/)|mailto:)(?:[^\s()<>"]|\([^\s()]*\))+)\)|https?:\/\//gi;
/** A label that looks like an address could pass for the link's target. */
const ADDRESS = /:\/\/|[\p{L}\p{N}]\.\p{L}{2}/u;
const VISIBLE = /[\p{L}\p{N}\p{S}]/u;

/** A line in which single stars and underscores are operators or wildcards. */
const EXPRESSION = /^#|[={}|\\]|[\w)][([]|\w ?\+ ?\w|\d\* \d|&&|\s--?[a-z]|(?:^|\s)[.~]{0,2}\/\S|\*\.\w/i;

const GAP = String.raw`\s|\p{Extended_Pictographic}|\ufe0f|(?![!-~])\p{P}`;
const UNSPACED = String.raw`[\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}\p{sc=Hangul}\p{sc=Thai}\uff01-\uff65]`;
const WORD_START = String.raw`(?<=(?:^|${GAP})[(*_~]{0,4})`;
const QUOTED_START = String.raw`(?<=(?:^|${GAP})[(["'*_~]{0,4})`;
const WORD_END = String.raw`(?=[*_~.,;:!?)\]"']{0,8}(?:$|${GAP}))`;
const SUFFIX = String.raw`(?=['-]\p{L}|[%\p{Sc}](?![\w({]))`;
const FIRST = String.raw`(?![\s,;:/\\)\]=]|\.(?![A-Z]))(?<!\d \*+(?=[\d(]))`;
const LAST = String.raw`(?<![\s/\\([=])`;
const sticky = (/** @type {string} */ source) => new RegExp(source, 'uy');

/** @type {Style} */
const EMPHASIS = {
  type: 'em',
  opens: sticky(`${WORD_START}[*_]${FIRST}(?![-+])`),
  closes: sticky(String.raw`${LAST}(?<![-+,_])(?:[*_]${WORD_END}|(?<=[。、」』）：！？])\*(?=${UNSPACED}))`),
};

/**
 * The patterns match at the start of a run of markers. Only bold may begin inside Chinese or Japanese text, where a
 * single star multiplies and tildes lengthen a word.
 * @type {Record<string, Style>}
 */
const STYLES = {
  '*': EMPHASIS,
  '_': EMPHASIS,
  '**': {
    type: 'strong',
    opens: sticky(String.raw`(?:${QUOTED_START}|(?<=${UNSPACED})|(?<![/\\.])(?=\*+${UNSPACED}))\*+(?!\*)${FIRST}`),
    closes: sticky(String.raw`${LAST}(?:\*+(?:${WORD_END}|${SUFFIX}|(?=${UNSPACED}))|(?<=${UNSPACED})\*+(?![*/\\.]))`),
  },
  '~~': {
    type: 'strike',
    opens: sticky(`${QUOTED_START}~~${FIRST}`),
    closes: sticky(`${LAST}~~(?:${WORD_END}|${SUFFIX}|(?=${UNSPACED}))`),
  },
};

/** @param {MessageNode[]} line */
export function parseLine(line) {
  if (line.every(node => node.type !== 'text' || !/[*_~:]/.test(node.text))) return line.filter(isShown);
  /** @type {Map<number, MessageNode>} */
  const atoms = new Map();
  let flat = '';
  for (const node of line.flatMap(part => part.type === 'text' ? splitAtLinks(part.text) : [part])) {
    if (node.type !== 'text') atoms.set(flat.length, node);
    flat += node.type === 'text' ? node.text : ATOM;
  }

  const pairs = pairsIn(flat, atoms);
  /** @type {MessageNode[][]} */
  const open = [[]];
  let end = 0;
  for (const at of [...atoms.keys(), ...pairs.keys(), flat.length].sort((a, b) => a - b)) {
    const siblings = open[open.length - 1];
    const marker = pairs.get(at);
    append(siblings, { type: 'text', text: flat.slice(end, at) });
    if (!marker) append(siblings, atoms.get(at) ?? { type: 'text', text: '' });
    else if (!marker.opens) open.pop();
    else {
      /** @type {MessageNode[]} */
      const children = [];
      siblings.push({ type: STYLES[marker.marks].type, children });
      open.push(children);
    }
    end = at + (marker?.marks.length ?? 1);
  }
  return open[0];
}

/** @param {string} text */
function splitAtLinks(text) {
  /** @type {MessageNode[]} */
  const nodes = [];
  const starts = new RegExp(LINK);
  let end = 0;
  for (let match = starts.exec(text); match; match = starts.exec(text)) {
    const { 0: typed, 1: label, 2: target, index } = match;
    const isLabelled = label !== undefined && VISIBLE.test(label) && !ADDRESS.test(label);
    const href = isLabelled ? target : urlAt(text.slice(index));
    starts.lastIndex = index + 1;
    if (href === '') continue;
    append(nodes, { type: 'text', text: text.slice(end, index) });
    nodes.push({ type: 'link', href, text: isLabelled ? label : href });
    end = index + (isLabelled ? typed : href).length;
    starts.lastIndex = end;
  }
  append(nodes, { type: 'text', text: text.slice(end) });
  return nodes;
}

/**
 * The markers that have a partner, by their index. At most one of each kind is open, which bounds the nesting.
 * @param {string} line
 * @param {Map<number, MessageNode>} atoms
 */
function pairsIn(line, atoms) {
  /** @type {Map<number, {marks: string, opens: boolean}>} */
  const pairs = new Map();
  if (STATEMENT.test(line) || [...atoms.values()].some(({ type }) => type === 'block')) return pairs;
  const isExpression = EXPRESSION.test(line);
  /** @type {{marks: string, at: number}[]} */
  let open = [];
  for (const { 0: run, index } of line.matchAll(/\*+|_+|~+/g)) {
    const isEmphasisInside = open.findLast(({ marks }) => marks[0] === '*')?.marks === '*';
    let at = index;
    for (const marks of run !== '***' ? [run] : isEmphasisInside ? ['*', '**'] : ['**', '*']) {
      const style = STYLES[run === '***' ? '**' : marks];
      if (!style || (isExpression && style === EMPHASIS)) break;
      const depth = open.findIndex(opener => opener.marks === marks);
      if (depth >= 0 && matchesAt(style.closes, line, index)) {
        pairs.set(open[depth].at, { marks, opens: true }).set(at, { marks, opens: false });
        open = open.slice(0, depth);
      } else if (matchesAt(style.opens, line, index)) {
        open = [...open.filter(opener => opener.marks !== marks), { marks, at }];
      } else if (depth >= 0) {
        open.splice(depth, 1); // As in _a_b_: if one underscore is not a marker, the others are ambiguous.
      }
      at += marks.length;
    }
  }
  return pairs;
}

/**
 * @param {RegExp} pattern
 * @param {string} text
 * @param {number} index
 */
function matchesAt(pattern, text, index) {
  pattern.lastIndex = index;
  return pattern.test(text);
}
