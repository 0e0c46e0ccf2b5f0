// Uses every route of the HTTP API through a client that is typed by the server's OpenAPI document, and checks each answer against it.
// run.sh generates api.d.ts beside a copy of this file, and compiles both.
//   node api.mjs <URL of a node> <URL of another node>

import assert from 'node:assert/strict';
import { Ajv2020 } from 'ajv/dist/2020.js';
import createClient from 'openapi-fetch';

const [, , one, two] = process.argv;
const document = await (await fetch(`${one}/api/chat/openapi.json`)).text();
// A field that the document does not name is a fault of the document.
const strict = JSON.parse(document, (_, value) =>
  (value?.type === 'object' && value.properties ? { ...value, additionalProperties: false } : value));
const ajv = new Ajv2020({ strict: false, validateFormats: false }).addSchema(strict, 'api');
const unused = new Set(Object.entries(strict.paths).flatMap(([path, methods]) => Object.keys(methods).map(method => `${method} ${path}`)));

/** @param {string} user @param {string} node */
async function signIn(user, node) {
  const { accessToken } = await (await fetch(`${one}/token?user=${user}`)).json();
  /** @type {import('openapi-fetch').Client<import('./api.js').paths>} */
  const client = createClient({ baseUrl: `${node}/api/chat`, headers: { Authorization: `Bearer ${accessToken}` } });
  client.use({
    async onResponse({ request, response, schemaPath }) {
      const [method, type] = [request.method.toLowerCase(), response.headers.get('Content-Type')?.split(';')[0] ?? ''];
      unused.delete(`${method} ${schemaPath}`);
      if (!type.endsWith('json')) return;
      const where = response.ok ? ['paths', schemaPath, method, 'responses', `${response.status}`] : ['components', 'responses', 'Problem'];
      const pointer = [...where, 'content', type, 'schema'].map(part => encodeURIComponent(part.replaceAll('/', '~1'))).join('/');
      assert.ok(ajv.validate(`api#/${pointer}`, await response.clone().json()), `${method} ${schemaPath}: ${ajv.errorsText()}`);
    },
  });
  return client;
}

/** @template T @param {Promise<{data?: T, error?: unknown}>} call @returns {Promise<T>} */
async function ok(call) {
  const { data, error } = await call;
  assert.equal(error, undefined);
  return /** @type {T} */ (data);
}

const [ann, bob] = [await signIn('ann', one), await signIn('bob', two)];
const path = /** @type {const} */ ({ kind: 'private', name: 'sales/2027' });
const params = { path };

await ok(ann.POST('/{kind}/{name}', { params, body: { title: 'Sales', type: 'team', data: { region: 'north' } } }));
assert.equal((await bob.PUT('/{kind}/{name}/members/me', { params })).error?.code, 'NotInvited');
await ok(ann.POST('/{kind}/{name}/actions', { params, body: { act: 'invite', whom: 'bob' } }));
await ok(bob.PUT('/{kind}/{name}/members/me', { params }));
await ok(ann.PUT('/{kind}/{name}/data', { params, body: { type: 'team', data: [1, 2] } }));
const described = await ok(bob.GET('/{kind}/{name}', { params }));
assert.deepEqual(described, { title: 'Sales', topic: '', type: 'team', data: [1, 2], members: 2, head: 4 });

const once = { params: { path, header: { 'Idempotency-Key': 'offer-1' } }, body: { text: 'Offer 1', type: 'offer', data: { total: 9.5 } } };
const { seq } = await ok(ann.POST('/{kind}/{name}/messages', once));
assert.equal((await ok((await signIn('ann', two)).POST('/{kind}/{name}/messages', once))).seq, seq);
const second = await ok(bob.POST('/{kind}/{name}/messages', { params, body: { text: 'Offer 2', reply: seq } }));
const [message, reaction] = [{ path: { ...path, seq } }, { path: { ...path, seq, emoji: '👍' } }];
await ok(ann.PATCH('/{kind}/{name}/messages/{seq}', { params: message, body: { text: 'Offer 1b' } }));
await ok(bob.PUT('/{kind}/{name}/messages/{seq}/reactions/{emoji}', { params: reaction }));
await ok(ann.PUT('/{kind}/{name}/pins/{seq}', { params: message }));
const [pinned] = (await ok(bob.GET('/{kind}/{name}/pins', { params }))).found;
assert.deepEqual([pinned.item.text, pinned.item.data, pinned.item.reactions], ['Offer 1b', { total: 9.5 }, { '👍': ['bob'] }]);

/**
 * Follows `next` to the last page.
 * @template {{next?: string}} T @param {(cursor?: string) => Promise<{data?: T, error?: unknown}>} read
 */
