// What the search can list: the messages with some words, the user's mentions, and the threads that they take part in.

import { unopenedIn } from '../../store/unopened.js';
import { spellingsOf } from '../../text/emoji.js';

/** @import { ClusterClient, SearchPage } from '../../actor-cluster-client.js' */
/** @import { Store } from '../../store/store.js' */
/** @typedef {SearchPage['found'][number] & {isNew?: boolean}} Found */
/** @typedef {{found: Found[], before: number, partial?: boolean}} Page */
/** @typedef {{kind: 'words' | 'mentions' | 'threads', text: string, ask: (before?: number) => Promise<Page>}} Query */

const FOUND_MAX = 50;
/** The threads are those of this many pages of the newest mentions. */
const THREAD_PAGES = 5;

/**
 * An emoji may have been sent as such or as its short code, and the server knows neither as the other.
 * @param {Store} store
 * @param {string} text
 * @param {Parameters<ClusterClient['search']>[1]} options
 * @returns {Query}
 */
export function wordsQuery(store, text, options) {
  /** The spellings that have more results, with their cursors. @type {{spelling: string, before?: number}[]} */
  let open = [];
  const ask = async (/** @type {number | undefined} */ continues) => {
    const asked = continues ? open : (await spellingsOf(text)).map(spelling => ({ spelling, before: undefined }));
    const pages = await Promise.all(asked.map(({ spelling, before }) =>
      store.connection.client.search(spelling, { ...options, before, limit: FOUND_MAX })));
    open = asked.map(({ spelling }, index) => ({ spelling, before: pages[index].before })).filter(({ before }) => before);
    const found = [...new Map(pages.flatMap(page => page.found).map(one => [`${one.item.seq} ${one.room}`, one])).values()];
    if (pages.length > 1) found.sort((one, other) => other.item.at - one.item.at);
    return { found, before: open[0]?.before ?? 0, partial: pages.some(({ partial }) => partial) };
  };
  return { kind: 'words', text, ask };
}

/**
 * @param {Store} store
 * @returns {Query}
 */
export const mentionsQuery = store =>
  ({ kind: 'mentions', text: '', ask: before => store.connection.client.mentions({ before, limit: FOUND_MAX }) });

/**
 * Lists the newest reply of each thread, the new ones first. A reply mentions those who take part in its thread.
 * @param {Store} store
 * @returns {Query}
 */
export function threadsQuery(store) {
  const ask = async () => {
    const { client, list } = store.connection;
    /** @type {Map<string, Found>} */
    const threads = new Map();
    let page = /** @type {SearchPage | undefined} */ (undefined);
    for (let asked = 0; asked < THREAD_PAGES && (!page || page.before); asked++) {
      page = await client.mentions({ before: page?.before, limit: 100 });
      for (const { room, item } of page.found) {
        const key = `${item.reply} ${room}`;
        if (!item.reply || threads.has(key) || list.conceals(item.user)) continue;
        const isNew = item.seq > (list.all.get(room)?.position ?? Infinity) || unopenedIn(store, room).includes(item.reply);
        threads.set(key, { room, item, isNew });
      }
    }
    const found = [...threads.values()].sort((one, other) => Number(other.isNew) - Number(one.isNew));
    return { found, before: 0, partial: Boolean(page?.before) };
  };
  return { kind: 'threads', text: '', ask };
}
