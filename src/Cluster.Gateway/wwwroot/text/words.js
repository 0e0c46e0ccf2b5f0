// The SDK's texts in one language. A catalog maps each English text to its translation.
// In a text, {name} stands for a value. A translation may have a form for each plural category of `count`.

import { Signal } from '../store/signal.js';
import de from './languages/de.js';
import en from './languages/en.js';
import fr from './languages/fr.js';
import ja from './languages/ja.js';

/** @import { Translation } from '../actor-cluster-texts.js' */
/** @typedef {ReturnType<typeof createWords>} Words */

/** By the language's tag in lower case. @type {Map<string, Map<string, Translation>>} */
const catalogs = new Map(Object.entries({ en, de, fr, ja }).map(([tag, texts]) => [tag, new Map(Object.entries(texts))]));
/** @type {Map<string, Words>} */
const cache = new Map();
/** Firefox does not tell a locale's direction. */
const RIGHT_TO_LEFT = ['Adlm', 'Arab', 'Hebr', 'Nkoo', 'Rohg', 'Syrc', 'Thaa'];

const NAMED_MAX = 3;

/** Raised when a catalog has changed. */
export const textsSignal = new Signal();

/** @param {string} tag Returns it, and then ever less specific tags. */
const chainOf = tag => tag.trim().toLowerCase().split(/[-_]/).map((_, index, parts) => parts.slice(0, parts.length - index).join('-'));
const preferredTags = () => globalThis.navigator?.languages ?? [];
/** @param {string} text */
const valuesIn = text => text.match(/\{\w+\}/g) ?? /** @type {string[]} */ ([]);

/** The first of the browser's languages that has a catalog. */
export const preferredLanguage = () => preferredTags().find(tag => chainOf(tag).some(one => catalogs.has(one))) ?? 'en';

/**
 * A catalog's entries for the server's error codes.
 * @param {string} language
 */
export const errorsIn = language =>
  /** @type {[string, string][]} */ ([...catalogs.get(language) ?? []].filter(([text]) => text.startsWith('error ')));

/**
 * Returns the English texts that the language still lacks. An entry that cannot be used is reported, and left out.
 * @param {string} language
 * @param {Record<string, Translation>} texts
 */
export function addTexts(language, texts) {
  const [tag] = chainOf(language);
  Intl.getCanonicalLocales(tag); // It throws for a malformed tag.
  const catalog = catalogs.get(tag) ?? new Map();
  catalogs.set(tag, catalog);
  for (const [text, translation] of Object.entries(texts)) {
    const fault = faultOf(text, translation);
    if (fault) console.warn(`ActorCluster ignores the text ${JSON.stringify(text)} of '${language}': ${fault}`);
    else catalog.set(text, translation);
  }
  cache.clear();
  textsSignal.raise();
  const isTranslated = (/** @type {string} */ text) => chainOf(tag).some(one => one === 'en' || catalogs.get(one)?.has(text));
  return Object.keys(de).filter(text => !isTranslated(text));
}

/**
 * Adds the texts of a part that is loaded later. Those that the application has given stay.
 * @param {string} tag
 * @param {Record<string, Translation>} texts
 */
export function addDefaultTexts(tag, texts) { catalogs.set(tag, new Map([...Object.entries(texts), ...catalogs.get(tag) ?? []])); }

/**
 * @param {string} text
 * @param {Translation} translation
 */
function faultOf(text, translation) {
  if (!Object.hasOwn(de, text) && !/^(error|reports:) /.test(text)) return 'there is no such English text.';
  const forms = typeof translation === 'string' ? [translation] : [translation?.other, ...Object.values(translation ?? {})];
  if (forms.some(form => typeof form !== 'string' || form === '')) return "give a text, or plural forms that include 'other'.";
  const unknown = forms.flatMap(valuesIn).find(value => !valuesIn(text).includes(value));
  return unknown ? `the English text has no ${unknown}.` : '';
}

