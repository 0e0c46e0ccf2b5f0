// The one set of colours, sizes and spacings, and the controls that all views have.

export const BASE_CSS = `
:host {
  --_accent: var(--actor-cluster-accent, #2563eb);
  --_on-accent: var(--actor-cluster-accent-text, #fff);
  --_background: var(--actor-cluster-background, Canvas);
  --_text: var(--actor-cluster-text, CanvasText);
  --_muted: var(--actor-cluster-muted, color-mix(in srgb, var(--_text) 66%, var(--_background)));
  --_bubble: var(--actor-cluster-bubble, color-mix(in srgb, var(--_text) 6%, var(--_background)));
  --_border: var(--actor-cluster-border, color-mix(in srgb, var(--_text) 15%, var(--_background)));
  --_error: var(--actor-cluster-error, color-mix(in srgb, #ef2d2d 78%, var(--_text)));
  --_radius: var(--actor-cluster-radius, 12px);
  --_gap: var(--actor-cluster-spacing, 8px);
  --_avatar: var(--actor-cluster-avatar-size, 32px);
  --_gap2: calc(var(--_gap) * 2);
  --_half: calc(var(--_gap) / 2);
  --_round: calc(var(--_radius) * .66);
  --_control: 36px;
  --_small: .85em;
  --_line: 1px solid var(--_border);
  --_shadow: 0 2px 10px #0002;
  --_hover: color-mix(in srgb, var(--_text) 7%, transparent);
  --_tint: color-mix(in srgb, var(--_accent) 14%, var(--_background));
  --_link: color-mix(in srgb, var(--_accent) 62%, var(--_text));
  display: block;
  min-width: 0;
  height: var(--actor-cluster-height, 32rem);
  font: var(--actor-cluster-font, 15px/1.4 system-ui, sans-serif);
}
@media (pointer: coarse) { :host { --_control: 44px; } }
:host([hidden]), [hidden] { display: none !important; }
* { box-sizing: border-box; }
:focus-visible { outline: 2px solid var(--_accent); outline-offset: -2px; }
a { color: inherit; }
button { font: inherit; color: inherit; background: none; border: 0; border-radius: var(--_round); padding: .2em .5em; cursor: pointer; }
button:disabled { opacity: .5; cursor: default; }
summary { cursor: pointer; }
input:not([type=checkbox]), select {
  min-width: 0; min-height: var(--_control); padding: 0 var(--_gap); font: inherit; color: inherit;
  background: var(--_background); border: var(--_line); border-radius: var(--_round);
}
@media (pointer: coarse) { input:not([type=checkbox]), select, .row textarea { font-size: max(1em, 16px); } }
input[type=checkbox] { width: 1.15em; height: 1.15em; margin: 0; accent-color: var(--_accent); }
::placeholder { color: var(--_muted); opacity: 1; }

.icon {
  flex: none; width: 1.2em; height: 1.2em; vertical-align: -.22em;
  fill: none; stroke: currentColor; stroke-width: 2; stroke-linecap: round; stroke-linejoin: round;
}
.tool, .plain, .primary {
  flex: none; display: inline-flex; align-items: center; justify-content: center; gap: var(--_gap); min-height: var(--_control);
  border-radius: var(--_round);
}
.tool { width: var(--_control); padding: 0; color: var(--_muted); }
:is(.plain, .primary):not(.tool) { padding: 0 calc(var(--_gap) * 1.5); }
.plain { border: var(--_line); }
:is(.tool, .plain):not(.primary, .send, span):hover, .tool[aria-pressed="true"], .plain[aria-expanded="true"] { background: var(--_hover); }
.primary, .tool.send { font-weight: 600; color: var(--_on-accent); background: var(--_accent); outline-offset: 2px; }
.danger { color: var(--_error); }
.mark, .mentions { padding: 0 .5em; border-radius: 1em; font-size: .8em; font-weight: 600; }
.mark { color: var(--_on-accent); background: var(--_accent); }
.note, .aside, .draft { font-size: var(--_small); }
.aside, .draft { font-weight: 400; color: color-mix(in srgb, var(--_muted) 70%, var(--_text)); }
.draft .icon { margin-inline-end: .2em; }
.empty { margin: var(--_gap2); text-align: center; color: var(--_muted); }
.empty:empty { margin: 0; }

.avatar, .emblem {
  position: relative; flex: none; display: inline-grid; place-items: center; width: var(--_avatar); height: var(--_avatar);
}
.avatar { overflow: hidden; font-weight: 600; color: #fff; background: oklch(47% .11 var(--_hue)); border-radius: 50%; }
.avatar::before { content: attr(data-initial); font-size: calc(var(--_avatar) * .45); line-height: 1; }
.avatar img { position: absolute; inset: 0; width: 100%; height: 100%; object-fit: cover; }
.emblem > .icon { width: 100%; height: 100%; padding: 24%; color: var(--_muted); background: var(--_hover); border-radius: 28%; }
.emblem:not([data-show=""])::after {
  content: ""; position: absolute; inset-inline-end: -2px; bottom: -2px; width: 12px; height: 12px; box-sizing: border-box;
  background: #22a45d; border: 2px solid var(--_background); border-radius: 50%;
}
.emblem[data-show="away"]::after { background: #d99a00; }
.emblem:is([data-show="busy"], [data-show="doNotDisturb"])::after { background: #dc3b3b; border-radius: 30%; }
.emblem[data-show="gone"]::after { background: var(--_background); box-shadow: inset 0 0 0 1.5px var(--_muted); }

.frame {
  position: relative; display: flex; flex-direction: column; height: 100%; overflow: hidden;
  color: var(--_text); background: var(--_background); border: var(--_line); border-radius: var(--_radius);
}
.unseen, .continues:not(.found) .head, .own .head .author, .system .author {
  position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); white-space: nowrap;
}
.status { padding: .4em var(--_gap2); font-size: var(--_small); text-align: center; background: var(--_bubble); }
.status button, .reason button, .pending button, .unsent button, .unsaved button { text-decoration: underline; }
.error, .limit { padding: 0 var(--_gap2) var(--_gap); font-size: var(--_small); color: var(--_error); overflow-wrap: anywhere; }
.limit { padding-inline: 0; }
.error:empty, .limit:empty { padding: 0; }
.unsent { flex: none; max-height: 30%; overflow-y: auto; overflow-wrap: anywhere; color: var(--_error); }
.unsent q { color: var(--_text); }
.title { display: flex; align-items: center; justify-content: space-between; gap: var(--_gap); font-weight: 600; }
.title { padding-block: var(--_half); padding-inline: var(--_gap2) var(--_half); }
.title span { outline: none; }
.title, .bar { flex: none; border-bottom: var(--_line); }
.bar { padding: .4em var(--_gap2); font-size: var(--_small); text-align: start; border-radius: 0; }
button.bar:enabled:hover { background: var(--_hover); }
.notify { display: flex; flex-wrap: wrap; gap: var(--_gap); }
.notify select { flex: 1 1 auto; }
.event, .divider, .typing, .status span, .error, .limit, .note, .receipt, .reason span, .unsent span, .chip span, .empty, .aside, button {
  unicode-bidi: plaintext;
}

dialog {
  visibility: visible; padding: 0; color: inherit; background: var(--_background); border: var(--_line); border-radius: var(--_radius);
}
dialog::backdrop { background: #0008; }
dialog .title { overflow-wrap: anywhere; }
dialog:has(.choices) { width: 26em; }
dialog:has(.choices) .title { padding-top: var(--_gap); border: 0; }
.choices { display: flex; justify-content: end; gap: var(--_gap); padding: var(--_gap) var(--_gap2) var(--_gap2); }
.choices input { flex: 1; }
.undo-list { width: 26em; max-width: 100%; margin: 0; padding: var(--_gap) var(--_gap2); }
.undo-list li { display: flex; align-items: center; justify-content: space-between; gap: var(--_gap); padding-block: var(--_half); }
.undo-list bdi { overflow-wrap: anywhere; }
.undone bdi { text-decoration: line-through; }
.completion {
  position: absolute; z-index: 3; top: 100%; max-width: 100%; margin: 0; padding: var(--_half); list-style: none;
  color: var(--_text); background: var(--_background); border: var(--_line); border-radius: var(--_round); box-shadow: var(--_shadow);
}
.completion li { padding: .35em var(--_gap); border-radius: var(--_round); cursor: pointer; overflow-wrap: anywhere; }
.completion [aria-selected="true"] { background: var(--_tint); }
@media (forced-colors: active) { .bubble, .send, .primary { border: 1px solid; } }
`;
