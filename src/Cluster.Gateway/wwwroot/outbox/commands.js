// The rules of the queue's entries: which replaces which, and which waits for which.
// Apart from messages, each command sets a value. So the last one wins, and a repeat is harmless.

/** @import { ClusterClient, NotifyLevel } from '../actor-cluster-client.js' */
/** @import { Entry, MessageEntry } from './queue.js' */
/**
 * @typedef {'edit' | 'delete' | 'react' | 'pinMessage' | 'unpinMessage' | 'stopMessage' | 'read' | 'notify'
 *   | 'join' | 'create' | 'leave' | 'do' | 'block' | 'status'} CommandKind
 */
/**
 * @typedef {object} Fields Those of the protocol.
 * @property {number} [seq]
 * @property {string} [text]
 * @property {{}} [data]
 * @property {boolean} [off]
 * @property {NotifyLevel | 'default'} [level]
 * @property {number} [until]
 * @property {number} [upTo]
 * @property {number} [newest]
 * @property {string} [title]
 * @property {string} [topic]
 * @property {boolean} [sharedHistory]
 * @property {boolean} [unowned]
 * @property {string} [act]
 * @property {string} [whom]
 * @property {string} [show]
 * @property {boolean} [keepShow]
 * @property {boolean} [keepText]
 * @property {{seq: number, at: number}} [asOf]
 * @property {number} [seenSeq]
 * @property {number} [seenAt]
 */
/**
 * @typedef {object} Command
 * @property {CommandKind} kind
 * @property {Fields} fields
 * @property {boolean} [isVisit] A join that an element makes because it shows the room for the first time.
 */

/**
 * @param {Entry} entry
 * @returns {entry is MessageEntry}
 */
export const isMessage = entry => !entry.command;

/** @param {Pick<Entry, 'command' | 'isWithdrawn'>} entry Returns whether it is neither shown, counted nor reported. */
export const isQuiet = ({ command, isWithdrawn }) => command?.kind === 'read' || command?.isVisit === true || isWithdrawn === true;

/** @param {Entry} entry */
export const opensRoom = ({ command }) => command?.kind === 'join' || command?.kind === 'create';

/** @param {Entry} entry */
export const changesMembership = entry => opensRoom(entry) || entry.command?.kind === 'leave';

/** @param {Pick<Entry, 'rejection'>} entry */
export const mayHaveArrived = ({ rejection }) => ['ClientReset', 'Outdated'].includes(rejection?.code ?? '');

/** @param {Command} command Returns what it sets within its room. */
function targetOf({ kind, fields: { seq, text, level, act, whom, keepShow, keepText } }) {
  switch (kind) {
    case 'read': return kind;
    case 'react': return `${kind} ${seq} ${text}`;
    case 'unpinMessage': return `pinMessage ${seq}`;
    case 'notify': return `${kind} ${level ? 'level' : 'until'}`;
    default: return [kind, seq, act, whom, keepShow, keepText].join(' ');
  }
}

/**
 * Each page keeps its own read position, because a restore of the database may have voided that of another.
 * @param {string} page
 * @param {Entry} entry
 */
export function isReadOf(page, entry) { return entry.command?.kind === 'read' && entry.page === page; }

/**
 * A command that is on its way may still take effect, so a newer one must follow it instead. Read positions never move back.
 * @param {Entry} newer
 * @param {Entry} older
 * @param {string} page The one that adds the newer entry.
 */
export function replaces(newer, older, page) {
  if (newer.key === older.key) return true;
  if (!newer.command || !older.command || newer.room !== older.room) return false;
  if (older.command.kind === 'read' ? !isReadOf(page, older) : !older.rejection && older.wasSent) return false;
  if (newer.command.kind === 'join' && older.command.kind === 'leave') return true;
  return targetOf(newer.command) === targetOf(older.command) && (Boolean(older.rejection) || !changesMembership(older));
}

/** @param {Entry} entry An upload holds up the room's later messages, but not a reaction. */
function laneOf({ room, command }) {
  const { kind = 'say', fields: { seq } = {} } = command ?? {};
  return `${room}\n${['read', 'notify'].includes(kind) ? kind : seq ?? ''}`;
}

/**
 * Returns the entries that need not wait for an earlier one. A change of membership keeps its place among all of its room.
 * @param {Entry[]} waiting In order.
 */
export function firstInLine(waiting) {
  const [lanes, rooms, heldRooms] = [new Set(), new Set(), new Set()];
  return waiting.filter(entry => {
    const isFirst = changesMembership(entry) ? !rooms.has(entry.room) : !heldRooms.has(entry.room) && !lanes.has(laneOf(entry));
    lanes.add(laneOf(entry));
    rooms.add(entry.room);
    if (changesMembership(entry)) heldRooms.add(entry.room);
    return isFirst;
  });
}

/**
 * Whether a rejection says that the value is already as the user wants it.
 * @param {Command} command
 * @param {string} code
 * @param {boolean} isRepeat
 */
export const isDoneAlready = ({ kind }, code, isRepeat) =>
  (kind === 'delete' && code === 'NoSuchMessage') || (isRepeat && ['RoomExists', 'NobodyThere'].includes(code));

/**
 * The command that brings a stored message to what its user has made of it meanwhile, if any.
 * Another page may edit it before learning that it is on its way, which only the text then shows.
 * @param {MessageEntry} entry
 * @param {Pick<Fields, 'seq' | 'asOf'>} target
 * @returns {Command | null}
 */
export function followUpOf({ draft: { text, data }, sentText = text, isRevised, isWithdrawn }, target) {
  if (isWithdrawn) return { kind: 'delete', fields: target };
  return isRevised || sentText !== text ? { kind: 'edit', fields: { ...target, text, data } } : null;
}

/**
 * By this item the server tells whether a restore has given the number of a command's target to another message.
 * @param {ClusterClient} client
 * @param {string} room
 */
export function lastSeenIn(client, room) {
  const { seenSeq, seenAt } = client.seenIn(room);
  return seenSeq && seenAt ? { seq: seenSeq, at: seenAt } : undefined;
}
