// The formatter of messages: examples, properties of seeded random messages, and its time on hostile input.
// MARKDOWN_SEED and MARKDOWN_ROUNDS choose other or more messages.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { codeIn } from '../../src/Cluster.Gateway/wwwroot/text/code.js';
import { parseMessage } from '../../src/Cluster.Gateway/wwwroot/text/markdown.js';
import { plainText } from '../../src/Cluster.Gateway/wwwroot/text/nodes.js';
import { runCases } from './cases.mjs';

const ROUNDS = Number(process.env.MARKDOWN_ROUNDS ?? 1000);
let seed = Number(process.env.MARKDOWN_SEED ?? 36);
const below = limit => (seed = seed * 48271 % 2147483647) % limit;
const pick = choices => choices[below(choices.length)];
const some = (most, make, separator = '') => Array.from({ length: 1 + below(most) }, make).join(separator);

const all = nodes => nodes.flatMap(node => [node, ...all(node.children ?? [])]);
const depthOf = nodes => Math.max(0, ...nodes.map(node => node.children ? 1 + depthOf(node.children) : 0));
const written = nodes => nodes.map(node => {
  if (node.type === 'text') return node.text;
  const detail = node.language || node.marker || node.level || node.align || (node.href !== node.text && node.href);
  return `<${node.type}${detail ? ` ${detail}` : ''}:${node.children ? written(node.children) : node.text}>`;
}).join('');
const shown = (text, isGrowing) => written(parseMessage(text, isGrowing));
/** A list shows the markers that were typed, so only its white space differs. */
const unlisted = nodes => nodes.flatMap(node => (node.type === 'list'
  ? node.children.flatMap(item => [{ type: 'text', text: ` ${item.marker} ` }, ...unlisted(item.children), { type: 'text', text: ' ' }])
  : [node]));
const spaced = text => text.replace(/\s+/g, ' ').trim();

const number = () => pick(['', '', '-', '+', '−', '~', '$', '<', '>']) + some(3, () => below(1000), pick(['.', ',', '_', "'", ':']));
const name = () => pick(['a', 'temp', '_docs', '__init__', '_x_', '.ssh', '*', '**', '*.log', '*a*', '~$b', '~~c~~', '資料', '_報告_', '7']);
const sum = () => `${number()}${some(4, () => pick(['*', '**', ' * ', ' ** ', '+', ' - ', '/', '^', '~', '~~', '_']) + number())}`;
const path = () => pick([
  () => `${pick(['C:\\', '\\\\fs1\\', '.\\'])}${some(4, name, '\\')}`,
  () => `${pick(['/', '~/', '../', 'src/', '**/'])}${some(4, name, '/')}`,
  () => `${pick(['__init__', '_config_', 'a_b_c', '*', '*_test*'])}.${pick(['py', 'yml'])}`,
])();
const CODE = [
  'int *p = (int*) q;', 'void f(char *a, char* b)', 'int main(int n, char **argv, char** env) {', 'f(*args, **kwargs)', '*p++ = *q++',
  'SELECT *, count(*) FROM t', 'find . -name "*test*"', "LIKE '_a_'", '*/5 * * * * run', '/* a */', '/** b **/', 'x = _a + b_', '>>> 2**8',
  'if __name__ == "__main__":', 'y = ~~a + ~~b', 'handlers[0](event)', '# comment', '    return *a* b', '$ ls *test*', '<b>&amp;</b>',
  '^\\d+\\.\\*$', '--- a/file', '===', '| a | b |', '¯\\_(ツ)_/¯', 'rm -rf *old*', '[x]: http', '4111 **** **** 1234', '长*宽*高', '好的~~谢谢~~',
];
const PIECES = [
  '*', '**', '***', '_', '__', '~', '~~', '~~~', '`', '``', '```', '\n', '\n', '\n\n', '\r\n', ' ', ' ', ' ', '> ', '>',
  '\\', '[', ']', '(', ')', '](', 'https://x.y/', 'mailto:', 'javascript:', 'a', 'b', 'js', '1', '23', '-', '+', '.', '/', '@',
  '「', '」', '重', 'を', '😀', '\ud83d', '\ufffc', '\n- ', '\n  - ', '\n    1. ', '\n## ', '|', ' | ', '\n|-|-|\n', '\n---\n',
];
const noise = () => some(40, () => pick(PIECES));

