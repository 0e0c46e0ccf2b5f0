// The desktop notifications of the chat page.

import { t } from './language.js';
import { $ } from './page.js';
import { Changes } from './room/changes.js';
import { isAttended } from './room/dom.js';
import { levelOf } from './room/inbox/notify-choice.js';
import { mentionsUser } from './room/mentions.js';
import { lastSeqOf } from './room/read-position.js';
import { unformatted } from './room/text.js';
import { CALL_TYPE } from './rooms/calls.js';
import { byId } from './shell/controls.js';
import { knownProfiles, nameOf } from './shell/names.js';

/** @import { Item, OwnRoom } from './actor-cluster-client.js' */
/** @typedef {{key: string, kind: string, label: string, read: number, entry: OwnRoom}} Room */

/** By then another tab or device has reported what the user reads there. */
const DELAY_MS = 3000;
const BURST_MAX = 20;

const permission = () => globalThis.Notification?.permission;

/** The messages whose notification is due soon, by the room's key. @type {Map<string, Item[]>} */
const bursts = new Map();

export function offerNotifications() {
  const buttons = [$('notify'), $('allow-notifications')];
  const draw = () => buttons.forEach(button => { button.hidden = permission() !== 'default'; });
  for (const button of buttons) button.addEventListener('click', () => Notification.requestPermission().then(draw));
  draw();
}

/**
 * @param {Room} room
 * @param {Item} item Another user's message.
 * @param {string} me
 */
export function wantsNotice(room, { at, text }, me) {
  const level = byId('status', HTMLSelectElement).value === 'doNotDisturb' ? 'none' : levelOf(room.entry, at);
  return level === 'all' || (level === 'mentions' && mentionsUser(text ?? '', me, knownProfiles()));
}

/**
 * Notifies the user of a message that stays unread while they work elsewhere. A burst gives one notification.
 * @param {Room} room
 * @param {Item} item
 * @param {(seq: number) => unknown} open
 */
export function notify(room, item, open) {
  if (permission() !== 'granted') return;
  nameOf(item.user); // Requests the display name in time.
  const burst = bursts.get(room.key);
  bursts.set(room.key, [...burst ?? [], { ...item, kind: 'message', seq: item.of ?? item.seq, endSeq: item.seq }].slice(-BURST_MAX));
  if (burst) return;
  setTimeout(() => {
    const last = bursts.get(room.key)?.findLast(message => !message.deleted);
    bursts.delete(room.key);
    if (last && lastSeqOf(last) > room.read && !isAttended()) show(room, last, open);
  }, DELAY_MS);
}

/**
 * Applies edits and deletions to the notifications that are due.
 * @param {Room} room
 * @param {Item[]} items
 */
export function reviseNotifications({ key }, items) {
  const burst = bursts.get(key);
  if (burst) for (const item of items) new Changes().take(item, burst);
}

/** @param {Room} room The user has lost it. */
export function dropNotifications({ key }) { bursts.delete(key); }

/**
 * @param {Room} room
 * @param {Item} item
 * @param {(seq: number) => unknown} open
 */
function show({ key, kind, label }, { user, text, type, files, seq }, open) {
  const title = kind === 'direct' ? nameOf(user) : t('{name} in {room}', { name: nameOf(user), room: label });
  const body = type === CALL_TYPE ? t('A call has been started.') : unformatted(text ?? '', true) || files?.[0]?.name;
  const options = { body, tag: key, renotify: true };
  try {
    const notification = new Notification(title, options);
    notification.onclick = () => {
      focus();
      notification.close();
      open(seq);
    };
  } catch (error) {
    console.warn('This browser shows notifications only for installed pages.', error);
  }
}
