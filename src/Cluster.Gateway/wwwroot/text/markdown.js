// Parses the formatting of a chat message, in linear time. Unlike CommonMark it has no lists, escapes or headings, and
// it leaves a marker as typed wherever that may be part of a number, a path or a line of code.

import { urlAt } from './links.js';

/**
 * @typedef {{type: 'text', text: string}
 *   | {type: 'code', text: string}
 *   | {type: 'block', text: string, language: string}
 *   | {type: 'link', href: string, text: string}
 *   | {type: 'strong' | 'em' | 'strike' | 'quote', children: MessageNode[]}} MessageNode
 * @typedef {{from: number, to: number, marks: string, isFence: boolean, isClosed: boolean}} CodeRange
 * @typedef {{type: 'strong' | 'em' | 'strike', opens: RegExp, closes: RegExp}} Style
 */

/** Any other first line of a block is code. */
const LANGUAGES = new Set(`bash c c# c++ cmd console cpp cs csharp css csv dart diff dockerfile elixir f# fsharp go graphql
  haskell hcl hocon html http ini java javascript js json jsonc jsx kotlin kt log lua makefile markdown md perl php plaintext
  powershell proto ps1 py python r razor rb ruby rs rust scala scss sh shell sql swift text toml ts tsx txt typescript vb xml
  yaml yml zsh`.split(/\s+/));

/** Stands for code or a link while the markers of a line are paired. */
const ATOM = '\ufffc';

/** Before a number, the sign means "greater than". */
const QUOTE_START = /^> (?! *[-+−±~.,=\p{Sc}]* ?\p{N})/u;
const QUOTE_NEXT = /^>(?: |$)/;

