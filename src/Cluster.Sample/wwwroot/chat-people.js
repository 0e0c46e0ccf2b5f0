// How people are, as the cluster tells the chat page.

import { locale, t } from './language.js';

const WORDS = { available: t('available'), away: t('away'), busy: t('busy'), doNotDisturb: t('not to be disturbed') };
const isSameDay = (one, other) => new Date(one).toDateString() === new Date(other).toDateString();

export class People {
  #store;

  constructor(store) { this.#store = store; }

  /** Watches these and no others. */
  watch(users) { this.#store.watch(this, users); }

  /** {show, words}: how somebody is, in one word for the page's colours and in some for its readers. */
  of(user) {
    const { online, show, text, seen } = this.#store.connection.presence.people.get(user) ?? {};
    if (online === undefined) return { show: 'gone', words: '' };
    if (online) return { show, words: [WORDS[show] ?? show, text].filter(Boolean).join(' – ') };
    const when = new Date(seen ?? 0);
    return { show: 'gone', words: seen ? t('last here {time}', { time: isSameDay(seen, Date.now()) ? when.toLocaleTimeString(locale, { timeStyle: 'short' }) : when.toLocaleDateString(locale) }) : t('not seen here yet') };
  }
}
