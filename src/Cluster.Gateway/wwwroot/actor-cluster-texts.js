// Adds a language to the elements and the store, or replaces single texts (docs/browser.md).

export { addTexts } from './text/words.js';
