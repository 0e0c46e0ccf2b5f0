// The layout of the room view: its header, its panes and its details.

export const ROOM_CSS = `
.header { flex: none; display: flex; align-items: center; gap: var(--_gap); min-height: 3.7em; padding: 0 calc(var(--_gap) * 1.5); }
.header { border-bottom: var(--_line); }
.names { flex: 1; min-width: 0; }
.names > * { margin: 0; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; outline: none; }
.names h2 { font-size: 1.05em; }
.names p { font-size: var(--_small); color: var(--_muted); }
.vacant .panes { visibility: hidden; }
@media (max-width: 30rem) {
  .header .plain span { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); }
}

.panes { position: relative; flex: 1; min-height: 0; display: flex; }
.pane { flex: 1; min-width: 0; display: flex; flex-direction: column; }
.panel { flex: 0 1 24em; border-inline-start: var(--_line); }
.covered .room { visibility: hidden; }
.covered .panel { position: absolute; inset: 0; border: 0; }
.missed {
  position: absolute; z-index: 3; inset: 0 0 auto; display: flex; justify-content: space-between; padding: 0;
  color: var(--_on-accent); background: var(--_accent);
}
.missed button { padding: var(--_gap) var(--_gap2); font-weight: 600; outline-color: var(--_on-accent); }
.history { position: relative; flex: 1; min-height: 0; display: flex; }
.earlier, .newest {
  position: absolute; z-index: 2; left: 50%; translate: -50%; padding: .3em var(--_gap2); font-size: var(--_small);
  background: var(--_background); border: var(--_line); border-radius: 1em; box-shadow: var(--_shadow);
}
.earlier { top: var(--_gap); }
.missed:not([hidden]) + .earlier { top: 3.5em; }
.newest { bottom: var(--_gap); }
.lines {
  position: relative; flex: 1; min-width: 0; margin: 0; padding: var(--_gap) 0 0;
  list-style: none; overflow: hidden auto; overflow-anchor: none; scrollbar-gutter: stable;
}
.activity {
  flex: none; display: flex; align-items: center; height: 2em; padding: 0 var(--_gap2); font-size: var(--_small); white-space: nowrap;
}
.typing { flex: 1; min-width: 0; overflow: hidden; color: var(--_muted); }
.stop { margin-inline-start: var(--_half); padding: .1em var(--_gap); font-weight: 600; border: var(--_line); }

.details { flex: 1; display: flex; flex-direction: column; gap: var(--_gap2); padding: var(--_gap2); overflow-y: auto; }
.details form, .ways-out { position: relative; display: flex; flex-wrap: wrap; gap: var(--_half) var(--_gap); }
.details label { flex-basis: 100%; font-size: var(--_small); font-weight: 600; }
.details input { flex: 1 1 9em; }
#naming input { flex-basis: 100%; margin-bottom: var(--_half); }
.ways-out { gap: var(--_gap); padding-top: var(--_gap2); border-top: var(--_line); }
.members { margin: 0; padding: 0; list-style: none; }
.members li { position: relative; display: flex; flex-wrap: wrap; align-items: center; gap: 0 var(--_gap); padding: var(--_half) 0; }
.members li > div { flex: 1; min-width: 0; padding-inline-end: var(--_control); overflow-wrap: anywhere; }
.members li > div > * { display: block; padding: 0; text-align: start; border-radius: 0; }
.members li > div > button:hover { text-decoration: underline; }
.members details { flex-basis: 100%; }
.members summary { position: absolute; top: var(--_half); inset-inline-end: 0; list-style: none; }
.members details button {
  display: block; width: 100%; min-height: var(--_control); padding-inline-start: calc(var(--_avatar) + var(--_gap));
}
.members details button { text-align: start; }
.members details button:hover { background: var(--_hover); }
`;
