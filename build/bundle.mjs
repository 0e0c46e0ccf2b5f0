// Joins the SDK's modules into the few files that the NuGet package serves, so that building the server needs no npm.
//   node build/bundle.mjs           after a change in src/Cluster.Gateway/wwwroot
//   node build/bundle.mjs --check   fails if the files differ

import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { build } from 'rolldown';

const SOURCES = join(import.meta.dirname, '../src/Cluster.Gateway/wwwroot');
const TARGET = join(import.meta.dirname, '../src/Cluster.Gateway/bundle');
/** A part has all that these modules import statically, except what an earlier part has. */
const PARTS = {
  client: /actor-cluster-(client|guests)\.js$/,
  store: /wwwroot.(store|outbox)\W|text.words\.js$/,
  elements: /wwwroot.room.(view|element|settings|paced|inbox.(navigation|panel))\.js$/,
  extras: /wwwroot.room.(details|inbox|reports)\W/,
};

const { output } = await build({
  cwd: SOURCES,
  input: readdirSync(SOURCES).filter(name => name.endsWith('.js')).map(name => `./${name}`),
  external: ['react'],
  makeAbsoluteExternalsRelative: false,
  preserveEntrySignatures: 'allow-extension',
  // The emoji are large and have no imports, so the package serves them as they are.
  plugins: [{ name: 'emoji', resolveId: id => (/vendor\/emoji/.test(id) ? { id: `./vendor/${basename(id)}`, external: true } : null) }],
  write: false,
  output: {
    minify: true,
    comments: false,
    codeSplitting: { groups: Object.entries(PARTS).map(([name, test]) => ({ name, test })) },
    // A page that is open during an upgrade loads its remaining parts from the new version, so all names stay.
    chunkFileNames: 'part-[name].js',
    minifyInternalExports: false,
  },
});

const files = Object.fromEntries(output.map(({ fileName, code }) => [fileName, code]));
if (process.argv[2] === '--check') {
  const stored = Object.fromEntries(readdirSync(TARGET).map(name => [name, readFileSync(join(TARGET, name), 'utf8')]));
  const stale = Object.keys({ ...files, ...stored }).filter(name => files[name] !== stored[name]);
  assert.deepEqual(stale, [], 'The bundle differs from its sources; run node build/bundle.mjs.');
} else {
  rmSync(TARGET, { recursive: true, force: true });
  mkdirSync(TARGET);
  for (const [name, code] of Object.entries(files)) writeFileSync(join(TARGET, name), code);
}
