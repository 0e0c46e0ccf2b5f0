// Finds the URLs and other references in a text.

/** Spaces, quotation marks and the punctuation of Chinese and Japanese end a URL, and so does a particle right after ASCII. */
const END =
  /[\s<>"`«»“”„‹›…\u3000-\u3004\u3008-\u3020\uff01-\uff0f\uff1a-\uff20\uff3b-\uff40\uff5b-\uff65]|(?<=[a-z\d)*])\p{sc=Hiragana}/iu;
const STOPS = new RegExp(`[()[\\]{}]|${END.source}`, 'giu');
/** The beginning of a web address without its scheme, a mail address, or a room's name. */
const REFERENCE =
  /(?<![\p{L}\p{N}_.+@/#&-])(?:(?<web>www\.)[a-z\d]|(?<mail>[\w.+-]{1,64}@(?:[\w-]{1,63}\.){1,8}[a-z]{2,})|#(?<room>[\p{L}\p{N}_-]+))/giu;
const WEB_MAX = 2_000;
const CLOSING = new Map([[')', '('], [']', '['], ['}', '{']]);

/**
 * The http or https URL with which a text begins, without the punctuation of the sentence around it; '' for none.
 * @param {string} text
 * @param {boolean} isEmphasised Whether an underscore at its end closes an emphasis.
 */
export function urlAt(text, isEmphasised = false) {
  if (!/^https?:\/\/[^/]/i.test(text)) return '';
  /** @type {string[]} */
  const open = [];
  let end = text.length;
  for (const { 0: stop, index } of text.matchAll(STOPS)) {
    if ('([{'.includes(stop)) open.push(stop);
    else if (!CLOSING.has(stop) || open.pop() !== CLOSING.get(stop)) {
      end = index;
      break;
    }
  }
  while (`.,;:!?'’*~${isEmphasised ? '_' : ''}`.includes(text[end - 1])) end--;
  const url = text.slice(0, end);
  return /^https?:\/\/[^/]/i.test(url) ? url : '';
}

/**
 * @param {string} text
 * @returns {Generator<{url: string, index: number}>}
 */
export function* urlsIn(text) {
  let from = 0;
  for (const { index } of text.matchAll(/https?:\/\//gi)) {
    const url = index < from ? '' : urlAt(text.slice(index));
    if (url === '') continue;
    from = index + url.length;
    yield { url, index };
  }
}

/**
 * Finds the references that have no scheme.
 * @param {string} text
 * @param {(name: string) => string | undefined} hrefOfRoom
 * @returns {Generator<{href: string, from: number, to: number}>}
 */
export function* referencesIn(text, hrefOfRoom) {
  let to = 0;
  for (const { 0: typed, index: from, groups: { web, mail, room } = {} } of text.matchAll(REFERENCE)) {
    if (from < to) continue;
    const href = web ? urlAt(`https://${text.slice(from, from + WEB_MAX)}`) : mail ? `mailto:${mail}` : hrefOfRoom(room);
    if (!href) continue;
    to = from + (web ? href.length - 'https://'.length : typed.length);
    yield { href, from, to };
  }
}
