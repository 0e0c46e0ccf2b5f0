// Finds where the URLs in a text end.

/** Spaces, quotation marks and the punctuation of Chinese and Japanese end a URL, and so does a particle right after ASCII. */
const END =
  /[\s<>"`«»“”„‹›…\u3000-\u3004\u3008-\u3020\uff01-\uff0f\uff1a-\uff20\uff3b-\uff40\uff5b-\uff65]|(?<=[a-z\d)*])\p{sc=Hiragana}/iu;
const STOPS = new RegExp(`[()[\\]{}]|${END.source}`, 'giu');
const CLOSING = new Map([[')', '('], [']', '['], ['}', '{']]);

/**
 * The http or https URL with which a text begins, without the punctuation of the sentence around it; '' for none.
 * @param {string} text
 */
export function urlAt(text) {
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
  while (`.,;:!?'’*_~`.includes(text[end - 1])) end--;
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
