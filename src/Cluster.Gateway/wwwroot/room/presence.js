// Says how available a user is.

/**
 * `show` is a word for the styles: an availability, 'gone', or '' while nothing is known.
 * @param {import('../store/store.js').Store} store
 * @param {string} user
 * @param {import('../text/words.js').Words} words
 */
export function presenceOf({ connection: { presence, profiles } }, user, { t, formats }) {
  const { online, show = '', text, seen = 0 } = presence.people.get(user) ?? {};
  if (online === undefined || profiles.cached(user).bot) return { show: '', words: '' };
  /** @type {Record<string, string>} */
  const names = { available: t('available'), away: t('away'), busy: t('busy'), doNotDisturb: t('not to be disturbed') };
  if (online) return { show, words: [names[show] ?? show, text].filter(Boolean).join(' – ') };
  const format = new Date(seen).toDateString() === new Date().toDateString() ? formats.time : formats.date;
  return { show: 'gone', words: seen ? t('last here {time}', { time: format.format(seen) }) : t('not seen here yet') };
}
