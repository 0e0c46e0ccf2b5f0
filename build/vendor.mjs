// Copies what the sample's pages use of other projects out of node_modules, so that building the server needs no npm.
//   node build/vendor.mjs           after an update of package.json
//   node build/vendor.mjs --check   fails if the copies differ

import { readFileSync, writeFileSync } from 'node:fs';

const ICONS = [
  'arrow-left', 'ellipsis', 'hand', 'layout-grid', 'link', 'message-square', 'mic', 'mic-off', 'monitor-up', 'phone-off',
  'settings', 'square-user', 'user-plus', 'users', 'video', 'video-off', 'x',
];

const read = path => readFileSync(new URL(`../node_modules/${path}`, import.meta.url), 'utf8');

function iconRule(name) {
  const svg = read(`lucide-static/icons/${name}.svg`).replace(/<!--.*?-->|class="[^"]*"/gs, '').replace(/\s+/g, ' ').trim();
  return `[data-icon="${name}"] { --icon: url("data:image/svg+xml,${svg.replaceAll('"', "'").replace(/[<>#]/g, encodeURIComponent)}"); }\n`;
}

const files = {
  'icons.css': `/* Icons of Lucide; see LICENSES.txt. */\n${ICONS.map(iconRule).join('')}`,
  'LICENSES.txt': `lucide-static\n\n${read('lucide-static/LICENSE').trim()}\n`,
};

for (const [name, text] of Object.entries(files)) {
  const target = new URL(`../src/Cluster.Sample/wwwroot/vendor/${name}`, import.meta.url);
  if (process.argv[2] !== '--check') writeFileSync(target, text);
  else if (readFileSync(target, 'utf8') !== text) throw new Error(`vendor/${name} differs from its package; run node build/vendor.mjs.`);
}
