// The lines of a room: messages with their texts, files, threads and actions.

// Comments inside the text would be sent to every page, so they stand here.
// `.picture img.loaded` is gray, so that both black and white show where a picture is transparent.
// On `.rail`, the actions of a tall message stay in sight.
export const MESSAGES_CSS = `
.lines { --_indent: calc(var(--_gap2) + var(--_avatar) + var(--_gap)); }
.event, .divider { margin: var(--_gap) var(--_gap2); font-size: .8em; color: var(--_muted); text-align: center; overflow-wrap: anywhere; }
.divider { display: flex; align-items: center; gap: 1em; font-weight: 600; }
.divider::before, .divider::after { content: ""; flex: 1; border-top: var(--_line); }
.divider.unread { --_line: 1px solid var(--_accent); color: var(--_link); }

.message {
  position: relative; display: flex; flex-direction: column; align-items: start; margin-top: var(--_gap); padding: 1px var(--_gap2);
}
.message.other { padding-inline-start: var(--_indent); }
.message.own { align-items: end; }
.message.system { align-items: center; }
.message.continues { margin-top: 1px; }
.found { background: color-mix(in srgb, var(--_accent) 8%, transparent); }
.head { font-size: .8em; color: var(--_muted); margin: 0 .3em .15em; overflow-wrap: anywhere; }
.author { font-weight: 600; color: var(--_text); }
.bot { padding: 0 .4em; border: var(--_line); border-radius: .4em; }
.message > .avatar { position: absolute; inset-inline-start: var(--_gap2); top: 1.35em; }
:is(.own, .system, .continues:not(.found)) > .avatar { display: none; }
.bubble {
  max-width: min(88%, 46em); padding: .45em .8em; overflow: hidden; overflow-wrap: anywhere;
  background: var(--_bubble); border-radius: var(--_radius);
}
.streamed .bubble { width: 100%; max-width: 46em; }
.own .bubble { color: var(--_on-accent); background: var(--_accent); }
.own .bubble :focus-visible { outline-color: var(--_on-accent); }
.system .bubble { font-size: .9em; background: none; border: 1px dashed var(--_border); }
.mention .bubble { background: var(--_tint); }
.only-files .bubble { padding: 0; color: inherit; background: none; border-radius: 0; }
.receipt { margin: .1em .3em; font-size: .8em; color: var(--_muted); overflow-wrap: anywhere; }
progress { width: 6em; accent-color: var(--_accent); }
.pending .note, .unsaved { color: var(--_muted); }
.late { animation: late 1s step-end; }
@keyframes late { from { visibility: hidden; font-size: 0; } }
.rejected .bubble { color: var(--_text); background: none; border: 1px solid var(--_error); }
.reason { font-size: var(--_small); color: var(--_error); text-align: end; overflow-wrap: anywhere; }

.text { white-space: pre-wrap; }
.text[data-long] { display: block; max-height: 24em; overflow-y: auto; }
.text :is(pre, blockquote, ul, ol, .table, .heading, hr) { margin: .35em 0; }
.text blockquote { padding-inline-start: .6em; border-inline-start: 3px solid #8888; }
.text :is(ul, ol) { padding-inline-start: 1.7em; }
.text ul { list-style-type: disc; }
.text ul ul { list-style-type: circle; }
.text li :is(ul, ol) { margin: 0; }
.text hr { border: 0; border-top: 1px solid #8886; }
.heading { display: block; }
.level1 { font-size: 1.3em; }
.level2 { font-size: 1.18em; }
.level3 { font-size: 1.08em; }
.table { overflow-x: auto; animation: more-beyond linear; animation-timeline: scroll(self inline); }
@keyframes more-beyond { 0%, 97% { mask-image: linear-gradient(to right, #000 calc(100% - 2.5em), transparent); } }
.table table { width: max-content; border-collapse: collapse; font-size: .93em; overflow-wrap: normal; }
.table :is(th, td) { max-width: 16em; padding: .3em .6em; text-align: start; vertical-align: top; border: 1px solid #8886; }
.table :is(th, td).center { text-align: center; }
.table :is(th, td).end { text-align: end; }
.table th, .text :not(pre) > code, .text > code, .text pre { background: #8882; }
.text code { font: .9em/1.45 ui-monospace, monospace; }
.text :not(pre) > code, .text > code, .text pre { padding: .1em .3em; border-radius: 4px; }
.own .table th, .own .text :not(pre) > code, .own .text > code, .own .text pre { background: #0002; }
.text pre { padding: .4em .6em; font: inherit; white-space: pre-wrap; }
.text pre::before { content: attr(data-language); display: block; font-size: .8em; }
.at { font-weight: 600; }
.quote {
  display: block; max-width: 100%; margin-bottom: .25em; padding: 0 .5em; font-size: var(--_small); text-align: start;
  overflow: hidden; white-space: nowrap; text-overflow: ellipsis; border-inline-start: 3px solid; border-radius: 0;
}

.summary { --_avatar: 20px; display: flex; align-items: center; gap: var(--_gap); max-width: 100%; margin-top: 2px; white-space: nowrap; }
.replies {
  flex: none; display: flex; align-items: center; padding: .2em .3em; font-size: var(--_small); font-weight: 600; color: var(--_link);
}
.replies:hover, .reply-line button:hover { background: var(--_hover); }
.replies .avatar { margin-inline-end: 3px; }
.replies .avatar:last-of-type { margin-inline-end: .5em; }
.writers { min-width: 0; font-size: .8em; color: var(--_muted); overflow: hidden; text-overflow: ellipsis; }
.reply-line { margin-top: var(--_half); padding-inline: calc(var(--_indent) - 2em) var(--_gap2); }
.reply-line button { display: flex; align-items: center; gap: .65em; max-width: 100%; min-height: 2.2em; font-size: var(--_small); }
.reply-line .names-me { font-weight: 600; background: var(--_tint); }
.reply-line .icon { color: var(--_link); }
.reply-line span { overflow: hidden; white-space: nowrap; text-overflow: ellipsis; }

.files { display: flex; flex-wrap: wrap; align-items: start; gap: var(--_half); margin: .25em 0; }
.own .files { justify-content: end; }
.file { position: relative; max-width: 100%; padding: 0; overflow: hidden; color: var(--_text); background: var(--_bubble); }
.file .picture, .file img, .file .no-picture { position: absolute; inset: 0; width: 100%; height: 100%; }
.file img { object-fit: contain; }
.file[data-mark]::after {
  content: attr(data-mark); position: absolute; inset: auto auto var(--_half) var(--_half); padding: 0 .4em;
  font-size: var(--_small); font-weight: 600; color: #fff; background: #000; border-radius: .3em;
}
.no-picture { display: none; align-content: center; padding: var(--_gap); font-size: var(--_small); text-align: center; }
.failed > .no-picture { display: block; }
.failed > img, img:not([src]) { visibility: hidden; }
.card {
  display: flex; flex-wrap: wrap; align-items: center; width: 20em; max-width: 100%; overflow: hidden;
  color: var(--_text); background: var(--_background); border: var(--_line); border-radius: var(--_round);
}
.card > .tool { margin-inline-start: var(--_half); color: var(--_link); }
.save { flex: 1; display: flex; align-items: center; gap: var(--_gap); min-width: 0; padding: var(--_gap) calc(var(--_gap) * 1.5); }
.save > span { flex: 1; min-width: 0; text-align: start; }
.save .icon, .size { color: var(--_muted); }
.save:hover { background: var(--_hover); }
.own .card :focus-visible { outline-color: var(--_accent); }
.size { font-size: var(--_small); white-space: nowrap; }
.card :is(audio, video, .note) { flex-basis: 100%; width: 100%; }
.card video { aspect-ratio: 16 / 9; background: #000; }
.card .note { padding: 0 var(--_gap) var(--_gap); }
.unsent-file { display: flex; align-items: center; gap: var(--_gap); }
.local { flex: none; width: 2.6em; height: 2.6em; margin: 2px 0; object-fit: cover; border-radius: 4px; }
.viewer { display: grid; justify-items: center; gap: var(--_gap); padding: var(--_gap); }
.steps { display: flex; gap: var(--_gap); }
.viewer .picture { display: grid; place-items: center; min-width: 12em; min-height: 8em; }
.viewer img { min-width: 1px; min-height: 1px; max-width: 100%; max-height: calc(100dvh - 11em); }
.picture img.loaded { background: #b4b4b4; }
.viewer .zoom { max-width: 100%; max-height: calc(100dvh - 11em); padding: 0; overflow: auto; border-radius: 0; cursor: zoom-in; }
.viewer .zoom[aria-pressed=true] { cursor: zoom-out; }
.viewer .zoom[aria-pressed=true] .picture { width: max-content; }
.viewer .zoom[aria-pressed=true] img { max-width: max(90vw, 1200px); max-height: none; }

.reactions { display: flex; flex-wrap: wrap; gap: .25em; }
.reactions button { margin-top: .2em; padding: .1em .5em; font-size: var(--_small); border: var(--_line); border-radius: 1em; }
.reactions [aria-pressed="true"] { border-color: var(--_accent); background: var(--_tint); }
.actions {
  display: none; flex-wrap: wrap; position: absolute; z-index: 1; top: -1.1em; inset-inline-end: var(--_gap2);
  max-width: calc(100% - 2 * var(--_gap2)); padding: 2px; font-size: .9em;
  background: var(--_background); border: var(--_line); border-radius: var(--_round); box-shadow: var(--_shadow);
}
.own .actions { inset-inline: var(--_gap2) auto; }
.actions button { min-width: calc(var(--_control) - 6px); min-height: calc(var(--_control) - 6px); }
.actions > button:not(.danger) { width: calc(var(--_control) - 6px); padding: 0; }
.actions button:hover { background: var(--_hover); }
.more { display: grid; width: 0; min-width: 100%; border-top: var(--_line); }
.more button { text-align: start; }
.message.active .actions { display: flex; z-index: 2; }
@media (hover: hover) {
  .message:hover .actions { display: flex; }
  .message[data-seq]:not(.found):hover { background: color-mix(in srgb, var(--_text) 3%, transparent); }
}
.rail { display: contents; }
@media not (pointer: coarse) {
  .rail { position: absolute; inset: -1.1em var(--_gap2) 0; display: flex; align-items: start; justify-content: end; pointer-events: none; }
  .own .rail { justify-content: start; }
  .rail .actions { position: sticky; top: 0; inset-inline: auto; max-width: 100%; pointer-events: auto; }
}
@media (pointer: coarse) {
  .actions { top: 100%; }
  .actions:has(> .danger) > :not(.danger) { display: none; }
  .actions button, .bar, .replies, .reply-line button { min-height: var(--_control); }
}
`;
