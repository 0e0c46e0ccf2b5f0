// Shows a notification. A service worker's never replaces a page's, so with Web Push the page shows its own through that worker.

/** @typedef {{close: () => unknown}} Card */

/**
 * @param {string} title
 * @param {{body?: string, room: string, seq: number, fragment: string}} content
 * @param {() => void} open Called for a click on the page's own notification. The worker opens the fragment instead.
 * @returns {Promise<Card>}
 */
export async function showCard(title, { body, room: tag, seq, fragment }, open) {
  const registrations = await navigator.serviceWorker?.getRegistrations() ?? [];
  const worker = registrations.find(({ active }) => /\/worker\.js\?page=.*&reports=/.test(active?.scriptURL ?? ''));
  if (!worker) return Object.assign(new Notification(title, Object({ body, tag, renotify: true })), { onclick: open });
  const shown = async () => (await worker.getNotifications({ tag })).filter(({ data }) => data?.seq === seq);
  if ((await shown()).length === 0) await worker.showNotification(title, Object({ body, tag, renotify: true, data: { fragment, seq } }));
  return { close: async () => (await shown()).forEach(card => card.close()) };
}
