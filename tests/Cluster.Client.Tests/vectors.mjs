// Runs the scripts of docs/client-vectors/ against the browser client's session.
//   node vectors.mjs <folder of the vectors> <actor-cluster-session.js>
// Prints one line a script, "ok NAME" or "failed NAME: why", and exits 1 if any failed.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

const [folder, module] = process.argv.slice(2);
const { ClientSession, addressOf, conferenceKey, directRoom, privateRoom } = await import(pathToFileURL(resolve(module)).href);
const KEYS = { room: name => name, private: privateRoom, direct: directRoom, conference: conferenceKey };

/** The field that names a room in the vectors, as in frames. */
const where = room => ({ [addressOf(room).kind]: addressOf(room).name });
/** Fields whose value is what their absence means are not written. */
const said = fields => Object.fromEntries(Object.entries(fields).filter(([, value]) => value && (typeof value !== 'object' || Object.keys(value).length > 0)));

function run(script) {
  const session = new ClientSession({ hosts: script.hosts, newestMax: script.newestMax });
  const state = { session, now: 0, timers: [], names: new Map() };
  script.steps.forEach((step, index) => {
    const found = perform(state, step);
    try {
      assert.deepEqual(found, step.expect);
    } catch {
      throw new Error(`step ${index + 1}\n  expected ${JSON.stringify(step.expect)}\n  found    ${JSON.stringify(found)}`);
    }
  });
}

function perform(state, step) {
  const { session } = state;
  const [effects, found] = [[], []];
  const dial = () => {
    const { host, pauseMs, randomMs, limitMs } = session.nextHost();
    found.push({ dial: host, pauseMs, ...said({ randomMs }), ...(limitMs !== 2000 && { limitMs }) });
  };
  if (step.open) {
    dial();
    session.opened(effects);
  } else if (step.fail) {
    dial();
    session.lost(step.fail, state.now, effects);
  } else if (step.lost) session.lost(step.lost, state.now, effects);
  else if (step.frame) session.received(JSON.stringify(step.frame), state.now, effects);
  else if (step.raw) session.received(step.raw, state.now, effects);
  else if (step.command) {
    const { command: name, cmd: kind, expect: _, ...fields } = step;
    const field = Object.keys(KEYS).find(key => key in fields);
    const command = { kind, room: field ? KEYS[field](fields[field]) : '', fields };
    delete fields[field];
    state.names.set(command, name);
    session.submit(command, effects);
  } else if (step.advance) advance(state, step.advance, effects);
  else if (step.seconds) for (let i = 0; i < step.seconds; i++) session.tick(effects);
  else throw new Error(`no rule for the step ${JSON.stringify(step)}`);
  for (const effect of effects) found.push(told(state, effect));
  return found;
}

function advance(state, ms, effects) {
  const until = state.now + ms;
  for (;;) {
    const due = state.timers.filter(t => t.at <= until).sort((a, b) => a.at - b.at)[0];
    if (!due) break;
    state.timers.splice(state.timers.indexOf(due), 1);
    state.now = due.at;
    state.session.due(due.timer, effects);
  }
  state.now = until;
}

/** The scripts are for every client, and only some say what they have seen when they leave. */
const withoutOptions = frame =>
  Object.fromEntries(Object.entries(frame).filter(([name]) => frame.cmd !== 'leave' || !name.startsWith('seen')));

function told(state, effect) {
  if (effect.send) return { send: withoutOptions(effect.send) };
  if (effect.reset) return { done: state.names.get(effect.reset), reset: true };
  if (effect.deliver) return { items: { ...where(effect.deliver.room), items: effect.deliver.items.map(plain) } };
  if (effect.endRoom) return { ended: { ...where(effect.endRoom.room), code: effect.endRoom.code } };
  if (effect.skip) return { skipped: { ...where(effect.skip.room), after: effect.skip.after } };
  if (effect.rewind) return { rewound: { ...where(effect.rewind.room), after: effect.rewind.after } };
  if (effect.typing) return { typing: { ...where(effect.typing.room), user: effect.typing.user } };
  if (effect.roomsChanged) return { rooms: 'changed' };
  if (effect.disconnect) return { close: true };
  if (effect.giveUp) return { giveUp: effect.giveUp };
  if (effect.timer) {
    state.timers.push({ at: state.now + effect.afterMs, timer: effect.timer });
    return { timer: effect.afterMs };
  }
  if (effect.tell) return effect.tell.state === 'connected' ? effect.tell : { state: effect.tell.state };
  const { complete: command, answer } = effect;
  const done = { done: state.names.get(command) };
  return answer.code ? { ...done, err: answer.code } : { ...done, ok: plainAnswer(command.kind, answer) };
}

function plainAnswer(kind, { seq, members, head, after, begins, stale, items, rooms, online, url }) {
  switch (kind) {
    case 'join': return { seq, members, ...(head !== seq && { head }), ...(after !== seq && { after }) };
    case 'history': return { items: items.map(plain), head, ...said({ begins }), stale };
    case 'members': return { members };
    case 'attach': case 'file': return { url };
    case 'rooms': return { rooms: rooms.map(({ room, ...fields }) => ({ ...where(room), ...said(fields) })) };
    case 'presence': return { online: [...online].sort() };
    default: return { seq };
  }
}

/** An item as the vectors write it: with the fields of its kind. */
function plain({ from, seq, kind, user, text, at, joined, left, members, reply, edited, deleted, reactions, files, of, off, act, whom }) {
  const who = { from, seq, kind, user, at };
  switch (kind) {
    case 'created': case 'joined': case 'left': return who;
    case 'digest': return { from, seq, kind, joined, left, members, at };
    case 'message': return { ...who, text, ...said({ reply, edited, deleted, reactions, files }) };
    case 'edited': return { ...who, of, ...(text !== null && { text }) };
    case 'deleted': return { ...who, of };
    case 'reacted': return { ...who, of, text, ...said({ off }) };
    case 'did': return { ...who, act, ...said({ whom, text }) };
    default: return { ...who, kind: 'unknown' };
  }
}

let failed = 0;
for (const file of readdirSync(folder).filter(f => f.endsWith('.json') && f !== 'server-frames.json').sort()) {
  for (const script of JSON.parse(readFileSync(join(folder, file), 'utf8')).scripts) {
    try {
      run(script);
      console.log(`ok ${file}: ${script.name}`);
    } catch (error) {
      failed++;
      console.log(`failed ${file}: ${script.name}: ${error.message}`);
    }
  }
}
process.exitCode = failed > 0 ? 1 : 0;
