// Notifications of the desktop for what somebody says to whoever uses the chat page.

import { t } from './language.js';
import { $ } from './page.js';
import { mentionsUser } from './room/mentions.js';
import { unformatted } from './room/text.js';
import { knownProfiles, nameOf } from './shell/names.js';

const isThere = 'Notification' in window;

export function offerNotifications() {
  $('notify').hidden = !isThere || Notification.permission !== 'default';
  $('notify').addEventListener('click', async () => { $('notify').hidden = await Notification.requestPermission() !== 'default'; });
}

/** Somebody else has said something. In a room only that counts which names one. */
export function notify(room, item, me) {
  if (!document.hidden || $('status').value === 'doNotDisturb') return;
  if (!isThere || Notification.permission !== 'granted' || (room.kind !== 'direct' && !mentionsUser(item.text, me, knownProfiles()))) return;
  try {
    new Notification(t('{name} in {room}', { name: nameOf(item.user), room: room.label }), { body: unformatted(item.text, true), tag: room.key });
  } catch {
    // Some phones let only installed pages do that.
  }
}