/** The server's pattern for what has no mentions, with its atomic groups as look-aheads. */
function serversPattern() {
  const source = readFileSync(new URL('../../src/Cluster.Core/Rooms/Mentions/MentionParser.cs', import.meta.url), 'utf8');
  const [, fencedCode] = /FencedCode = @"\(\?sm:(.*)\)"/.exec(source);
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
  'markers format'() {
    for (const [text, expected] of [
      ['**a** *b* _c_ ~~d~~ `e`', '<strong:a> <em:b> <em:c> <strike:d> <code:e>'],
      ['***a***, **b *c*** (~~**d**~~)', '<strong:<em:a>>, <strong:b <em:c>> (<strike:<strong:d>>)'],
      ['**Done**: **-5 %**, "**x = 1**", **Ann**\'s\n_@jo_!', '<strong:Done>: <strong:-5 %>, "<strong:x = 1>", <strong:Ann>\'s\n<em:@jo>!'],
      ['これは**「重要」**です。**注意：**abc、~~誤~~正', 'これは<strong:「重要」>です。<strong:注意：>abc、<strike:誤>正'],
      ['**发展，**a 是**“已知”**的，*斜体（x）*后', '<strong:发展，>a 是<strong:“已知”>的，<em:斜体（x）>后'],
      ['**.NET** costs **5**€', '<strong:.NET> costs <strong:5>€'],
      ['**중요(1)**입니다', '<strong:중요(1)>입니다'],
      ['**`a*b*c`** `C:\\temp\\` ``a ` b``', '<strong:<code:a*b*c>> <code:C:\\temp\\> <code:a ` b>'],
      ['> question\nmy answer', '<quote:question>my answer'],
      ['a\n> **b**\n>\n> 2 c\n\nd', 'a\n<quote:<strong:b>\n\n2 c>\nd'],
      ['> ```\n> a\n> ```\nb', '<quote:<block:a>>b'],
      ['a\n```SQL\n **b**\n\n```\nc', 'a\n<block sql: **b**\n>c'],
      ['see ```\na\n```', 'see <block:a>'],
      ['~~~\na\n~~~', '<block:a>'],
      ['```\nopen', '<block:open>'],
    ]) assert.equal(shown(text), expected);
  },

  'headings, lists and tables format'() {
    for (const [text, expected] of [
      ['# Plan\n\na\n### **b**\n---', '<heading 1:Plan>a\n<heading 3:<strong:b>><rule:--->'],
      ['#general\n# comment\n#'],
      ['* * *\n|`a\\|b`|\n|-|', '<rule:* * *><table:<row:<cell:<code:a|b>>>>'],
      ['3. a\n  - b\n\t\t* c\n\n17. d\ne', '<list:<item 3.:a\n<list:<item -:b\n<list:<item *:c>>>>><item 17.:d>>e'],
      ['1. run\n   ```sh\n   ls\n   ```\n2. go', '<list:<item 1.:run\n<block sh:ls>><item 2.:go>>'],
      ['a | b\r\n:-: | -:\r\n`c|d` | e\\|f', '<table:<row:<cell center:a><cell end:b>><row:<cell center:<code:c|d>><cell end:e|f>>>'],
      ['| a | b |\n|-|\nls | wc'],
    ]) assert.equal(shown(text), expected ?? text);
  },

  'a table that is being streamed never shows its pipes, and leaves the text above it alone'() {
    const above = '## Costs\n- one\n- two\n\nSee:\n\n';
    const table = '| Plan | Price |\n|:--|--:|\n| Free | 0 |\n| Team | 12 |';
    for (let length = 1; length <= table.length; length++) {
      const [before, after] = shown(above + table.slice(0, length), true).split('<table:');
      assert.equal(before, '<heading 2:Costs><list:<item -:one><item -:two>>See:\n');
      assert.doesNotMatch(after, /\||-/);
    }
  },

  'code keeps its first line, and the markers that may be something else'() {
    for (const [text, expected] of [
      ['```DELETE FROM orders\nWHERE id = 7\n```', '<block:DELETE FROM orders\nWHERE id = 7>'],
      ['```ls\npwd```', '<block:ls\npwd>'],
      ['```bash```', '<block:bash>'],
      ['```\n> a\n```', '<block:> a>'],
      ['f(x);\n  ~~~~\nerror', 'f(x);\n  <block:~~~~\nerror>'],
      ['1`000`000', '1<code:`000`>000'],
      ['$ echo `date`\nsee `date`', '$ echo <code:`date`>\nsee <code:date>'],
      ['SELECT `order` FROM `t`;', 'SELECT <code:`order`> FROM <code:`t`>;'],
    ]) assert.equal(shown(text), expected);
  },

  'a link leads to the web or to mail, and its label is no other address'() {
    for (const [text, expected] of [
      ['https://a.org/_a_/b_(c)、[docs](https://a.org/d)', '<link:https://a.org/_a_/b_(c)>、<link https://a.org/d:docs>'],
      ['**https://a.org/**を [Ann](mailto:ann@a.org)', '<strong:<link:https://a.org/>>を <link mailto:ann@a.org:Ann>'],
      ['[bank.com](https://a.org) [ ](https://a.org)', '[bank.com](<link:https://a.org>) [ ](<link:https://a.org>)'],
      ['![a](https://a.org/b.png)', '![a](<link:https://a.org/b.png>)'],
      ['[a](javascript:alert(1)) [b](data:text/html,c) [d](//e) [f](/g)'],
    ]) assert.equal(shown(text), expected ?? text);
  },

  'numbers, signs, paths and lines of code stay as typed'() {
    const typed = [
      '3. Mai\n17. Mai\n28. Mai', '1. yes\n3. no', 'del C:\\temp\\*.log', 'C:\\Users\\ann\\.ssh', '\\\\fs1\\team\\_docs', '2*3*4 = 24',
      '__init__.py', '+ 200 EUR\n- 50 EUR', '> 5 EUR', '> -0.5', '>= 3', '* a\n* b',
      '-', '>', '```', '**', '',
      '+', '12345678. Wrong id', '2. two', '5~7U × 100~200倍', 'set_gbb_flags.sh 0x489',
      '_foo_bar_', '#undef _real_', '2 *3* 4', 'a *3 and 4* 2', 'a *(b+c)* d', 'x **a**/**b**', '_config_.yml or a/_x_',
    ];
    const start = () => pick(['', '- ', '+ ', '* ', '> ', `${below(40)}. `, `${below(40)}) `]) + below(100);
    // Below an item, an indented line continues it.
    const code = CODE.filter(text => !text.startsWith(' '));
    const line = () => below(2) === 0 ? pick(code) : `${start()} ${some(4, () => pick([sum, path])(), ' ')}`;
    for (const text of [...typed, ...CODE, ...Array.from({ length: ROUNDS }, () => some(4, line, '\n'))]) {
      assert.equal(spaced(written(unlisted(parseMessage(text)))), spaced(text));
    }
  },

  'a line of code keeps its backticks'() {
    const statement = () => pick([line => `$ ${line}`, line => `    ${line}`, line => `${line};`, line => `${line} {`])(
      `${pick(CODE)} ${some(3, () => `\`${pick([number, sum, path])()}\``, ' ')}`);
    for (let round = 0; round < ROUNDS; round++) {
      const text = some(3, statement, '\n');
      assert.equal(plainText(parseMessage(text)), text);
    }
  },

  'they also stay beside formatting and inside it'() {
    for (let round = 0; round < ROUNDS; round++) {
      const value = pick([number, sum, path])();
      const code = some(3, () => pick([() => pick(CODE), sum, path])(), '\n');
      assert.equal(shown(`**see** ${value} ~~old~~`), `<strong:see> ${value} <strike:old>`);
      assert.ok([`<strong:see ${value} now>`, `**see ${value} now**`].includes(shown(`**see ${value} now**`)), value);
      assert.equal(shown(`\`${value}\``), `<code:${value}>`);
      assert.equal(shown(`\`\`\`${pick(['', '\n'])}${code}${pick(['', '\n'])}\`\`\``), `<block:${code}>`);
    }
  },

  'any text loses nothing but markers, and gives well-formed nodes'() {
    const typedOf = nodes => nodes.map(node => {
      if (node.type === 'link' && node.text !== node.href) return `[${node.text}](${node.href})`;
      return node.children ? (node.marker ?? '') + typedOf(node.children) : (node.language ?? '') + node.text;
    }).join('');
    const withoutMarkers = text => text.replace(/[*_~`>\s#|:\\-]/g, '');
    const digitsOf = text => text.match(/\d+/g) ?? [];
    for (let round = 0; round < 5 * ROUNDS; round++) {
      const text = noise();
      const nodes = parseMessage(text);
      const message = JSON.stringify(text);
      assert.equal(withoutMarkers(typedOf(nodes)), withoutMarkers(text), message);
      assert.ok(depthOf(nodes) <= 20, message);
      for (const node of all(nodes)) {
        assert.ok(['quote', 'block', 'row', 'cell'].includes(node.type) || (node.children ?? node.text).length > 0, message);
        if (node.type === 'link') assert.match(node.href, /^(https?:\/\/|mailto:)\S+$/, message);
      }
      if (!text.includes('](') && !text.includes('```')) assert.deepEqual(digitsOf(plainText(nodes)), digitsOf(text), message);
    }
  },

  'code is what the server takes for code when it looks for mentions'() {
    const pattern = serversPattern();
    let found = 0;
    for (let round = 0; round < 5 * ROUNDS; round++) {
      const text = noise();
      const servers = [...text.matchAll(pattern)].filter(({ groups }) => groups.fence ?? groups.ticks);
      found += servers.length;
      assert.deepEqual([...codeIn(text)].map(({ to }) => to), servers.map(match => match.index + match[0].length), JSON.stringify(text));
      const signsIn = parts => parts.join('').split('@').length;
      const code = all(parseMessage(text)).filter(({ type }) => type === 'code' || type === 'block');
      assert.equal(signsIn(code.map(node => node.text)), signsIn(servers.map(match => match[0])), JSON.stringify(text));
    }
    assert.ok(found > ROUNDS);
  },

  'the plain text has the lines without their markers'() {
    assert.equal(plainText(parseMessage('> **a**\nb `c`\n```js\nd\n```\n[e](https://f.org)')), 'a\nb c\nd\ne');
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
