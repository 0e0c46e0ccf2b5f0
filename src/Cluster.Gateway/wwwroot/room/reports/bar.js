// What a list shows of reports: the way to a moderator's queue, and the decisions that the user has not closed yet.

import { Shelf, prefixOf } from '../../outbox/shelf.js';
import { button, element, setText } from '../dom.js';
import { iconButton } from '../icons.js';
import { addStyles, placeOf } from './parts.js';
import { Queue } from './queue.js';

/** @import { OpenReport, ReportOutcome } from '../../actor-cluster-client.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Words } from '../../text/words.js' */

/** Nothing tells an admin of a new report, because only the policy knows who is one, nor an open queue of a deletion or an erasure. */
const POLL_MS = 15000;
/** Only this browser knows what was closed, so another one shows no older decisions than this. */
const SHOWN_MS = 14 * 24 * 60 * 60 * 1000;

/**
 * @param {Element} list The bar is placed after it.
 * @param {Store} store
 * @param {Words} words
 * @param {(room: string, seq: number) => unknown} open
 * @param {AbortSignal} [signal] Ends its queries.
 */
export function addReportsBar(list, store, words, open, signal) {
  if (signal?.aborted) return;
  const { t } = words;
  const count = element('span', { part: 'open-reports', class: 'mentions' });
  const outcomes = element('div', { role: 'status' });
  const opener = button(t('reports: Open reports'), () => {
    queue = new Queue(opener, store, words, { open, decided: refresh });
    queue.show(reports);
    refresh();
  }, { class: 'open-reports', hidden: '' });
  /** @type {Queue | undefined} */
  let queue;
  /** @type {OpenReport[]} */
  let reports = [];
  /** @type {Promise<void> | null} */
  let next = null;
  let running = Promise.resolve();
  let timer = 0;
  let drawn = '';

  /** Resolves once a query that began after this call has ended. */
  function refresh() {
    return next ??= running.then(() => {
      next = null;
      return running = read();
    });
  }

  async function read() {
    const { connection } = store;
    const { client, profiles } = connection;
    clearTimeout(timer);
    if (signal?.aborted) return;
    try {
      const [page, { decisions }] = await Promise.all([client.reports({ limit: 100 }), client.decisions()]);
      const unseen = decisions.filter(({ at }) => at > Math.max(closedAt().read('') ?? 0, Date.now() - SHOWN_MS));
      for (const user of [...page.reports.flatMap(one => [one.user, one.reporter]), ...unseen.map(one => one.user)]) profiles.want(user);
      await profiles.loaded();
      ({ reports } = page);
      opener.hidden = page.open === 0;
      setText(count, `${page.open}`);
      if (queue?.isOpen) queue.show(reports);
      draw(unseen);
      if (page.admin || queue?.isOpen) timer = setTimeout(refresh, POLL_MS);
    } catch (error) {
      connection.warn('The reports could not be read.', error);
    }
  }

  const closedAt = () => new Shelf(store.settings.storage, prefixOf('decisions', store.settings.scope, store.user));

  /** @param {ReportOutcome[]} unseen The newest comes first. */
  function draw(unseen) {
    const texts = [...new Set(unseen.map(outcome => textOf(outcome, store, words)))];
    const close = () => {
      closedAt().write('', unseen[0].at);
      draw([]);
    };
    if (drawn === (drawn = `${unseen[0]?.at} ${texts}`)) return;
    outcomes.replaceChildren(...texts.length === 0 ? [] : [element('div', { part: 'outcome', class: 'outcome' },
      element('div', {}, ...texts.map(text => element('p', {}, text))), iconButton('x', t('Close'), close))]);
  }

  /** @type {import('../../store/store.js').StoreListener} */
  const listener = {
    onRooms: refresh,
    onConnection({ state }) {
      if (state === 'connected') store.connection.client.defer(refresh);
      if (state !== 'ended') return;
      opener.hidden = true; // The user may have signed out.
      queue?.show(reports = []);
      draw([]);
    },
  };
  opener.append(count);
  addStyles(list);
  list.after(element('div', { class: 'reports' }, outcomes, opener));
  store.listeners.add(listener);
  signal?.addEventListener('abort', () => store.listeners.delete(listener));
  refresh();
}

/**
 * @param {ReportOutcome} outcome
 * @param {Store} store
 * @param {Words} words
 */
function textOf(outcome, { connection: { profiles } }, words) {
  const { t } = words;
  const { report, upheld, ban, remove, reason, item } = outcome;
  const values = { name: profiles.nameOf(outcome.user, words), room: placeOf(outcome, profiles, words) };
  if (report && upheld) return t('reports: A moderator has acted on your report of {name}.', values);
  if (report) return t('reports: A moderator has checked your report of {name}, and took no action.', values);
  return [
    remove ? t('reports: Your messages in {room} and in its moderator’s other rooms were deleted.', values)
      : outcome.delete
        && `${t('reports: A report of your message in {room} was upheld. It is deleted.', values)} ${item?.text ? `“${item.text}”` : ''}`,
    ban && (remove ? t('reports: You are banned from the rooms concerned.') : t('reports: You are banned from {room}.', values)),
    reason && t('reports: Reason: {reason}', { reason }),
  ].filter(Boolean).join(' ');
}
