// Subscribes this browser to Web Push, and keeps its notifications and the app's badge current (docs/inbox.md).

/**
 * @typedef {object} PushOptions
 * @property {string} [api] The prefix of `MapClusterApi`.
 * @property {string} [page] The page that a click opens; by default this one.
 * @property {string} [text] What a notification without a message's text says.
 * @property {string} [icon]
 * @property {string} [scope] The scope of an installable app that has no service worker. Chromium sets its badge only then.
 * @property {boolean} [markdown] Whether messages are Markdown, whose marks a notification then leaves out.
 * @property {() => string | Promise<string>} [accessToken] For an application without cookies.
 */

const WORKER = new URL('worker.js', import.meta.url);
const FOLDER = new URL('.', WORKER).href;
const TEXTS = { en: 'New message', de: 'Neue Nachricht', fr: 'Nouveau message', ja: '新着メッセージ' };
const REPORTS = { en: 'Open reports', de: 'Offene Meldungen', fr: 'Signalements en attente', ja: '未対応の報告' };
/** The worker gives this tag to a moderator's notification. */
const REPORTS_TAG = 'actor-cluster-reports';
const ATTEMPTS_MAX = 5;

const isSupported = () => Boolean(navigator.serviceWorker && globalThis.PushManager && globalThis.Notification);
const pause = (/** @type {number} */ ms) => new Promise(resolve => setTimeout(resolve, ms));

/**
 * Call it at each visit of a signed-in user, which renews the subscription. It does not ask for the permission, but waits for it.
 * @param {PushOptions} options
 * @returns {Promise<'subscribed' | 'denied' | 'unsupported'>} Rejects with the reason if the server or the push service refuses.
 */
export async function enablePush(options = {}) {
  addEventListener('actor-cluster-rooms', onRooms);
  if (!isSupported()) return 'unsupported';
  navigator.serviceWorker.addEventListener('message', onMessage);
  navigator.serviceWorker.startMessages();
  while (Notification.permission === 'default') await pause(1000); // Safari has no event for it.
  if (Notification.permission !== 'granted') return 'denied';
  for (let attempt = 1; ; attempt++) {
    try {
      return await subscribe(options);
    } catch (error) {
      if (attempt === ATTEMPTS_MAX || Object(error).isPermanent) throw error;
      await pause(500 * 2 ** attempt);
    }
  }
}

/** Ends the subscription, and clears the notifications and the badge. It needs no sign-in, so a page can call it after a sign-out. */
export async function disablePush() {
  await showUnread([], 0);
  await closeNotifications(() => true);
  try {
    await (await (await findRegistration())?.pushManager.getSubscription())?.unsubscribe();
  } catch (error) {
    console.warn('The push subscription could not be ended.', error); // That must not stop a sign-out.
  }
}

/**
 * Sets the badge, and closes the notifications of what has been read, or all if this page has the focus, because its list is more
 * current than they are. A page with `<actor-cluster-room-list>` need not call it.
 * @param {{room: string, unread: number}[]} rooms The user's list.
 * @param {number} count The number on the badge.
 */
export async function showUnread(rooms, count) {
  // It fails unless the page is installed as an app.
  navigator.setAppBadge?.(count).catch(error => console.debug('This page has no badge.', error));
  const isUnread = (/** @type {string} */ tag) => tag === REPORTS_TAG || rooms.some(({ room, unread }) => room === tag && unread > 0);
  await closeNotifications(tag => document.hasFocus() || !isUnread(tag));
}

/** @param {(tag: string) => boolean} isOutdated */
async function closeNotifications(isOutdated) {
  for (const notification of await (await findRegistration())?.getNotifications() ?? []) {
    if (isOutdated(notification.tag)) notification.close();
  }
}

/** @param {Event} event */
function onRooms(event) {
  const list = Object(event.composedPath()[0]);
  showUnread(list.rooms, list.unreadRooms);
}

/** @param {MessageEvent} event */
function onMessage({ data }) {
  if (typeof data?.actorClusterFragment === 'string') location.hash = data.actorClusterFragment;
}

/** The application may have workers of its own. */
async function findRegistration() {
  const isUsed = isSupported() && Notification.permission === 'granted';
  return (isUsed ? await navigator.serviceWorker.getRegistrations() : []).find(({ active }) => active?.scriptURL.startsWith(`${WORKER}?`));
}

/**
 * @param {PushOptions} options
 * @returns {Promise<'subscribed' | 'unsupported'>}
 */
async function subscribe(options) {
  const offer = await call(options, 'GET');
  if (offer.status === 501) return 'unsupported';
  const { key } = await offer.json();
  const { pushManager } = await register(options);
  const bytes = Uint8Array.from(atob(key.replaceAll('-', '+').replaceAll('_', '/')), character => character.charCodeAt(0));
  const former = await pushManager.getSubscription();
  if (former && `${new Uint8Array(former.options.applicationServerKey ?? new ArrayBuffer(0))}` !== `${bytes}`) await former.unsubscribe();
  await call(options, 'PUT', await pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: bytes }));
  return 'subscribed';
}

/**
 * Returns once the worker is active. It keeps no state, so its settings are in its URL.
 * @param {PushOptions} options
 */
async function register({ page = location.pathname, text, icon, markdown, scope = FOLDER, api, accessToken }) {
  const language = document.documentElement.lang.slice(0, 2).toLowerCase();
  const settings = new URLSearchParams({ page: new URL(page, location.href).href, text: text ?? Object(TEXTS)[language] ?? TEXTS.en });
  settings.set('reports', Object(REPORTS)[language] ?? REPORTS.en);
  if (markdown) settings.set('markdown', '');
  if (icon) settings.set('icon', new URL(icon, location.href).href);
  if (!accessToken) settings.set('route', routeOf(api).href);
  const former = await findRegistration();
  if (former && former.scope !== new URL(scope, location.href).href) await former.unregister();
  const registration = await navigator.serviceWorker.register(`${WORKER}?${settings}`, { scope });
  while (!registration.active) {
    const worker = registration.installing ?? registration.waiting;
    if (!worker) throw new Error('The service worker could not be installed.');
    await new Promise(resolve => worker.addEventListener('statechange', resolve, { once: true }));
  }
  return registration;
}

function routeOf(api = new URL('../../api/chat', FOLDER).href) {
  const url = new URL(api, location.href);
  url.pathname = `${url.pathname.replace(/\/$/, '')}/push`;
  return url;
}

/**
 * @param {PushOptions} options
 * @param {string} method
 * @param {PushSubscription} [subscription]
 */
async function call({ api, accessToken }, method, subscription) {
  const token = await accessToken?.();
  const url = routeOf(api);
  const response = await fetch(url, {
    method,
    headers: { 'Content-Type': 'application/json', ...token && { Authorization: `Bearer ${token}` } },
    body: subscription && JSON.stringify(subscription),
    signal: AbortSignal.timeout(30000),
  });
  if ((response.ok && !response.redirected) || (response.status === 501 && method === 'GET')) return response;
  const isProblem = response.headers.get('Content-Type')?.includes('problem+json');
  const reason = isProblem ? (await response.json()).detail : `${url.pathname} has answered with ${response.status}. `
    + 'The user must be signed in, and the server needs AddClusterWebPush and MapClusterApi.';
  throw Object.assign(new Error(`Web Push is off: ${reason}`), { isPermanent: response.status < 500 && response.status !== 429 });
}
