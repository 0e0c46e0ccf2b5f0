// How people are, as the cluster tells the chat page.

import { locale, t } from './language.js';

const WATCHED_MAX = 1000;
const WORDS = { available: t('available'), away: t('away'), busy: t('busy'), doNotDisturb: t('not to be disturbed') };
const isSameDay = (one, other) => new Date(one).toDateString() === new Date(other).toDateString();

export class People {
  #client;
  #watched = '';

  constructor(client) {
    this.#client = client;
    /** user: {online, show, text, seen}. */
    this.all = new Map();
    /** (people): they are otherwise now. */
    this.onChange = () => {};
    client.onPeople = people => {
      for (const person of people) this.all.set(person.user, person);
      this.onChange(people);
    };
  }

  /** Watches these and no others. again: the connection is a new one. */
  watch(users, { again = false } = {}) {
    const all = [...new Set(users)].slice(0, WATCHED_MAX).sort();
    const names = JSON.stringify(all);
    if (names === this.#watched && !again) return;
    this.#watched = names;
    return this.#client.watch(all).catch(() => {}); // After the next welcome it is said again.
  }

  /** {show, words}: how somebody is, in one word for the page's colours and in some for its readers. */
  of(user) {
    const { online, show, text, seen } = this.all.get(user) ?? {};
    if (online === undefined) return { show: 'gone', words: '' };
    if (online) return { show, words: [WORDS[show] ?? show, text].filter(Boolean).join(' – ') };
    const when = new Date(seen ?? 0);
    return { show: 'gone', words: seen ? t('last here {time}', { time: isSameDay(seen, Date.now()) ? when.toLocaleTimeString(locale, { timeStyle: 'short' }) : when.toLocaleDateString(locale) }) : t('not seen here yet') };
  }
}
