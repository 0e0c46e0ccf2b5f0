// The room view's styles. A constructed style sheet needs no second request, and no exception in a content security policy.

const CSS = `
:host {
  --_accent: var(--actor-cluster-accent, #2563eb);
  --_on-accent: var(--actor-cluster-accent-text, #fff);
  --_background: var(--actor-cluster-background, Canvas);
  --_text: var(--actor-cluster-text, CanvasText);
  --_muted: var(--actor-cluster-muted, color-mix(in srgb, var(--_text) 62%, var(--_background)));
  --_bubble: var(--actor-cluster-bubble, color-mix(in srgb, var(--_text) 6%, var(--_background)));
  --_border: var(--actor-cluster-border, color-mix(in srgb, var(--_text) 15%, var(--_background)));
  --_error: var(--actor-cluster-error, color-mix(in srgb, #ef2d2d 78%, var(--_text)));
  --_radius: var(--actor-cluster-radius, 12px);
  display: block;
  min-width: 0;
  height: var(--actor-cluster-height, 32rem);
  font: var(--actor-cluster-font, 15px/1.4 system-ui, sans-serif);
}
:host([hidden]), [hidden] { display: none !important; }
* { box-sizing: border-box; }
:focus-visible { outline: 2px solid var(--_accent); outline-offset: -2px; }
button { font: inherit; color: inherit; background: none; border: 0; border-radius: 6px; padding: .2em .5em; cursor: pointer; }
button:disabled { opacity: .5; cursor: default; }
a { color: inherit; }

.frame {
  position: relative; display: flex; flex-direction: column; height: 100%; overflow: hidden;
  color: var(--_text); background: var(--_background); border: 1px solid var(--_border); border-radius: var(--_radius);
}
.unseen, .continues:not(.found) .head, .own .author, .system .author {
  position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); white-space: nowrap;
}
.status { padding: .4em 1em; font-size: .9em; text-align: center; background: var(--_bubble); }
.status button, .reason button, .pending button, .unsent button, .unsaved button { text-decoration: underline; }
.error, .limit { padding: 0 .7em .5em; font-size: .9em; color: var(--_error); overflow-wrap: anywhere; }
.limit { padding-inline: 0; }
.error:empty, .limit:empty { padding: 0; }
.typing { height: 1.7em; padding: 0 1.2em; font-size: .8em; color: var(--_muted); overflow: hidden; }
.note { font-size: .85em; }

.panes { position: relative; flex: 1; min-height: 0; display: flex; }
.pane { flex: 1; min-width: 0; display: flex; flex-direction: column; }
.panel { flex: 0 1 24em; border-inline-start: 1px solid var(--_border); }
.covered .room { visibility: hidden; }
.covered .panel { position: absolute; inset: 0; border: 0; }
.title { display: flex; align-items: center; justify-content: space-between; padding-inline-start: 1em; font-weight: 600; }
.title span { outline: none; }
.title button { width: 2.75em; height: 2.75em; }
.title, .bar { flex: none; border-bottom: 1px solid var(--_border); }
.bar { padding: .4em 1em; font-size: .85em; text-align: start; border-radius: 0; }
button.bar:enabled:hover { background: var(--_bubble); }
.missed { display: flex; justify-content: space-between; padding: 0; color: var(--_on-accent); background: var(--_accent); }
.missed button { padding: .5em 1em; font-weight: 600; outline-color: var(--_on-accent); }

.history { position: relative; flex: 1; min-height: 0; display: flex; }
.earlier, .newest {
  position: absolute; z-index: 2; left: 50%; translate: -50%; padding: .3em 1em; font-size: .85em;
  background: var(--_background); border: 1px solid var(--_border); border-radius: 1em; box-shadow: 0 2px 6px #0002;
}
.earlier { top: .5em; }
.newest { bottom: .5em; }
.lines {
  position: relative; flex: 1; min-width: 0; margin: 0; padding: .5em 0 0;
  list-style: none; overflow-y: auto; overflow-anchor: none;
}
.event, .divider { margin: .6em 1.2em; font-size: .8em; color: var(--_muted); text-align: center; overflow-wrap: anywhere; }
.divider { display: flex; align-items: center; gap: 1em; }
.divider::before, .divider::after { content: ""; flex: 1; border-top: 1px solid var(--_border); }
.unread { --_border: var(--_accent); font-weight: 600; }

.message { position: relative; display: flex; flex-direction: column; align-items: start; margin-top: .5em; padding: 1px 1em; }
.message.other { padding-inline-start: 3.5em; }
.message.own { align-items: end; }
.message.system { align-items: center; }
.message.continues { margin-top: 1px; }
.message.found { background: color-mix(in srgb, var(--_accent) 8%, transparent); }
.head { font-size: .8em; color: var(--_muted); margin: 0 .3em .15em; overflow-wrap: anywhere; }
.author { font-weight: 600; color: var(--_text); }
.avatar {
  position: absolute; inset-inline-start: 1em; top: 1.35em; width: 2em; height: 2em; line-height: 2em; overflow: hidden;
  text-align: center; font-weight: 600; color: #fff; background: oklch(45% .1 var(--_hue)); border-radius: 50%;
}
.avatar img { position: absolute; inset: 0; width: 100%; height: 100%; object-fit: cover; }
.own .avatar, .system .avatar, .continues:not(.found) .avatar { display: none; }
.bubble {
  max-width: 85%; padding: .45em .8em; overflow: hidden; overflow-wrap: anywhere;
  background: var(--_bubble); border-radius: var(--_radius);
}
.own .bubble { color: var(--_on-accent); background: var(--_accent); }
.own .bubble :focus-visible { outline-color: var(--_on-accent); }
.system .bubble { font-size: .9em; background: none; border: 1px dashed var(--_border); }
.mention .bubble { background: color-mix(in srgb, var(--_accent) 16%, var(--_background)); }
.unsent { flex: none; max-height: 30%; overflow-y: auto; overflow-wrap: anywhere; color: var(--_error); }
.unsent q { color: var(--_text); }
.receipt { margin: .1em .3em; font-size: .8em; color: var(--_muted); overflow-wrap: anywhere; }
progress { width: 6em; accent-color: var(--_accent); }
.pending .note, .unsaved { color: var(--_muted); }
.late { animation: late 1s step-end; }
@keyframes late { from { visibility: hidden; font-size: 0; } }
.event, .divider, .typing, .status span, .error, .limit, .note, .receipt, .reason span, .unsent span, .chip span, .empty, .aside, button {
  unicode-bidi: plaintext;
}
.rejected .bubble { color: var(--_text); background: none; border: 1px solid var(--_error); }
.reason { font-size: .85em; color: var(--_error); text-align: end; overflow-wrap: anywhere; }
.text { white-space: pre-wrap; }
.text :is(pre, blockquote) { margin: .2em 0; }
.text blockquote { padding-inline-start: .6em; border-inline-start: 3px solid; }
.text code { font: .9em/1.45 ui-monospace, monospace; }
.text :not(pre) > code, .text > code, .text pre { padding: .1em .3em; background: #8882; border-radius: 4px; }
.own .text :not(pre) > code, .own .text > code, .own .text pre { background: #0002; }
.text pre { padding: .4em .6em; font: inherit; white-space: pre-wrap; }
.text pre::before { content: attr(data-language); display: block; font-size: .8em; }
.at { font-weight: 600; }
.replies { padding-inline: .3em; font-size: .85em; font-weight: 600; text-decoration: underline; }
.quote {
  display: block; max-width: 100%; margin-bottom: .25em; padding: 0 .5em; font-size: .85em; text-align: start;
  overflow: hidden; white-space: nowrap; text-overflow: ellipsis; border-inline-start: 3px solid; border-radius: 0;
}
.file { display: block; max-width: 100%; padding: .2em 0; text-align: start; text-decoration: underline; }
.file :is(img, .no-picture) { display: block; width: 14em; max-width: 100%; height: 9em; border-radius: 6px; }
.file img { object-fit: contain; object-position: left; }
.file .no-picture { align-content: center; padding: 1em; text-align: center; border: 1px dashed var(--_muted); }
.reactions { display: flex; flex-wrap: wrap; gap: .25em; }
.reactions button { margin-top: .2em; padding: 0 .5em; font-size: .85em; border: 1px solid var(--_border); border-radius: 1em; }
.reactions [aria-pressed="true"] { border-color: var(--_accent); background: color-mix(in srgb, var(--_accent) 12%, transparent); }
.actions {
  display: none; flex-wrap: wrap; position: absolute; z-index: 1; top: -.9em; inset-inline-end: 1em;
  max-width: calc(100% - 2em); padding: 2px; font-size: .85em;
  background: var(--_background); border: 1px solid var(--_border); border-radius: 8px; box-shadow: 0 2px 6px #0002;
}
.own .actions { inset-inline: 1em auto; }
.actions button:hover, .attach:hover { background: var(--_bubble); }
.more { display: flex; flex-wrap: wrap; width: 0; min-width: 100%; border-top: 1px solid var(--_border); }
.message.active .actions { display: flex; z-index: 2; }
@media (hover: hover) {
  .message:hover .actions { display: flex; }
  .message[data-seq]:not(.found):hover { background: color-mix(in srgb, var(--_text) 3%, transparent); }
}
@media (pointer: coarse) {
  .actions { top: 100%; }
  .actions button, .chip button, .bar { min-width: 2.75em; min-height: 2.75em; }
  .row textarea { font-size: max(1em, 16px); }
}

dialog { padding: 0; color: inherit; background: var(--_background); border: 1px solid var(--_border); border-radius: var(--_radius); }
dialog::backdrop { background: #0008; }
dialog .title { overflow-wrap: anywhere; }
.viewer { display: grid; justify-items: center; gap: .5em; padding: .5em; }
.viewer img { min-width: 1px; min-height: 1px; max-width: 100%; max-height: calc(100dvh - 10em); }
.emojis { display: grid; grid-template-columns: repeat(8, minmax(0, 2.75em)); padding: .4em; }
.emojis button { padding: .25em 0; font-size: 1.35em; }
.emojis button:hover { background: var(--_bubble); }

.composer { padding: .6em; border-top: 1px solid var(--_border); }
.context { display: flex; flex-wrap: wrap; gap: .3em; }
.chip {
  margin-bottom: .5em; padding-inline-start: .7em; font-size: .85em; background: var(--_bubble);
  border-radius: 1em; overflow-wrap: anywhere;
}
.completion {
  position: absolute; z-index: 3; bottom: 100%; max-width: 100%; margin: 0 0 .3em; padding: .25em; list-style: none;
  background: var(--_background); border: 1px solid var(--_border); border-radius: 8px; box-shadow: 0 2px 6px #0002;
}
.completion li { padding: .3em .6em; border-radius: 6px; cursor: pointer; overflow-wrap: anywhere; }
.completion [aria-selected="true"] { background: color-mix(in srgb, var(--_accent) 16%, var(--_background)); }
::placeholder { color: var(--_muted); opacity: 1; }
.row { position: relative; display: flex; align-items: end; gap: .4em; }
.row textarea, .row button { min-height: 2.5em; border-radius: calc(var(--_radius) * .75); }
.row textarea {
  flex: 1; min-width: 0; max-height: 8em; padding: .48em .7em; font: inherit; color: inherit; background: none;
  border: 1px solid var(--_border); resize: none; field-sizing: content;
}
.row textarea:placeholder-shown { direction: inherit; }
.attach { width: 2.5em; border: 1px solid var(--_border); }
.send { padding: 0 1em; font-weight: 600; color: var(--_on-accent); background: var(--_accent); }
.send:focus-visible { outline-offset: 2px; }
@media (forced-colors: active) { .bubble, .send { border: 1px solid; } }
`;

/** @type {Map<string, CSSStyleSheet>} */
const sheets = new Map();

/** Returns a sheet that all elements share. */
export function styleSheet(css = CSS) {
  const known = sheets.get(css);
  if (known) return known;
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(css);
  sheets.set(css, sheet);
  return sheet;
}