/** @param {string} tag A text that the language lacks is English. */
export function wordsFor(tag) {
  const words = cache.get(tag) ?? createWords(tag);
  cache.set(tag, words);
  return words;
}

/** @param {string} tag */
function createWords(tag) {
  const chain = [...chainOf(tag), 'en'].filter(one => catalogs.has(one));
  const [language] = chain;
  /** How dates and numbers are written. The browser's settings add the region. */
  const locale = preferredTags().find(preferred => chainOf(preferred).includes(chainOf(tag).at(-1) ?? '')) ?? language;
  const plurals = new Map(chain.map(one => [one, new Intl.PluralRules(one)]));

  /**
   * @param {string} text
   * @param {number} count
   */
  function formOf(text, count) {
    const source = chain.find(one => catalogs.get(one)?.has(text)) ?? 'en';
    const translation = catalogs.get(source)?.get(text) ?? text;
    const category = plurals.get(source)?.select(count) ?? 'other';
    if (typeof translation !== 'string') return translation[category] ?? translation.other;
    const [one, other = one] = text.includes('|') ? translation.split('|') : [translation];
    return category === 'one' ? one : other;
  }

  /**
   * A text whose values may be nodes, as children for `append`.
   * @template {Node | string | number} Value
   * @param {string} text In English. "one|many" gives the forms for a `count` of one and for any other.
   * @param {Record<string, Value>} values
   * @returns {(string | Exclude<Value, number>)[]}
   */
  function tNodes(text, values) {
    return formOf(text, Number(values.count)).split(/\{(\w+)\}/).map((part, index) => {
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
   * Says why something has failed, in words for users.
   * @param {{code: string, message: string}} failure
   */
  function explain({ code, message }) {
    switch (code) {
      case 'NoUser': return t('You are not signed in.');
      case 'OtherUser': return t('Another user has signed in.');
      case 'Expired': return t('Your sign-in has expired.');
      case 'Unreachable': return t('The chat server cannot be reached.');
      case 'Disposed': return t('The chat was closed.');
      case 'ForeignOrigin':
      case 'BadVersion': return t('The chat is not set up for this page. Tell its administrator.');
      case 'TooManyWaiting': return t('Too much has not been sent yet. Wait for the connection, or discard what was rejected.');
      case 'ClientReset': return t('The connection was lost. Check whether this has arrived before you try again.');
      case 'Outdated': return t('This has waited for a day. Check whether it has arrived before you try again.');
    }
    // A proxy that rejects an upload gives only its status.
    const key = `error ${code === '413' ? 'FileTooLarge' : /^5\d\d$/.test(code) ? 'Unavailable' : code}`;
    return chain.some(one => catalogs.get(one)?.has(key)) ? t(key) : message;
  }

  /**
   * Names up to three users, and counts the others.
   * @param {string[]} users
   * @param {(user: string) => string} nameOf
   */
  function listOf(users, nameOf) {
    const named = users.slice(0, users.length > NAMED_MAX ? NAMED_MAX - 1 : NAMED_MAX).map(nameOf);
    const count = users.length - named.length;
    return formats.list.format(count > 0 ? [...named, t('{count} other|{count} others', { count })] : named);
  }

  const formats = {
    list: new Intl.ListFormat(locale),
    day: new Intl.DateTimeFormat(locale, { dateStyle: 'full' }),
    time: new Intl.DateTimeFormat(locale, { timeStyle: 'short' }),
    date: new Intl.DateTimeFormat(locale, { dateStyle: 'short' }),
    short: new Intl.DateTimeFormat(locale, { dateStyle: 'short', timeStyle: 'short' }),
    moment: new Intl.DateTimeFormat(locale, { dateStyle: 'medium', timeStyle: 'medium' }),
  };
  const isRightToLeft = RIGHT_TO_LEFT.includes(new Intl.Locale(language).maximize().script ?? '');
  return { language, locale, isRightToLeft, formats, t, tNodes, explain, listOf };
}
