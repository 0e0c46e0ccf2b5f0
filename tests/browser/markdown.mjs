// The formatter of messages: examples, properties of seeded random messages, and its time on hostile input.
// MARKDOWN_SEED and MARKDOWN_ROUNDS choose other or more messages.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { codeIn } from '../../src/Cluster.Gateway/wwwroot/text/code.js';
import { parseMessage } from '../../src/Cluster.Gateway/wwwroot/text/markdown.js';
import { referencesIn } from '../../src/Cluster.Gateway/wwwroot/text/links.js';
import { mentionsIn } from '../../src/Cluster.Gateway/wwwroot/text/mentions.js';
import { plainText } from '../../src/Cluster.Gateway/wwwroot/text/nodes.js';
import { runCases } from './cases.mjs';

const ROUNDS = Number(process.env.MARKDOWN_ROUNDS ?? 1000);
let seed = Number(process.env.MARKDOWN_SEED ?? 36);
const below = limit => (seed = seed * 48271 % 2147483647) % limit;
const pick = choices => choices[below(choices.length)];
const some = (most, make, separator = '') => Array.from({ length: 1 + below(most) }, make).join(separator);

const all = nodes => nodes.flatMap(node => [node, ...all(node.children ?? [])]);
const depthOf = nodes => Math.max(0, ...nodes.map(node => node.children ? 1 + depthOf(node.children) : 0));
const written = nodes => nodes.map((node, index) => {
  if (node.type === 'text') return node.text;
  if (node.type === 'paragraph') return `${nodes[index - 1]?.type === 'paragraph' ? '¶' : ''}${written(node.children)}`;
  const detail = node.language || node.marker || node.level || node.align || (node.href !== node.text && node.href);
  return `<${node.type}${detail ? ` ${detail}` : ''}:${node.children ? written(node.children) : node.text}>`;
}).join('');
const shown = (text, isGrowing) => written(parseMessage(text, isGrowing));

const PIECES = [
  '*', '**', '***', '_', '__', '~', '~~', '~~~', '`', '``', '```', '\n', '\n', '\n\n', '\r\n', ' ', ' ', ' ', '> ', '>',
  '\\', '[', ']', '(', ')', '](', 'https://x.y/', 'mailto:', 'javascript:', 'a', 'b', 'js', '1', '23', '-', '+', '.', '/', '@',
  '「', '」', '重', 'を', '😀', '\ud83d', '\ufffc', '\n- ', '\n  - ', '\n    1. ', '\n## ', '|', ' | ', '\n|-|-|\n', '\n---\n',
];
const noise = () => some(40, () => pick(PIECES));

/** The server's pattern for what has no mentions, with its atomic groups as look-aheads. */
function serversPattern() {
  const source = readFileSync(new URL('../../src/Cluster.Core/ChatRooms/Mentions/MentionParser.cs', import.meta.url), 'utf8');
  const [, fencedCode] = /FencedCode =\s+@"\(\?sm:(.*)\)"/.exec(source);
  const pattern = source.split('"""')[1].replace('{{FencedCode}}', fencedCode)
    .replace(/^ *#.*$/gm, '').replace(/(\[(?:\\.|[^\]])*\])|\s+/g, '$1');
  let groups = 0;
  return new RegExp(pattern
    .replace(/\(\?>((?:\\.|\[(?:\\.|[^\]])*\]|\((?:[^()]|\([^()]*\))*\)|[^()])*?)\)/g,
      (_, inner) => `(?:(?=(?<g${++groups}>${inner}))\\k<g${groups}>)`)
    .replace(/^\^/, '(?<![^\\n])')
    .replace('\\z', '$'), 'gs');
}

