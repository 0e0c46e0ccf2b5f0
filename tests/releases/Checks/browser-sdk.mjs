// Prints what pages can use of the browser SDK, one line each. An addition adds lines; whatever would break a page takes one away.
// node browser-sdk.mjs WWWROOT

import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

const root = process.argv[2];
const read = file => readFileSync(join(root, file), 'utf8');
const matches = (text, pattern) => [...text.matchAll(pattern)].map(match => match[1]);
const facts = new Set();

/** Fields that a constructor sets, such as onItems, can only be seen on an instance. */
const instances = {
  ClusterClient: Client => new Client({ hosts: ['http://localhost'], WebSocket: class {} }),
  ClusterClientError: Failure => new Failure('Code', 'message'),
  Conference: Conference => new Conference({ user: 'ann', conference: () => ({}) }, 'name'),
};

globalThis.customElements = {
  get: () => undefined,
  define(tag, element) {
    facts.add(`element ${tag}`);
    for (const attribute of element.observedAttributes) facts.add(`element ${tag} attribute ${attribute}`);
  },
};

/** A member may be inherited from another class of the SDK. */
function membersOf(prototype) {
  if (!prototype || [Object.prototype, Error.prototype].includes(prototype)) return [];
  return [...Object.getOwnPropertyNames(prototype), ...membersOf(Object.getPrototypeOf(prototype))];
}

function addExports(entry, module) {
  for (const [name, value] of Object.entries(module)) {
    facts.add(`${entry} exports ${typeof value} ${name}`);
    const members = [...membersOf(value.prototype), ...Object.keys(instances[name]?.(value) ?? {})];
    for (const member of members) if (member !== 'constructor') facts.add(`${entry} ${name}.${member}`);
  }
}

/** Of each exported declaration: its name, its members, and the texts of its unions. Parameters may be renamed. */
function addTypes(entry, text) {
  for (const declaration of text.replace(/\/\*[^]*?\*\/|\/\/.*/g, '').split(/^(?=export |type |declare )/m)) {
    const name = /^export \w+ (\w+)/.exec(declaration)?.[1];
    if (!name) continue;
    facts.add(`${entry} declares ${name}`);
    const members = matches(declaration, /(?:[{;]\s*)(?:readonly )?(\w+)\??\s*[:(<]/g);
    for (const part of [...members, ...matches(declaration, /('[\w-]+')/g)]) facts.add(`${entry} declares ${name} with ${part}`);
  }
}

for (const file of readdirSync(root).filter(file => file.endsWith('.js'))) facts.add(`module ${file}`);
for (const file of readdirSync(root, { recursive: true }).filter(file => file.endsWith('.js'))) {
  for (const property of matches(read(file), /(--actor-cluster-[a-z-]+)/g)) facts.add(`CSS property ${property}`);
}

const manifest = JSON.parse(read('package.json'));
for (const [path, files] of Object.entries(manifest.exports)) {
  const entry = manifest.name + path.slice(1);
  facts.add(`${entry} is ${files.default}`);
  addExports(entry, await import(pathToFileURL(join(root, files.default))));
  addTypes(entry, read(files.types));
}

console.log([...facts].sort().join('\n'));
