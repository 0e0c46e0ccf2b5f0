// Keeps what the user is writing in the browser's storage, for a reload and for other tabs, until they sign out.

const PREFIX = 'draft ';
/** Drafts beyond these limits last only as long as their page, so that the storage has room for the page's settings. */
const DRAFTS_MAX = 100;
const CHARACTERS_MAX = 20_000;

const storedKeys = () => Object.keys(localStorage).filter(key => key.startsWith(PREFIX));

/**
 * @param {string} user
 * @returns {import('./room/drafts.js').DraftStore}
 */
export function draftStoreOf(user) {
  const keyOf = (/** @type {string} */ place) => `${PREFIX}${user}\n${place}`;
  return {
    read: place => localStorage.getItem(keyOf(place)),
    watch: changed => addEventListener('storage', ({ key }) => key?.startsWith(PREFIX) && changed()),
    write(place, value) {
      localStorage.removeItem(keyOf(place));
      if (value === null) return true;
      if (value.length > CHARACTERS_MAX || storedKeys().length >= DRAFTS_MAX) return false;
      try {
        localStorage.setItem(keyOf(place), value);
        return true;
      } catch {
        return false;
      }
    },
  };
}

export function forgetDrafts() {
  for (const key of storedKeys()) localStorage.removeItem(key);
}
