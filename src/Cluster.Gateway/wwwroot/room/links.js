// Finds where the URLs in a text end.

/** Spaces, quotation marks and the punctuation of Chinese and Japanese end a URL, and so does a particle right after ASCII. */
const END = /[\s<>"`«»“”„‹›…\u3000-\u3004\u3008-\u3020\uff01-\uff0f\uff1a-\uff20\uff3b-\uff40\uff5b-\uff65]|(?<=[a-z\d)])\p{sc=Hiragana}/iu;
const CLOSING = new Map([[')', '('], [']', '['], ['}', '{']]);

/**
 * The http or https URL with which a text begins, without the punctuation of the sentence around it; '' for none.
 * @param {string} text
 */
export function urlAt(text) {
  if (!/^https?:\/\//i.test(text)) return '';
  const whole = text.slice(0, END.exec(text)?.index);
  /** @type {string[]} */
  const open = [];
  let end = 0;
  for (; end < whole.length; end++) {
    if ('([{'.includes(whole[end])) open.push(whole[end]);
    else if (CLOSING.has(whole[end]) && open.pop() !== CLOSING.get(whole[end])) break;
  }
  while (`.,;:!?'’*_~`.includes(whole[end - 1])) end--;
  const url = whole.slice(0, end);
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
