// Finds the code in a message: fenced blocks, and spans between backticks.

import { append } from './nodes.js';

/** @import { MessageNode } from './nodes.js' */
/** @typedef {{from: number, to: number, marks: string, isFence: boolean, isClosed: boolean}} CodeRange */

/** Any other first line of a block is code. */
const LANGUAGES = new Set(`bash c c# c++ cmd console cpp cs csharp css csv dart diff dockerfile elixir f# fsharp go graphql
  haskell hcl hocon html http ini java javascript js json jsonc jsx kotlin kt log lua makefile markdown md perl php plaintext
  powershell proto ps1 py python r razor rb ruby rs rust scala scss sh shell sql swift text toml ts tsx txt typescript vb xml
  yaml yml zsh`.split(/\s+/));

export const QUOTE_NEXT = /^>(?: |$)/;

/** A line of a program, which has no emphasis and keeps its backticks. An item of a nested list is indented too. */
export const STATEMENT = /^(?:(?: {4}|\t)(?![ \t]{0,20}(?:[-*+]|\d{1,9}[.)]) )|\$ )|[;{}]\r?$/;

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
export function splitAtCode(text) {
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
