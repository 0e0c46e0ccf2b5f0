// Holds the tool's converters against the elements' parser: a page shows the words and links that the source showed.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseMessage } from '../../src/Cluster.Gateway/wwwroot/text/markdown.js';
import { runCases } from './cases.mjs';

const TOOL = fileURLToPath(new URL('../../src/Cluster.Cli/bin/Release/net11.0/actorcluster.dll', import.meta.url));
const PIECES = ['Time', 'video', 'a b', ...'    3:()."!=;/👍', '1:00', ', ', '会議', "'s"];
const LABELS = [undefined, 'docs', 'a.pdf', ')', 'v1.2'];
const TAGS = { bold: 'strong', italic: 'em', strike: 's', code: 'code' };
const START = Math.floor(Date.now() / 1000) - 86_400;

let seed = 86;
const below = bound => (seed = seed * 48271 % 2147483647) % bound;
const any = some => some[below(some.length)];
const times = (most, make) => Array.from({ length: 1 + below(most) }, make);
const styleOf = () => Object.fromEntries(Object.keys(TAGS).map(style => [style, below(5) === 0]));
const runOf = () => below(6) === 0
  ? { type: 'link', url: `https://a.test/${below(99)}`, text: any(LABELS) }
  : { type: 'text', text: times(3, () => any(PIECES)).join(''), style: styleOf() };
const messages = Array.from({ length: 3000 }, () => [{ type: 'text', text: any(['So ', 'So']) }, ...times(5, runOf)]);

const leavesOf = nodes => nodes.flatMap(node => node.children ? leavesOf(node.children) : [node]);
const htmlOf = ({ url, text, style = {} }) => url
  ? `<a href="${url}">${text ?? url}</a>`
  : Object.entries(TAGS).reduce((html, [name, tag]) => style[name] ? `<${tag}>${html}</${tag}>` : html, text);

function check(format, files) {
  const at = name => join(process.argv[2], format, name);
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(at(`in/${name}`)), { recursive: true });
    writeFileSync(at(`in/${name}`), JSON.stringify(content));
  }
  for (const words of [['import', at('in'), '--format', format], ['export', at('out')]]) {
    execFileSync('dotnet', [TOOL, 'history', ...words, '--store', `sqlite:${at('cluster.db')}`], { stdio: 'pipe' });
  }
  const entries = readFileSync(at('out/history.jsonl'), 'utf8').trim().split('\n').map(line => JSON.parse(line));
  const texts = entries.filter(({ kind }) => kind === 'message').map(({ text }) => text);
  assert.equal(texts.length, messages.length);

  // A converter may add spaces, and show a link's address after its label.
  const essenceOf = parts => parts.map(({ text = '' }) => text.startsWith('https://a.test/') ? '' : text).join('').replace(/[\s:]/g, '');
  const wrong = texts.filter((text, index) => {
    const shown = leavesOf(parseMessage(text));
    return essenceOf(shown) !== essenceOf(messages[index])
      || shown.flatMap(({ href }) => href ?? []).join() !== messages[index].flatMap(({ url }) => url ?? []).join();
  });
  assert.deepEqual(wrong.slice(0, 10), [], `${wrong.length} messages are shown wrongly:\n${wrong.slice(0, 10).join('\n')}`);
  for (const type of ['strong', 'em', 'strike', 'code']) {
    const marked = texts.filter(text => parseMessage(text)[0].children?.some(node => node.type === type));
    assert.ok(marked.length > 20, `Few messages have ${type}.`);
  }
}

await runCases({
  'converted rich text of Slack shows no markers, and the right links'() {
    check('slack', {
      'channels.json': [{ name: 'a' }],
      'a/2020-01-01.json': messages.map((elements, index) => ({
        ts: `${START + index}.000100`, user: 'U1', text: '',
        blocks: [{ type: 'rich_text', elements: [{ type: 'rich_text_section', elements }] }],
      })),
    });
  },

  'converted HTML of Azure shows no markers, and the right links'() {
    check('acs', {
      'one/page.json': messages.map((runs, index) => ({
        id: `${index}`, sequenceId: `${index + 1}`, type: 'html', createdOn: new Date(START * 1000).toISOString(),
        content: { message: `<p>${runs.map(htmlOf).join('')}</p>` },
      })),
    });
  },
});
