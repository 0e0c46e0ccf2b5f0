// The styles of a list of rooms and of its toolbar, on top of the room view's.

export const LIST_CSS = `
.rooms { flex: 1; min-height: 0; margin: 0; padding: var(--_gap); list-style: none; overflow-y: auto; overflow-anchor: none; }
.rooms button {
  position: relative; display: flex; flex-wrap: wrap; align-items: center; align-content: center; gap: 0 var(--_gap); width: 100%;
  min-height: calc(var(--_avatar) + 2.5 * var(--_gap)); padding: var(--_half) var(--_gap); text-align: start; unicode-bidi: isolate;
}
.rooms button:not(.custom) { padding-inline-start: calc(var(--_avatar) + 2.25 * var(--_gap)); }
.rooms .emblem { position: absolute; inset-inline-start: var(--_gap); top: calc(50% - var(--_avatar) / 2); }
.rooms button > :empty { display: none; }
.rooms button:hover, .meant button, .way:hover, #found button:hover { background: var(--_hover); }
.rooms button[aria-current="true"] { background: var(--_tint); }
.rooms .unread .label { font-weight: 700; }
.label, .preview { flex: 1; min-width: 0; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; text-align: left; }
.preview { flex-basis: 100%; font-size: var(--_small); color: color-mix(in srgb, var(--_muted) 70%, var(--_text)); }
.rooms:dir(rtl) :is(.label, .preview) { text-align: right; }
.failed .aside { color: color-mix(in srgb, var(--_error) 80%, var(--_text)); font-weight: 600; }
.mentions { color: var(--_background); background: var(--_error); }
.frame > .notify { padding: var(--_gap); font-size: var(--_small); border-top: var(--_line); }

.toolbar {
  flex: 0 1 auto; display: flex; flex-direction: column; gap: var(--_gap); min-height: 0; padding: calc(var(--_gap) * 1.25) var(--_gap) 0;
}
.toolbar:has(.has-results) { flex: 1; }
.toolbar:not(:has(.has-results, #ways:not([hidden]))) { flex: none; }
.finder, .search { display: flex; flex-direction: column; min-height: 0; }
.search, .finder:has(#ways[hidden]) { flex: none; }
.search.has-results { flex: 1; }
.field { display: flex; gap: var(--_half); }
.field input { flex: 1; width: 0; }
#ways { --_avatar: 24px; padding-top: var(--_half); overflow-y: auto; }
#ways p, #found-facts { margin: var(--_half) var(--_gap); }
#ways p:empty, #found-facts:empty { margin: 0; }
#suggested, #found { margin: 0; padding: 0; list-style: none; }
.toolbar:empty { height: calc(var(--_control) * 2 + var(--_gap) * 2.25); }
.way {
  display: flex; align-items: center; gap: var(--_gap); width: 100%; min-height: var(--_control);
  text-align: start; overflow-wrap: anywhere;
}
.way > .icon { width: 24px; color: var(--_muted); }
.way > span > bdi { font-weight: 600; }
.allow { flex: none; padding: var(--_half) var(--_gap2); font-size: var(--_small); border-top: var(--_line); border-radius: 0; }
#filters { padding: var(--_half) var(--_gap); font-size: var(--_small); }
#filters label:not(.in-room) { position: relative; display: grid; margin-top: var(--_half); }
#found { flex: 1; min-height: 0; overflow-y: auto; }
#found button { display: block; width: 100%; padding: var(--_gap); text-align: start; overflow-wrap: anywhere; }
#found .text { display: block; white-space: normal; }
mark { color: inherit; background: color-mix(in srgb, #ffc400 35%, var(--_background)); }
`;
