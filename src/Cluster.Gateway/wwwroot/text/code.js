// Finds the code in a message: fenced blocks, and spans between backticks.

/** @typedef {{from: number, to: number, marks: string, isFence: boolean, isClosed: boolean}} CodeRange */

const BACKTICK_IN_LINE = /[^`\n]*`/y;
const LAST_MARKS = /[`~]+(?![`~])[ \r]*(?![^\n])/y;
/** What may precede a fence in its line: the marks of quotations and items. */
const CONTAINERS = /^(?:[ \t>]|(?:[-*+]|\d{1,9}[.)]) )*$/;

/**
 * Gives the fences of each block lines of their own, as CommonMark requires. In a chat, people put them beside their text.
 * @param {string} text
 */
export function withWholeFences(text) {
  let whole = '';
  let end = 0;
  for (const { from, to, marks, isClosed } of codeIn(text)) {
    if (!isClosed || !marks.startsWith('```') || !text.slice(from, to).includes('\n')) continue;
    let closing = to;
    while (text[closing - 1] === '`' || text[closing - 1] === '~') closing--;
    const [before, inside] = [from, closing].map(index => text.slice(text.lastIndexOf('\n', index) + 1, index));
    const isOpened = CONTAINERS.test(before);
    whole += text.slice(end, from) + (isOpened ? '' : '\n') + text.slice(from, closing);
    if (!/^[ \t>]*$/.test(inside)) whole += `\n${isOpened ? before.replace(/[^>\t]/g, ' ') : ''}`;
    whole += text.slice(closing, to) + (matchesAt(LAST_MARKS, text, closing) ? '' : '\n');
    end = to;
  }
  return whole + text.slice(end);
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
    if (marks.length >= 3 && startsLine(text, from) && (marks[0] === '~' || !matchesAt(BACKTICK_IN_LINE, text, from + marks.length))) {
      const closes = (/** @type {typeof runs[0]} */ run) => run.marks.startsWith(marks) && matchesAt(LAST_MARKS, text, run.index);
      let last = number + 1;
      while (last < runs.length && !closes(runs[last])) last++;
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

/**
 * @param {RegExp} pattern
 * @param {string} text
 * @param {number} index
 */
function matchesAt(pattern, text, index) {
  pattern.lastIndex = index;
  return pattern.test(text);
}
