// The styles of a list of rooms, on top of the room view's.

export const LIST_CSS = `
.rooms { flex: 1; min-height: 0; margin: 0; padding: .4em .5em; list-style: none; overflow-y: auto; overflow-anchor: none; }
.rooms button { display: flex; flex-wrap: wrap; align-items: center; gap: 0 .5em; width: 100%; padding: .4em .6em; text-align: start; }
.rooms button > :empty { display: none; }
.rooms button:hover, .meant button { background: color-mix(in srgb, var(--_text) 6%, transparent); }
.rooms button[aria-current="true"] { background: color-mix(in srgb, var(--_accent) 16%, transparent); }
.label, .preview { flex: 1; min-width: 0; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; text-align: left; }
.preview { flex-basis: 100%; padding-left: 1.75em; }
.rooms:dir(rtl) :is(.label, .preview) { text-align: right; }
.rooms:dir(rtl) .preview { padding: 0 1.75em 0 0; }
.rooms button { unicode-bidi: isolate; }
.preview, .aside { font-size: .85em; font-weight: 400; color: color-mix(in srgb, var(--_muted) 70%, var(--_text)); }
.failed .aside { color: color-mix(in srgb, var(--_error) 80%, var(--_text)); font-weight: 600; }
.mark, .mentions { padding: 0 .5em; border-radius: 1em; font-size: .8em; font-weight: 600; }
.mark { color: var(--_on-accent); background: var(--_accent); }
.mentions { color: var(--_background); background: var(--_error); }
.rooms button::before { content: "#" / ""; width: 1em; text-align: center; font-weight: 400; color: var(--_muted); }
.rooms .private::before { content: "◆" / ""; width: 1.33em; font-size: .75em; }
.rooms .direct::before { content: "@" / ""; }
.rooms .conference::before { content: "▸" / ""; }
.rooms .available::before { content: "●" / ""; color: color-mix(in srgb, #2e9e57 60%, var(--_text)); }
.rooms .away::before { content: "●" / ""; color: color-mix(in srgb, #c98a00 60%, var(--_text)); }
.rooms :is(.busy, .doNotDisturb)::before { content: "⊖" / ""; color: color-mix(in srgb, var(--_error) 80%, var(--_text)); }
.rooms .custom::before { content: none; }
.rooms .gone::before { content: "○" / ""; }
.empty { margin: 1.5em 1em; text-align: center; color: var(--_muted); }
.notify { display: flex; flex-wrap: wrap; gap: .4em; padding: .6em; border-top: 1px solid var(--_border); }
.notify select {
  flex: 1 1 auto; min-width: 0; padding: .4em; font: inherit; font-size: .85em; color: inherit;
  background: var(--_background); border: 1px solid var(--_border); border-radius: 6px;
}
@media (pointer: coarse), (max-width: 42rem) { .rooms button, .notify select { min-height: 2.75rem; } }
`;
