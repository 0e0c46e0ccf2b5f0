// Notifications of the desktop for what somebody says to whoever uses the chat page.

import { t } from './language.js';
import { $ } from './page.js';
import { isFor } from './rooms/message-text.js';
import { nameOf } from './shell/names.js';

const isThere = 'Notification' in window;

export function offerNotifications() {
  $('notify').hidden = !isThere || Notification.permission !== 'default';
  $('notify').addEventListener('click', async () => { $('notify').hidden = await Notification.requestPermission() !== 'default'; });
}

/** Somebody else has said something. In a room only that counts which names one. */
export function notify(room, item, me) {
  if (!document.hidden || $('status').value === 'doNotDisturb') return;
  if (!isThere || Notification.permission !== 'granted' || (room.kind !== 'direct' && !isFor(item.text, me))) return;
  try {
    new Notification(t('{name} in {room}', { name: nameOf(item.user), room: room.label }), { body: item.text, tag: room.key });
  } catch {
    // Some phones let only installed pages do that.
  }
}
