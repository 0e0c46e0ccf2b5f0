// The desktop notifications of the chat page. They are the SDK's, with the sample's calls and "Do not disturb".

import { t } from './language.js';
import { $ } from './page.js';
import { enablePush } from './push.js';
import { Notifications, permission } from './room/inbox/notifications.js';
import { conferenceOf, isHandled } from './rooms/news.js';
import { byId } from './shell/controls.js';
import { words } from './shell/names.js';

export const isUndisturbed = () => byId('status', HTMLSelectElement).value === 'doNotDisturb';

/**
 * @param {import('./store/store.js').Store} store
 * @param {(room: string, seq: number) => unknown} open
 */
export function offerNotifications(store, open) {
  const buttons = [$('notify'), $('allow-notifications')];
  const draw = () => buttons.forEach(button => { button.hidden = permission() !== 'default'; });
  for (const button of buttons) button.addEventListener('click', () => Notification.requestPermission().then(draw));
  draw();
  // With ?user=, several users share a browser, and none of them ever signs out.
  if (!new URLSearchParams(location.search).has('user')) {
    enablePush({ api: 'api/chat', icon: 'icon.png', markdown: true })
      .catch(error => console.warn('Only an open page will notify you.', error));
  }
  return new Notifications(store, {
    words, hasMarkdown: true, open, isUndisturbed,
    describe: (message, others) =>
      (conferenceOf(message) ? !isHandled(message, others, store.user) && t('A call has been started.') : undefined),
  });
}
