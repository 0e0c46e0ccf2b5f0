// The text box, its chips, and the emoji picker.

export const COMPOSER_CSS = `
.composer { padding: 0 calc(var(--_gap) * 1.5) calc(var(--_gap) * 1.5); }
.context { display: flex; flex-wrap: wrap; gap: var(--_half); }
.chip { display: flex; align-items: center; max-width: 100%; margin-bottom: var(--_half); padding-inline-start: var(--_gap); }
.chip { font-size: var(--_small); background: var(--_bubble); border-radius: var(--_round); }
.chip > span { min-width: 0; overflow: hidden; white-space: nowrap; text-overflow: ellipsis; }
.chip > span > :is(.icon, .local) { margin-inline-end: var(--_gap); vertical-align: middle; }
.naming { padding-inline: var(--_gap); color: var(--_muted); }
.row {
  position: relative; display: flex; align-items: end; gap: 2px; padding: var(--_half); border: var(--_line); border-radius: var(--_radius);
}
.row:has(textarea:focus-visible) { border-color: var(--_accent); box-shadow: 0 0 0 1px var(--_accent); }
.row textarea {
  flex: 1; min-width: 0; max-height: 10em; padding: calc((var(--_control) - 1.4em) / 2) var(--_half); font: inherit; color: inherit;
  background: none; border: 0; outline-color: transparent; resize: none; field-sizing: content;
}
.row textarea:placeholder-shown { direction: inherit; }
.row .completion { top: auto; bottom: 100%; margin-bottom: var(--_half); }
.send:dir(rtl):not(.saves) .icon { scale: -1 1; }
.send:not(.saves) .icon:last-child, .saves .icon:nth-last-child(2) { display: none; }
.in-room { display: flex; align-items: center; gap: var(--_gap); padding: var(--_gap) var(--_half) 0; font-size: var(--_small); }

.emoji-tools { display: flex; flex-wrap: wrap; gap: var(--_half); width: 0; min-width: 100%; padding: var(--_gap); }
.emoji-tools input { flex-basis: 100%; }
.emoji-tools select:nth-last-child(2) { flex: 1; }
.emojis { display: grid; grid-template-columns: repeat(8, minmax(0, 2.75em)); align-content: start; padding: 0 var(--_gap) var(--_gap); }
.emojis { height: min(20em, 50dvh); overflow: hidden auto; }
.emojis button { padding: .2em 0; font-size: 1.35em; }
.emojis button:hover { background: var(--_hover); }
`;