async function pages(read) {
  const all = [await ok(read())];
  for (let { next } = all[0]; next; { next } = all[all.length - 1]) all.push(await ok(read(next)));
  return all;
}
const backwards = await pages(cursor => bob.GET('/{kind}/{name}/messages', { params: { path, query: { cursor, limit: 3 } } }));
assert.deepEqual(backwards.map(page => page.items.map(item => item.seq)), [[7, 8, 9], [4, 5, 6], [3]]);
const forwards = await pages(cursor => ann.GET('/{kind}/{name}/messages', { params: { path, query: { cursor, after: 1, limit: 4 } } }));
assert.deepEqual(forwards.map(page => page.items.map(item => item.seq)), [[2, 3, 4, 5], [6, 7, 8, 9]]);
const members = await pages(cursor => bob.GET('/{kind}/{name}/members', { params: { path, query: { cursor, limit: 1 } } }));
assert.deepEqual(members.flatMap(page => page.members), [{ user: 'ann', role: 'owner' }, { user: 'bob', role: 'member' }]);
const found = await pages(cursor => bob.GET('/{kind}/{name}/search', { params: { path, query: { cursor, text: 'OFFER', limit: 1 } } }));
assert.deepEqual(found.flatMap(page => page.found).map(entry => entry.item.seq), [second.seq, seq]);
assert.equal((await ok(ann.GET('/search', { params: { query: { text: '1b' } } }))).found[0].private, path.name);

const events = await ok(bob.GET('/{kind}/{name}/events', { params: { path, header: { 'Last-Event-ID': '9' } }, parseAs: 'stream' }));
// Node.js cancels an unread body once it collects its response.
const eventText = new Response(events).text();
await ok(bob.PUT('/presence', { body: { show: 'busy', text: 'in a call' } }));
const isBusy = async () => (await ok(ann.GET('/presence', { params: { query: { users: ['bob', 'kim'] } } }))).people[0].show === 'busy';
for (const until = Date.now() + 10_000; !await isBusy();) assert.ok(Date.now() < until, 'Bob is not shown as busy.');
await ok(bob.DELETE('/{kind}/{name}/messages/{seq}/reactions/{emoji}', { params: reaction }));
await ok(ann.DELETE('/{kind}/{name}/pins/{seq}', { params: message }));
await ok(ann.DELETE('/{kind}/{name}/messages/{seq}', { params: message }));
await ok(ann.PUT('/{kind}/{name}/read', { params, body: { seq: 12 } }));
await ok(bob.DELETE('/{kind}/{name}/members/me', { params }));
const kinds = [...(await eventText).matchAll(/"kind":"(\w+)"/g)].map(match => match[1]);
assert.deepEqual(kinds, ['reacted', 'pinned', 'deleted', 'left']);

const standup = { path: /** @type {const} */ ({ kind: 'conferences', name: 'standup' }) };
await ok(ann.POST('/{kind}/{name}', { params: standup, body: { expected: 5, media: ['audio'] } }));
await ok(ann.PUT('/{kind}/{name}/members/me', { params: standup }));
await ok(ann.POST('/{kind}/{name}/actions', { params: standup, body: { act: 'lock' } }));
await ok(ann.GET('/{kind}/{name}/messages', { params: standup }));
const conference = await ok(ann.GET('/{kind}/{name}', { params: standup }));
assert.ok('state' in conference && conference.state.locked && conference.state.people[0].user === 'ann');

const own = await pages(cursor => ann.GET('/rooms', { params: { query: { cursor, limit: 1 } } }));
assert.deepEqual(own.flatMap(page => page.rooms).map(room => room.conference ?? room.type), ['standup', 'team']);
assert.deepEqual(await ok(ann.GET('/users', { params: { query: { users: ['bob'] } } })), { profiles: [] });
assert.equal((await ann.GET('/all-rooms')).response.status, 403);
assert.equal((await ann.GET('/directory', { params: { query: { text: 'sales' } } })).error?.code, 'NotAllowed');

assert.match((await ann.POST('/{kind}/{name}/guest-links', { params: standup, body: {} })).error?.detail ?? '', /AllowsGuests/);
await ok(ann.PUT('/{kind}/{name}/start', { params: standup, body: { starts: Date.now() + 60_000 } }));
await ok(ann.POST('/{kind}/{name}/actions', { params: standup, body: { act: 'invite', whom: 'kim' } }));
assert.deepEqual((await ok(ann.GET('/{kind}/{name}/invitations', { params: standup }))).members.map(invited => invited.user), ['kim']);

