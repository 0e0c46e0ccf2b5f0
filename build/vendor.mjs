// Copies what the SDK and the sample's pages use of other projects out of node_modules, so that building the server needs no npm.
//   node build/vendor.mjs           after an update of package.json
//   node build/vendor.mjs --check   fails if the copies differ

import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { build } from 'rolldown';

const PAGE_ICONS = [
  'arrow-left', 'ellipsis', 'hand', 'layout-grid', 'link', 'message-square', 'mic', 'mic-off', 'monitor-up', 'phone-off',
  'settings', 'square-user', 'user-plus', 'users', 'video', 'video-off', 'x',
];
const SDK_ICONS = [
  'at-sign', 'bell', 'check', 'download', 'ellipsis', 'file', 'hash', 'lock', 'message-square', 'paperclip', 'pencil', 'pin', 'play',
  'plus', 'search', 'send-horizontal', 'trash', 'face-slightly-smiling', 'users', 'video', 'x',
];
/** Newer emoji are empty boxes on many devices. */
const EMOJI_VERSION_MAX = 16;
const COMPONENTS = 2;

const read = path => readFileSync(new URL(`../node_modules/${path}`, import.meta.url), 'utf8');
const emojibase = path => JSON.parse(read(`emojibase-data/${path}.json`));
const licenceOf = name => {
  const file = readdirSync(new URL(`../node_modules/${name}`, import.meta.url)).find(one => /^licen[sc]e/i.test(one));
  return `${name}\n\n${read(`${name}/${file}`).trim()}\n`;
};

function iconRule(name) {
  const svg = read(`lucide-static/icons/${name}.svg`).replace(/<!--.*?-->|class="[^"]*"/gs, '').replace(/\s+/g, ' ').trim();
  return `[data-icon="${name}"] { --icon: url("data:image/svg+xml,${svg.replaceAll('"', "'").replace(/[<>#]/g, encodeURIComponent)}"); }\n`;
}

const emojis = emojibase('en/data').filter(({ group, version }) => group >= 0 && group !== COMPONENTS && version <= EMOJI_VERSION_MAX)
  .sort((one, other) => one.order - other.order);
const namesOf = ({ label, tags = [] }) => `${label}|${tags.filter(tag => !label.split(' ').includes(tag)).join(' ').replaceAll('|', '')}`;
const moduleOf = (notice, value) => `/*! ${notice}; see LICENSES.txt. Written by build/vendor.mjs. */\nexport default ${value};\n`;
const emojiModuleOf = lines =>
  moduleOf('Data of Emojibase (MIT) and the Unicode CLDR', `\`${lines.join('\n').replace(/[`\\$]/g, '\\$&')}\``);

function englishEmoji() {
  const codes = ['iamcal', 'github'].map(source => emojibase(`en/shortcodes/${source}`));
  return emojiModuleOf(emojis.map(entry => {
    const emoji = entry.emoji.replace(/(\p{Emoji_Presentation})\ufe0f/gu, '$1');
    const hasTones = entry.skins?.some(skin => skin.emoji === emoji.replace(/^(.)\ufe0f?/u, '$1\u{1f3fd}'));
    const own = [...new Set(codes.flatMap(source => source[entry.hexcode] ?? []))].join(' ')
      || entry.label.toLowerCase().replace(/\W+/g, '_');
    return [emoji, entry.group, hasTones ? 't' : '', own, namesOf(entry)].join('|');
  }));
}

function translatedEmoji(language) {
  const translated = new Map(emojibase(`${language}/data`).map(entry => [entry.hexcode, entry]));
  return emojiModuleOf(emojis.map(({ hexcode }) => namesOf(translated.get(hexcode))));
}

// The declarations name what is needed, and are valid as a module too.
const { output: [markdown] } = await build({
  input: fileURLToPath(new URL('../src/Cluster.Gateway/wwwroot/vendor/markdown.d.ts', import.meta.url)),
  moduleTypes: { '.ts': 'js' },
  write: false,
  output: {
    minify: true,
    comments: false,
    codeSplitting: false,
    postBanner: '/*! markdown-it (MIT) and its parts; see LICENSES.txt. Written by build/vendor.mjs. */',
  },
});
const markdownPackages =
  new Set(markdown.moduleIds.flatMap(id => /node_modules[/\\]([^/\\]+)(?!.*node_modules)/.exec(id)?.[1] ?? []).sort());

const shapes = JSON.parse(read('lucide-static/icon-nodes.json'));
const files = {
  'Sample/wwwroot/vendor/icons.css': `/* Icons of Lucide; see LICENSES.txt. */\n${PAGE_ICONS.map(iconRule).join('')}`,
  'Sample/wwwroot/vendor/LICENSES.txt': licenceOf('lucide-static'),
  'Gateway/wwwroot/vendor/LICENSES.txt': ['lucide-static', 'emojibase-data', ...markdownPackages].map(licenceOf).join('\n'),
  'Gateway/wwwroot/vendor/markdown.js': markdown.code,
  'Gateway/wwwroot/vendor/icons.js':
    moduleOf('Icons of Lucide (ISC)', `{\n${SDK_ICONS.map(name => `  '${name}': ${JSON.stringify(shapes[name])},\n`).join('')}}`),
  'Gateway/wwwroot/vendor/emoji.js': englishEmoji(),
  ...Object.fromEntries(['de', 'fr', 'ja'].map(language => [`Gateway/wwwroot/vendor/emoji-${language}.js`, translatedEmoji(language)])),
};

for (const [name, text] of Object.entries(files)) {
  const target = new URL(`../src/Cluster.${name}`, import.meta.url);
  if (process.argv[2] !== '--check') writeFileSync(target, text);
  else if (readFileSync(target, 'utf8') !== text) throw new Error(`${name} differs from its package; run node build/vendor.mjs.`);
}
