// The language of a page, which the browser's settings choose. A catalog maps each English text to its translation.
// In a text, {name} stands for a value, and "one|many" gives the forms for a `count` of one and for any other.

const KNOWN = ['en', 'de', 'fr', 'ja'];
const TRANSLATED_ATTRIBUTES = ['aria-label', 'placeholder', 'title'];

/** @type {Map<string, string>} */
let catalog = new Map();

/** The first of the browser's languages that is known, with its region, which decides how dates and numbers are written. */
export const locale = globalThis.navigator?.languages?.find(tag => KNOWN.includes(tag.toLowerCase().split('-')[0])) ?? 'en';
const language = locale.toLowerCase().split('-')[0];
const plurals = new Intl.PluralRules(language);

/**
 * Loads the catalog, and translates what the page has so far. Call it before any text of a user is on the page.
 * Without the catalog, the page stays English.
 * @param {(language: string) => string} urlOf
 * @param {(language: string) => [string, string][]} [sharedOf] Further entries.
 */
export async function translatePage(urlOf, sharedOf = () => []) {
  if (language === 'en') return;
  try {
    catalog = new Map([...sharedOf(language), ...Object.entries(await (await fetch(urlOf(language))).json())]);
  } catch {
    return;
  }
  document.documentElement.lang = language;
  for (const element of document.querySelectorAll('title, body *')) {
    for (const name of TRANSLATED_ATTRIBUTES) {
      const text = element.getAttribute(name);
      if (text) element.setAttribute(name, t(text));
    }
    for (const node of element.childNodes) {
      if (node instanceof Text && catalog.has(node.data.trim())) node.data = node.data.replace(node.data.trim(), text => t(text));
    }
  }
}

/**
 * @param {string} text In English.
 * @param {Record<string, string | number>} [values]
 */
export const t = (text, values = {}) => tNodes(text, values).join('');

/**
 * Translates a text whose values may be DOM nodes, and returns children for `append`.
 * @template {Node | string | number} Value
 * @param {string} text
 * @param {Record<string, Value>} values
 * @returns {(string | Exclude<Value, number>)[]}
 */
export function tNodes(text, values) {
  const forms = (catalog.get(text) ?? text).split('|');
  const form = (plurals.select(Number(values.count)) === 'one' ? forms[0] : forms.at(-1)) ?? '';
  return form.split(/\{(\w+)\}/).map((part, i) => {
    const value = i % 2 === 0 ? part : values[part] ?? `{${part}}`;
    return typeof value === 'number' ? value.toLocaleString(locale) : /** @type {string | Exclude<Value, number>} */ (value);
  });
}

/**
 * Returns the text to show for an error. The server's messages are English, so other languages translate the error's code.
 * @param {{code?: unknown, message?: string}} error
 */
export function explain({ code, message = '' }) {
  const known = catalog.get(`error ${code}`);
  if (known || catalog.size === 0 || typeof code !== 'string') return known ?? message;
  return t('That did not work: {reason}', { reason: message });
}