const LINK = /(?<![\w\])!\\])\[([^[\]]+)\]\(((?:https?:\/\/(?!\/)|mailto:)(?:[^\s()<>"]|\([^\s()]*\))+)\)|https?:\/\//gi;
/** A label that looks like an address could pass for the link's target. */
const ADDRESS = /:\/\/|[\p{L}\p{N}]\.\p{L}{2}/u;
const VISIBLE = /[\p{L}\p{N}\p{S}]/u;

/** A line with no emphasis at all, and one in which single stars and underscores are operators or wildcards. */
const STATEMENT = /^(?: {4}|\t|\$ )|[;{}]\r?$/;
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

/**
 * Line breaks stay in the texts, except the one that ends a block or a quotation.
 * @param {string} text
 * @returns {MessageNode[]}
 */
export function parseMessage(text) {
  /** @type {MessageNode[]} */
  const nodes = [];
  /** @type {MessageNode[] | null} */
  let quote = null;
  let needsBreak = false;
  for (const line of linesOf(splitAtCode(text))) {
    const quoted = quotedPartOf(line, quote !== null);
    if (needsBreak && (quoted || !quote)) append(quote ?? nodes, { type: 'text', text: '\n' });
    if (!quoted) quote = null;
    else if (!quote) {
      quote = [];
      nodes.push({ type: 'quote', children: quote });
    }
    const parsed = parseLine(quoted ?? line);
    for (const node of parsed) append(quote ?? nodes, node);
    needsBreak = parsed.at(-1)?.type !== 'block';
  }
  return nodes;
}

/**
 * The text without its markers, for quotes and notifications.
 * @param {MessageNode[]} nodes
 * @returns {string}
 */
export function plainText(nodes) {
  return nodes.map((node, index) => {
    const endsLine = (node.type === 'block' || node.type === 'quote') && index < nodes.length - 1;
    return ('children' in node ? plainText(node.children) : node.text) + (endsLine ? '\n' : '');
  }).join('');
}

/**
 * Where the code is, with its markers. The server's MentionParser has the same rule, since code mentions nobody.
 * @param {string} text
 * @returns {Generator<CodeRange>}
 */
export function* codeIn(text) {
  const runs = runsIn(text);
  let to = 0;
  for (const [number, { marks, index: from, twin }] of runs.entries()) {
    if (from < to) continue;
    if (marks.length >= 3 && startsLine(text, from)) {
      let last = number + 1;
      while (last < runs.length && !runs[last].marks.startsWith(marks)) last++;
      const isClosed = last < runs.length;
      to = isClosed ? runs[last].index : text.length;
      while (text[to] === '`' || text[to] === '~') to++;
      yield { from, to, marks, isFence: true, isClosed };
    } else if (twin > 0 && text[from - 1] !== '\\') {
      to = twin + marks.length;
      yield { from, to, marks, isFence: false, isClosed: true };
    }
  }
}

/**
 * The runs of backticks and tildes. For backticks, `twin` is the index of the next equal run in their paragraph, or 0.
 * @param {string} text
 */
function runsIn(text) {
  const runs = [...text.matchAll(/`+|~{3,}|\n(?=[ \r]*\n)/g)].map(({ 0: marks, index }) => ({ marks, index, twin: 0 }));
  /** @type {Map<string, number>} */
  const later = new Map();
  for (const run of [...runs].reverse()) {
    run.twin = later.get(run.marks) ?? 0;
    if (run.marks === '\n') later.clear();
    else if (run.marks[0] === '`') later.set(run.marks, run.index);
  }
  return runs;
}

/**
 * @param {string} text
 * @param {number} index
 */
function startsLine(text, index) {
  let start = index;
  while (text[start - 1] === ' ' || text[start - 1] === '>') start--;
  return start === 0 || text[start - 1] === '\n';
}

/** @param {string} text */
function splitAtCode(text) {
  /** @type {MessageNode[]} */
  const nodes = [];
  let end = 0;
  let line = { end: -1, isStatement: false };
  for (const range of codeIn(text)) {
    if (range.from > line.end) line = lineAt(text, range.from);
    append(nodes, { type: 'text', text: text.slice(end, range.from) });
    append(nodes, codeOf(text, range, line.isStatement));
    end = range.to;
  }
  append(nodes, { type: 'text', text: text.slice(end) });
  return nodes;
}

/**
 * @param {string} text
 * @param {number} index
 */
function lineAt(text, index) {
  const lineBreak = text.indexOf('\n', index);
  const end = lineBreak < 0 ? text.length : lineBreak;
  return { end, isStatement: STATEMENT.test(text.slice(text.lastIndexOf('\n', index) + 1, end)) };
}

/**
 * @param {string} text
 * @param {CodeRange} range
 * @param {boolean} isInStatement Backticks belong to a line of shell, SQL or JavaScript.
 * @returns {MessageNode}
 */
function codeOf(text, { from, to, marks, isFence, isClosed }, isInStatement) {
  const typed = text.slice(from, to);
  const before = text.slice(Math.max(0, from - 3), from);
  const content = typed.slice(marks.length, isClosed ? -marks.length : undefined);
  if (content.trim() === '') return { type: 'text', text: typed };
  if (!isFence && (marks.length < 3 || !content.includes('\n'))) {
    // Inside a word or a number, a backtick stands for an apostrophe.
    const isApostrophe = /[\p{sc=Latin}\d]$/u.test(before) || (/\d$/.test(content) && /\d/.test(text.charAt(to)));
    return { type: 'code', text: isApostrophe || isInStatement ? typed : content };
  }

  const [first, ...others] = content.split('\n');
  const isQuoted = /(?:^|\n)> $/.test(before) && others.every(line => QUOTE_NEXT.test(line));
  const lines = isQuoted ? others.map(line => line.replace(QUOTE_NEXT, '')) : others;
  const name = first.trim().toLowerCase();
  const language = LANGUAGES.has(name) && lines.some(line => line.trim() !== '') ? name : '';
  const hasHead = name === '' || language !== '';
  const hasFoot = isClosed && lines.at(-1)?.trim() === '';

  // Tildes also underline and decorate, so they are markers only as equal lines of their own.
  const isDecoration = marks[0] === '~' && !(hasHead && hasFoot);
  if (isDecoration || (isClosed && !typed.endsWith(marks))) return { type: 'block', text: typed, language: '' };
  return { type: 'block', text: [...(hasHead ? [] : [first]), ...(hasFoot ? lines.slice(0, -1) : lines)].join('\n'), language };
}

/** @param {MessageNode[]} nodes */
function linesOf(nodes) {
  /** @type {MessageNode[][]} */
  const lines = [[]];
  for (const node of nodes) {
    const [first, ...others] = node.type === 'text' ? node.text.split('\n').map(text => ({ ...node, text })) : [node];
    append(lines[lines.length - 1], first);
    for (const other of others) lines.push([other]);
  }
  return lines;
}

/**
 * The line without its quotation sign, or null if it is not a quotation.
 * @param {MessageNode[]} line
 * @param {boolean} followsQuote
 * @returns {MessageNode[] | null}
 */
function quotedPartOf([first, ...others], followsQuote) {
  if (first?.type !== 'text' || !(followsQuote ? QUOTE_NEXT : QUOTE_START).test(first.text.slice(0, 20))) return null;
  const text = first.text.slice(2);
  return followsQuote || others.length > 0 || text.trim() !== '' ? [{ type: 'text', text }, ...others] : null;
}

/**
 * @param {MessageNode[]} nodes
 * @param {MessageNode} node
 */
function append(nodes, node) {
  const last = nodes.at(-1);
  if (node.type === 'text' && last?.type === 'text') last.text += node.text;
  else if (isShown(node)) nodes.push(node);
}

/** @param {MessageNode} node */
const isShown = node => node.type !== 'text' || node.text !== '';

/** @param {MessageNode[]} line */
function parseLine(line) {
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
