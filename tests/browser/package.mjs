// Packs the npm package, installs it into a scratch project, and uses it there.
//   node package.mjs <empty folder>

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import ts from 'typescript';
import { runCases } from './cases.mjs';

const root = fileURLToPath(new URL('../..', import.meta.url));
const project = join(process.argv[2], 'application');
const installed = join(project, 'node_modules', 'actorcluster-client');
const read = (...path) => readFileSync(join(...path), 'utf8');
const npm = (...args) => execFileSync('npm', args, { cwd: project, encoding: 'utf8', stdio: 'pipe' });

mkdirSync(project);
writeFileSync(join(project, 'package.json'), '{"private": true, "type": "module"}');
const [{ filename }] = JSON.parse(npm('pack', '--json', join(root, 'src/Cluster.Gateway/wwwroot')));
npm('install', '--offline', '--no-audit', `./${filename}`);
for (const name of ['react', '@types']) symlinkSync(join(root, 'node_modules', name), join(project, 'node_modules', name));
writeFileSync(join(project, 'imports.js'), `
  export * as client from 'actorcluster-client';
  export * as conference from 'actorcluster-client/conference';
  export * as outbox from 'actorcluster-client/outbox';
  export * as react from 'actorcluster-client/react';
  export * as store from 'actorcluster-client/store';
  export * as texts from 'actorcluster-client/texts';
  export * as 'room-list' from 'actorcluster-client/room-list';
  export * as room from 'actorcluster-client/room';`);
const modules = await import(pathToFileURL(join(project, 'imports.js')).href);

function declarationsOf(module) {
  const file = `actor-cluster-${module}.d.ts`;
  return ts.createSourceFile(file, read(installed, file), ts.ScriptTarget.Latest).statements;
}

function declaredMembers(module, name) {
  const declaration = declarationsOf(module).find(statement => statement.name?.text === name);
  return declaration.members.filter(member => member.name).map(member => member.name.text).sort();
}

function actualMembers(instance) {
  const names = [...Object.keys(instance), ...Object.getOwnPropertyNames(Object.getPrototypeOf(instance))];
  return names.filter(name => name !== 'constructor').sort();
}

await runCases({
  'the package has the version and licence of the repository, and no dependencies'() {
    const manifest = JSON.parse(read(installed, 'package.json'));
    assert.equal(manifest.version, /<Version>(.*)<\/Version>/.exec(read(root, 'Directory.Build.props'))[1]);
    assert.deepEqual([manifest.dependencies, manifest.peerDependenciesMeta], [undefined, { react: { optional: true } }]);
    assert.equal(read(installed, 'LICENSE'), read(root, 'LICENSE'));
    assert.match(read(installed, 'README.md'), /actorcluster-client/);
  },

  'the lock file names no registry'() {
    assert.doesNotMatch(read(root, 'package-lock.json'), /"resolved"/);
  },

  'a typed application compiles against the package'() {
    const files = ['usage.ts', 'usage-react.tsx'];
    for (const file of files) copyFileSync(join(root, 'tests/browser', file), join(project, file));
    const settings = { strict: true, target: 'es2022', module: 'nodenext', jsx: 'react-jsx', types: [], skipDefaultLibCheck: true };
    const program = ts.createProgram(files.map(file => join(project, file)), ts.convertCompilerOptionsFromJson(settings, project).options);
    assert.equal(ts.formatDiagnostics(ts.getPreEmitDiagnostics(program), ts.createCompilerHost({})), '');
  },

  'each module loads without a DOM and exports what it declares'() {
    for (const [name, module] of Object.entries(modules)) {
      const declared = declarationsOf(name).filter(statement => ts.isClassDeclaration(statement) || ts.isFunctionDeclaration(statement));
      assert.deepEqual(Object.keys(module).sort(), declared.map(statement => statement.name.text).sort());
    }
  },

  'the store and a room have exactly the members that they declare'() {
    const store = modules.store.openStore({ server: 'http://chat.test', WebSocket: class {} });
    const room = store.room('lobby');
    const declared = (...names) => [...new Set(names.flatMap(name => declaredMembers('store', name)))].sort();
    store.close();
    assert.deepEqual(Object.keys(store).sort(), declared('ChatStore'));
    assert.deepEqual(Object.keys(room).sort(), declared('Source', 'RoomHandle', 'RoomActions', 'ThreadActions'));
    assert.deepEqual(Object.keys(room.snapshot).sort(), declared('RoomFacts', 'RoomSnapshot'));
    assert.deepEqual(Object.keys(room).filter(name => name in room.snapshot), []); // The hooks merge both.
  },

  'declared members exist at run time'() {
    const { ClusterClient, ClientSession, ClusterClientError } = modules.client;
    const client = new ClusterClient({ hosts: ['http://chat.test'], WebSocket: class {} });
    const conference = new modules.conference.Conference(client, 'standup');
    assert.deepEqual(declaredMembers('client', 'ClusterClient'), actualMembers(client));
    assert.deepEqual(declaredMembers('conference', 'Conference'), actualMembers(conference));
    for (const [module, name, instance] of [
      ['client', 'ClientSession', new ClientSession({ hosts: ['http://chat.test'] })],
      ['client', 'ClusterClientError', new ClusterClientError('Code', 'Message')],
      ['conference', 'ConferenceMedia', conference.streams],
      ['room-list', 'ActorClusterRoomList', modules['room-list'].ActorClusterRoomList.prototype],
      ['room', 'ActorClusterRoom', modules.room.ActorClusterRoom.prototype],
    ]) {
      assert.deepEqual(declaredMembers(module, name).filter(member => !(member in instance)), [], name);
    }
  },
});
