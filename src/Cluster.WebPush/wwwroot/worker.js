// The service worker of push.js. It is no module, because older versions of Firefox cannot run one here.

const worker = /** @type {ServiceWorkerGlobalScope} */ (/** @type {unknown} */ (self));
const settings = new URL(worker.location.href).searchParams;

/** @typedef {{room: string, kind: string, seq: number, at: number, badge: number, title: string, text: string}} Push */

worker.addEventListener('install', () => worker.skipWaiting());
worker.addEventListener('push', event => {
  const push = event.data?.json();
  event.waitUntil(push.reports ? showReports(push.reports) : show(push));
});
worker.addEventListener('pushsubscriptionchange', event => event.waitUntil(resubscribe()));
worker.addEventListener('notificationclick', event => {
  event.notification.close();
  event.waitUntil(openPage(event.notification.data.fragment));
});

/**
 * Browsers end a subscription whose pushes show nothing. An open page shows its own through this worker, and this replaces it quietly.
 * @param {Push} push
 */
async function show({ room, kind, seq, at, badge, title, text }) {
  const shown = await worker.registration.getNotifications();
  const fragment = `#${new URLSearchParams({ [kind]: kind === 'room' ? room : room.slice(1), message: `${seq}` })}`;
  const options = {
    body: settings.has('markdown') ? withoutMarks(text) : text,
    tag: room,
    timestamp: at,
    icon: settings.get('icon') ?? undefined,
    renotify: shown.some(({ tag, data }) => tag === room && data.seq !== seq),
    data: { fragment, seq },
  };
  await worker.registration.showNotification(title || `${settings.get('text')}`, options);
  // Safari ignores the tag, and would keep the room's earlier notifications.
  for (const earlier of (await worker.registration.getNotifications({ tag: room })).slice(0, -1)) earlier.close();
  await worker.navigator.setAppBadge?.(badge);
}

/** The worker has the user's cookie. With an access token, the subscription is renewed at the page's next visit instead. */
async function resubscribe() {
  const route = settings.get('route');
  if (!route) return;
  const { key } = await (await fetch(route)).json();
  const subscription = await worker.registration.pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: key });
  const reply = await fetch(route, { method: 'PUT', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(subscription) });
  if (!reply.ok) throw new Error(`The new push subscription was rejected with status ${reply.status}.`);
}

/** @param {number} count A click opens the list, which has the moderator's queue. */
const showReports = count =>
  worker.registration.showNotification(`${settings.get('reports')}: ${count}`, {
    tag: 'actor-cluster-reports', icon: settings.get('icon') ?? undefined, data: { fragment: '' },
  });

/** @param {string} text It may be cut off, and the pages' parser is a module. So this drops only the common marks. */
const withoutMarks = text => text
  .replace(/^(#{1,6} |> ?|```.*\n?)/gm, '')
  .replace(/\[([^\]]+)\]\(https?:[^\s)]*\)?/g, '$1')
  .replace(/(?<![^\s(])(\*\*|__|~~|[*_`])(?=\S)(.+?)(?<=\S)\1(?![\p{L}\p{N}])/gu, '$2');

/** @param {string} fragment */
async function openPage(fragment) {
  const page = new URL(fragment, `${settings.get('page')}`);
  const windows = await worker.clients.matchAll({ type: 'window', includeUncontrolled: true });
  const open = windows.find(({ url }) => new URL(url).pathname === page.pathname);
  open?.postMessage({ actorClusterFragment: fragment });
  await (open ? open.focus() : worker.clients.openWindow(page));
}
