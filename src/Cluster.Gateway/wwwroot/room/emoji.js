// Lets the user choose among common emoji. The system's own picker has the others.

import { showDialog } from './dialog.js';
import { button, element } from './dom.js';
import { byArrows } from './keys.js';

const EMOJIS = `
  😀 😄 😂 😅 🙂 😉 😊 😍 😎 🥳 🤔 🤨 😐 🙄 😬 😮 😴 😕 😢 😭 😱 😡 🤒 🙈
  👍 👎 👌 👋 👏 🙌 🙏 💪 🤝 🤞 🤷 👀 ❤️ 💔 💯 🔥 🎉 🎂 🎁 🏆 ⭐ ✨ 🚀 💡
  ✅ ❌ ❓ ❗ ⚠️ ➕ ⏰ 📅 📌 📎 📦 🐛 ☕ 🍕 🍻 ☀️`.trim().split(/\s+/);
/** As in the style sheet. */
const COLUMNS = 8;

/**
 * @param {Element} opener
 * @param {import('../text/words.js').Words} words
 * @param {(emoji: string) => unknown} chosen
 */
export function chooseEmoji(opener, words, chosen) {
  const choices = EMOJIS.map(emoji => button(emoji, () => {
    dialog.close();
    chosen(emoji);
  }));
  const grid = element('div', { class: 'emojis' }, ...choices);
  const dialog = showDialog(opener, words.t('Choose an emoji'), words, grid);
  byArrows(grid, 'button', null, COLUMNS);
  choices[0].focus();
}
