// Lets the user choose an emoji, by its group or by a search.

import { findEmoji, loadEmoji, toned } from '../text/emoji.js';
import { showDialog } from './dialog.js';
import { button, element, isComposing, isTouchScreen } from './dom.js';
import { byArrows } from './keys.js';

/** @import { Emoji } from '../text/emoji.js' */

/** As in the style sheet. */
const COLUMNS = 8;
const FOUND_MAX = 20 * COLUMNS;
/** The picker begins with these, which also work while the others cannot be loaded. */
const COMMON = `
  😀 😄 😂 😅 🙂 😉 😊 😍 😎 🥳 🤔 🤨 😐 🙄 😬 😮 😴 😕 😢 😭 😱 😡 🤒 🙈
  👍 👎 👌 👋 👏 🙌 🙏 💪 🤝 🤞 🤷 👀 ❤️ 💔 💯 🔥 🎉 🎂 🎁 🏆 ⭐ ✨ 🚀 💡
  ✅ ❌ ❓ ❗ ⚠️ ➕ ⏰ 📅 📌 📎 📦 🐛 ☕ 🍕 🍻 ☀️`.trim().split(/\s+/);
const TONES = ['', '🏻', '🏼', '🏽', '🏾', '🏿'];

let tone = '';

/**
 * @param {Element} opener
 * @param {import('../text/words.js').Words} words
 * @param {(emoji: string) => unknown} chosen
 */
export function chooseEmoji(opener, words, chosen) {
  const { t } = words;
  /** @type {Emoji[]} */
  let all = [];
  const search = element('input', { type: 'search', placeholder: t('Search'), 'aria-label': t('Search'), autocomplete: 'off' });
  const names =
    [t('Smileys'), t('People'), '', t('Nature'), t('Food'), t('Places'), t('Activities'), t('Objects'), t('Symbols'), t('Flags')];
  const groups = element('select', { 'aria-label': t('Group') },
    new Option(t('Common'), ''), ...names.flatMap((name, group) => (name ? new Option(name, `${group}`) : [])));
  const tones = element('select', { 'aria-label': t('Skin tone') }, ...TONES.map(one => new Option(`✋${one}`, one, false, one === tone)));
  const grid = element('div', { class: 'emojis' });
  const note = element('p', { class: 'empty', role: 'status' });
  const stop = byArrows(grid, 'button', search, COLUMNS);

  function draw() {
    const typed = search.value.trim();
    const common = () => COMMON.map(emoji =>
      all.find(one => one.emoji === emoji) ?? { emoji, label: emoji, codes: [], hasTones: false, group: 0, words: [] });
    const listed = () => (groups.value ? all.filter(one => `${one.group}` === groups.value) : common());
    const shown = typed ? findEmoji(all, typed).slice(0, FOUND_MAX) : listed();
    tone = tones.value;
    grid.replaceChildren(...shown.map(entry => button(toned(entry, tone), () => {
      dialog.close();
      chosen(toned(entry, tone));
    }, { title: entry.codes[0] ? `${entry.label} :${entry.codes[0]}:` : '' })));
    if (all.length > 0) note.textContent = shown.length === 0 ? t('Nothing was found.') : '';
    stop();
  }

  for (const field of [search, groups, tones]) field.addEventListener('input', draw);
  search.addEventListener('keydown', event => {
    if (event.key !== 'Enter' || isComposing(event)) return;
    event.preventDefault();
    grid.querySelector('button')?.click();
  });
  const dialog =
    showDialog(opener, t('Choose an emoji'), words, element('div', { class: 'emoji-tools' }, search, groups, tones), note, grid);
  draw();
  (isTouchScreen() ? grid.querySelector('button') : search)?.focus();
  loadEmoji(words.language).then(loaded => {
    all = loaded;
    if (search.value || groups.value || tone) draw();
  }, () => { note.textContent = t('The other emoji cannot be loaded.'); });
}