await runCases({
  'markers format, whatever their line looks like'() {
    for (const [text, expected] of [
      ['**a** *b* _c_ ~~d~~ `e`', '<strong:a> <em:b> <em:c> <strike:d> <code:e>'],
      ['- **Budget** for next year;', '<list:<item -:<strong:Budget> for next year;>>'],
      ['I *really* need the file(s)', 'I <em:really> need the file(s)'],
      ['2\\*3\\*4, snake_case_name, 2 * 3 * 4', '2*3*4, snake_case_name, 2 * 3 * 4'],
      ['これは**「重要」**です。**注意：**abc、~~誤~~正', 'これは<strong:「重要」>です。<strong:注意：>abc、<strike:誤>正'],
      ['**중요(1)**입니다', '<strong:중요(1)>입니다'],
      ['**`a*b*c`** `C:\\temp\\` ``a ` b``', '<strong:<code:a*b*c>> <code:C:\\temp\\> <code:a ` b>'],
      ['a\nb\n\nc', 'a\nb¶c'],
      ['# Plan\n\na\n### **b**\n---', '<heading 1:Plan>a<heading 3:<strong:b>><rule:--->'],
      ['3. Mai\n17. Mai\n\n+ 200 EUR', '<list:<item 3.:Mai><item 17.:Mai>><list:<item +:200 EUR>>'],
      ['1. run\n   ```sh\n   ls\n   ```\n2. go', '<list:<item 1.:run<block sh:ls>><item 2.:go>>'],
      ['a | b\r\n:-: | -:\r\n`c\\|d` | e<br>f', '<table:<row:<cell center:a><cell end:b>><row:<cell center:<code:c|d>><cell end:e\nf>>>'],
    ]) assert.equal(shown(text), expected);
  },

  'the line after a quotation, a list or a table is not a part of it'() {
    assert.equal(shown('> question\nmy answer'), '<quote:question>my answer');
    assert.equal(shown('- a\n  b\nThanks'), '<list:<item -:a\nb>>Thanks');
    assert.equal(shown('|a|\n|-|\n|b|\nThanks'), '<table:<row:<cell:a>><row:<cell:b>>>Thanks');
  },

  'HTML, references and mere marks stay as typed'() {
    const deep = [`${'> '.repeat(30)}hidden`, `${'*a '.repeat(30)}${'a* '.repeat(30)}`];
    for (const text of ['<b>&amp;</b> <script>', '[a]: b', '#general', '>', '#', '```', '', ...deep]) {
      assert.equal(shown(text), text);
    }
  },

  'a table that is being streamed never shows its pipes, and leaves the text above it alone'() {
    const above = '## Costs\n- one\n- two\n\nSee:\n\n';
    const table = '| Plan | Price |\n|:--|--:|\n| Free | 0 |\n| Team | 12 |';
    for (let length = 1; length <= table.length; length++) {
      const [before, after] = shown(above + table.slice(0, length), true).split('<table:');
      assert.equal(before, '<heading 2:Costs><list:<item -:one><item -:two>>See:');
      assert.doesNotMatch(after, /\||-/);
    }
    assert.equal(shown('Steps:\n-', true), 'Steps:');
  },

  'a block of code keeps its first line, and ends only at the end of a line'() {
    for (const [text, expected] of [
      ['```DELETE FROM orders\nWHERE id = 7\n```', '<block:DELETE FROM orders\nWHERE id = 7>'],
      ['```\npwd```\nDone', '<block:pwd>Done'],
      ['see ```\na\n``` there', 'see<block:a>there'],
      ['> ```\n> a```\nb', '<quote:<block:a>>b'],
      ['```js\nfence = "```";\n```', '<block js:fence = "```";>'],
      ['```bash``` it', '<code:bash> it'],
      ['```\nopen', '<block:open>'],
    ]) assert.equal(shown(text), expected);
  },

  'a link leads to the web or to mail, and its label is no other address'() {
    for (const [text, expected] of [
      ['https://a.org/_a_/b_(c)、[docs](https://a.org/d)', '<link:https://a.org/_a_/b_(c)>、<link https://a.org/d:docs>'],
      ['**https://a.org/**を [Ann](mailto:ann@a.org)', '<strong:<link:https://a.org/>>を <link mailto:ann@a.org:Ann>'],
      ['[bank.com](https://a.org) [](https://a.org)', 'bank.com (<link:https://a.org>) <link:https://a.org>'],
      ['![a](https://a.org/b.png) <https://a.org>', '<link https://a.org/b.png:a> <link:https://a.org>'],
      ['[a](javascript:alert(1)) [b](data:text/html,c) [d](//e) [f](/g) [h]() <javascript:i>'],
    ]) assert.equal(shown(text), expected ?? text);
  },

  'any text gives well-formed nodes, and keeps its words'() {
    const wordsOf = text => text.match(/[重を😀@]/gu)?.length;
    for (let round = 0; round < 5 * ROUNDS; round++) {
      const text = noise();
      const nodes = parseMessage(text);
      const message = JSON.stringify(text);
      assert.ok(depthOf(nodes) <= 24, message);
      for (const node of all(nodes)) if (node.type === 'link') assert.match(node.href, /^(https?:\/\/|mailto:)/, message);
      const kept = all(nodes).map(node => (node.text ?? '') + (node.language ?? '')).join('');
      if (!/\]\(|\|-\|/.test(text)) assert.equal(wordsOf(kept), wordsOf(text), message);
      parseMessage(text, true);
    }
  },

  'the page and the server take the same parts for code when they look for mentions'() {
    const pattern = serversPattern();
    let found = 0;
    for (let round = 0; round < 5 * ROUNDS; round++) {
      const text = noise();
      const servers = [...text.matchAll(pattern)].filter(({ groups }) => groups.fence ?? groups.ticks);
      found += servers.length;
      assert.deepEqual([...codeIn(text)].map(({ to }) => to), servers.map(match => match.index + match[0].length), JSON.stringify(text));
    }
    assert.ok(found > ROUNDS);
  },

  'the plain text has the lines without their markers'() {
    assert.equal(plainText(parseMessage('> **a**\nb `c`\n```js\nd\n```\n[e](https://f.org)')), 'a\nb c\nd\ne');
  },

  'no message takes a second, with its mentions and references'() {
    const parts = ['*a ', '[', '[a](', '> ', '- ', '`', 'http://', 'http://a(', '**_', '[http://a ', 'a.', '@a', 'www.a ', 'a@a.', '#a '];
    for (const part of parts) {
      const began = performance.now();
      const text = `${part.repeat(8000 / part.length)}@`;
      parseMessage(text);
      mentionsIn(text, () => [{ user: 'a', displayName: 'A' }]);
      Array.from(referencesIn(text, () => '#'));
      assert.ok(performance.now() - began < 1000, part);
    }
  },

  'the time grows no faster than the text'() {
    /** The least of several measurements, each of which parses 64,000 characters or so. */
    const timeOf = (text, runs) => Math.min(...Array.from({ length: runs }, () => {
      const times = Math.round(64_000 / text.length);
      const before = performance.now();
      for (let time = 0; time < times; time++) parseMessage(text);
      return (performance.now() - before) / times;
    }));
    const parts = [
      '*a ', '**_', '*', '[', '[a](', '[a](http://', '[a.bc](http://a)', '[http://a ', '> ', '> a\n', '\n', '\n ', ' ', '`', '`a', '```\n',
      '~~~a\n', 'http://', 'http:///', 'http://a(', 'http://a)', 'http://.', '**重', '.', '|', '|\n', '|-\n', '- ', '- a\n', '## a\n',
      ...Array.from({ length: ROUNDS / 100 }, () => some(5, () => pick(PIECES))),
    ];
    const makers = [
      ...parts.map(part => length => part.repeat(length / part.length)),
      length => Array.from({ length: Math.sqrt(2 * length) }, (_, ticks) => `a${'`'.repeat(ticks)}`).join(''),
      length => Array.from({ length: Math.sqrt(length) }, (_, depth) => `${'  '.repeat(depth)}- a\n`).join(''),
      length => `${'|a'.repeat(length / 8)}\n${'|-'.repeat(length / 8)}${'\n|'.repeat(length / 4)}`,
      length => `${'*a '.repeat(length / 6)}${'a* '.repeat(length / 6)}`,
      length => `[a](http://${'a'.repeat(length)}`,
      length => `${'a ```b\n```'.repeat(length / 11)}`,
      length => `${'- '.repeat(length / 2)}a \`\`\`\nb\`\`\``,
    ];
    // Quadratic time would be 100-fold. On a busy machine, only that can be told from linear time.
    const limit = Number(process.env.MARKDOWN_RATIO ?? 40);
    const ratios = makers.map(make => {
      const ratioOf = runs => timeOf(make(32_000), runs) / timeOf(make(3200), runs);
      const ratio = [2, 10, 30].reduce((last, runs) => (last <= limit ? last : ratioOf(runs)), Infinity);
      assert.ok(ratio <= limit, `${ratio} times for ${JSON.stringify(make(60))}`);
      return { ratio, ms: timeOf(make(32_000), 1) };
    });
    const worst = name => Math.max(...ratios.map(measured => measured[name])).toFixed(1);
    console.log(`32,000 characters: at most ${worst('ms')} ms, and ${worst('ratio')} times the time of 3,200`);
  },
});
