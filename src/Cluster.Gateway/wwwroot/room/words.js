// The room view's texts in one language. A catalog maps each English text to its translation.
// In a text, {name} stands for a value, and "one|many" gives the forms for a `count` of one and for any other.

import de from './languages/de.js';
import fr from './languages/fr.js';
import ja from './languages/ja.js';

/** @typedef {ReturnType<typeof wordsFor>} Words */

/** @type {Map<string, Record<string, string>>} */
const CATALOGS = new Map(Object.entries({ en: {}, de, fr, ja }));

/** @param {string} tag */
const primaryOf = tag => tag.toLowerCase().split(/[-_]/)[0];
const preferredTags = () => globalThis.navigator?.languages ?? [];

/**
 * The language of the nearest `lang` attribute, else the first of the browser's that has a catalog.
 * @param {Element} element
 * @returns {string}
 */
export function languageOf(element) {
  const tag = element.closest('[lang]')?.getAttribute('lang');
  const root = element.getRootNode();
  if (!tag && root instanceof ShadowRoot) return languageOf(root.host);
  return primaryOf(tag || (preferredTags().find(preferred => CATALOGS.has(primaryOf(preferred))) ?? 'en'));
}

/**
 * The catalog's entries for the server's error codes.
 * @param {string} language
 */
export const errorsIn = language => Object.entries(CATALOGS.get(language) ?? {}).filter(([text]) => text.startsWith('error '));

/** @param {string} tag A language without a catalog gets English. */
export function wordsFor(tag) {
  const language = CATALOGS.has(primaryOf(tag)) ? primaryOf(tag) : 'en';
  const catalog = new Map(Object.entries(CATALOGS.get(language) ?? {}));
  /** How dates and numbers are written. The browser's settings add the region. */
  const locale = preferredTags().find(preferred => primaryOf(preferred) === primaryOf(tag)) ?? language;
  const plurals = new Intl.PluralRules(language);

  /**
   * A text whose values may be nodes, as children for `append`.
   * @template {Node | string | number} Value
   * @param {string} text In English.
   * @param {Record<string, Value>} values
   * @returns {(string | Exclude<Value, number>)[]}
   */
  function tNodes(text, values) {
    const forms = (catalog.get(text) ?? text).split('|');
    const form = forms.length > 1 && plurals.select(Number(values.count)) !== 'one' ? forms[1] : forms[0];
    return form.split(/\{(\w+)\}/).map((part, index) => {
      const value = index % 2 === 0 ? part : values[part];
      return typeof value === 'number' ? value.toLocaleString(locale) : /** @type {string | Exclude<Value, number>} */ (value);
    });
  }

  /**
   * @param {string} text In English.
   * @param {Record<string, string | number>} [values]
   */
  const t = (text, values = {}) => tNodes(text, values).join('');

  /**
   * The server's messages are English, so other languages translate the error's code.
   * @param {{code: string, message: string}} failure
   */
  function explain({ code, message }) {
    if (code === 'NoUser') return t('You are not signed in.');
    if (code === 'OtherUser') return t('Another user has signed in.');
    if (code === 'ClientReset') return t('The connection was lost. Check whether this has arrived before you try again.');
    if (code === 'Outdated') return t('This has waited for a day. Check whether it has arrived before you try again.');
    return catalog.get(`error ${code}`) ?? message;
  }

  const formats = {
    day: new Intl.DateTimeFormat(locale, { dateStyle: 'full' }),
    time: new Intl.DateTimeFormat(locale, { hour: '2-digit', minute: '2-digit' }),
    date: new Intl.DateTimeFormat(locale, { dateStyle: 'short' }),
    short: new Intl.DateTimeFormat(locale, { dateStyle: 'short', timeStyle: 'short' }),
    moment: new Intl.DateTimeFormat(locale, { dateStyle: 'medium', timeStyle: 'medium' }),
  };
  return { language, locale, formats, t, tNodes, explain };
}