const withAnn = { path: /** @type {const} */ ({ kind: 'direct', name: 'ann' }) };
await ok(bob.PUT('/{kind}/{name}/block', { params: withAnn }));
assert.deepEqual(await ok(bob.GET('/blocked')), { blocked: ['ann'] });
assert.equal((await ann.POST('/{kind}/{name}/actions', { params, body: { act: 'invite', whom: 'bob' } })).error?.code, 'Blocked');
await ok(bob.DELETE('/{kind}/{name}/block', { params: withAnn }));
assert.deepEqual(await ok(bob.GET('/blocked')), { blocked: [] });
await ok(bob.POST('/{kind}/{name}/messages', { params: withAnn, body: { text: '@ann see you' } }));
const mentions = async () => (await ok(ann.GET('/mentions'))).found;
for (const until = Date.now() + 10_000; (await mentions()).length < 2;) assert.ok(Date.now() < until, 'The mention is not listed.');
assert.deepEqual((await mentions()).map(hit => hit.direct ?? hit.private), ['bob', path.name]); // The second is bob's reply.

const plan = await ok(bob.POST('/{kind}/{name}/files', {
  params: { ...withAnn, query: { filename: 'plan.txt' } },
  body: 'The plan',
  bodySerializer: body => body,
  headers: { 'Content-Type': 'application/octet-stream' },
}));
await ok(bob.POST('/{kind}/{name}/messages', { params: withAnn, body: { text: 'Here', files: [plan.id] } }));
const rest = await ok(ann.GET('/{kind}/{name}/files/{file}', {
  params: { path: { kind: 'direct', name: 'bob', file: plan.id }, header: { Range: 'bytes=4-' } },
  parseAs: 'text',
}));
assert.equal(rest, 'plan');
const notes = { path: /** @type {const} */ ({ kind: 'direct', name: 'zoe' }) };
const opened = await ok(ann.POST('/{kind}/{name}/messages', { params: notes, body: { text: '', streamed: true } }));
const open = { path: { ...notes.path, seq: opened.seq } };
await ok(ann.POST('/{kind}/{name}/messages/{seq}/pieces', { params: open, body: { piece: 1, text: 'So far' } }));
await ok(ann.POST('/{kind}/{name}/messages/{seq}/stop', { params: open, body: {} }));
const { items: streamed } = await ok(ann.GET('/{kind}/{name}/messages', { params: { ...notes, query: { onlyMessages: true } } }));
assert.deepEqual(streamed.map(item => [item.text, item.stream]), [['So far', 'stopped']]);

const ticket = { path: /** @type {const} */ ({ kind: 'private', name: 'ticket' }) };
await ok(ann.POST('/{kind}/{name}', { params: ticket, body: { sharedHistory: true } }));
await ok(ann.POST('/{kind}/{name}/messages', { params: ticket, body: { text: 'Help' } }));
await ok(ann.GET('/{kind}/{name}/messages', { params: ticket }));
await ok(ann.PUT('/{kind}/{name}/read', { params: ticket, body: { seq: 2 } }));
assert.deepEqual(await ok(ann.GET('/{kind}/{name}/receipts', { params: ticket })), { receipts: [{ user: 'ann', read: 2 }] });
await ok(ann.PATCH('/{kind}/{name}/notify', { params: ticket, body: { level: 'none' } }));
const entry = (await ok(ann.GET('/rooms', { params: { query: { withLast: true } } }))).rooms.find(room => room.private === 'ticket');
assert.deepEqual([entry?.notify, entry?.last?.text], ['none', 'Help']);
await ok(ann.POST('/{kind}/{name}/deletion', { params: ticket, body: {} }));
assert.equal((await ann.GET('/{kind}/{name}', { params: ticket })).error?.code, 'NotInRoom');

const kim = await signIn('kim', two);
const forum = { path: /** @type {const} */ ({ kind: 'private', name: 'forum' }) };
await ok(ann.POST('/{kind}/{name}', { params: forum, body: {} }));
for (const [whom, user] of /** @type {const} */ ([['bob', bob], ['kim', kim]])) {
  await ok(ann.POST('/{kind}/{name}/actions', { params: forum, body: { act: 'invite', whom } }));
  await ok(user.PUT('/{kind}/{name}/members/me', { params: forum }));
}
const offer = await ok(kim.POST('/{kind}/{name}/messages', { params: forum, body: { text: 'Buy' } }));
const spam = { path: { ...forum.path, seq: offer.seq } };
const { report } = await ok(bob.POST('/{kind}/{name}/messages/{seq}/reports', { params: spam, body: { reason: 'Spam' } }));
await ok(bob.POST('/{kind}/{name}/reports', { params: forum, body: { reason: 'Rude', whom: 'kim' } }));
assert.equal((await ok(ann.GET('/{kind}/{name}/reports', { params: forum }))).open, 2);
await ok(ann.POST('/reports/{report}/decision', { params: { path: { report } }, body: { delete: true } }));
assert.deepEqual((await ok(ann.GET('/reports'))).reports.map(({ reason }) => reason), ['Rude']);
assert.equal((await ok(bob.GET('/decisions'))).decisions.length, 1);

assert.deepEqual([...unused], []);
