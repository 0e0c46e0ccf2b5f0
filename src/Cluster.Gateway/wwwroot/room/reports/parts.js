// What the views of reports share. Importing it adds their texts, which begin with 'reports: ' before the English one.

import { addressOf } from '../../actor-cluster-client.js';
import { failureOf } from '../../store/failures.js';
import { labelOf } from '../../store/membership.js';
import de from '../../text/languages/reports-de.js';
import fr from '../../text/languages/reports-fr.js';
import ja from '../../text/languages/reports-ja.js';
import { addDefaultTexts } from '../../text/words.js';
import { element } from '../dom.js';
import { styleSheet } from '../styles.js';

/** @import { Words } from '../../text/words.js' */

const en = Object.fromEntries(Object.keys(de).map(text => [text, text.replace('reports: ', '')]));
for (const [language, texts] of Object.entries({ en, de, fr, ja })) addDefaultTexts(language, texts);

const CSS = `
dialog:has(.report-form) { width: 26em; }
dialog:has(.queue) { width: 38em; }
.report-form, .report { display: grid; gap: var(--_gap); padding: var(--_gap) var(--_gap2) var(--_gap2); overflow-wrap: anywhere; }
.report + .report, .outcome, .open-reports { border-top: var(--_line); }
:is(.report-form, .report) :is(p, ul, .error, .choices) { margin: 0; padding: 0; list-style: none; }
:is(.report-form, .report) label { display: grid; gap: 2px; font-size: var(--_small); }
:is(.report-form, .report) label.tick { display: flex; align-items: center; gap: var(--_gap); min-height: 1.9em; font-size: 1em; }
:is(.report-form, .report) :is(input, select) { font-size: 1rem; }
.evidence { max-height: 12em; margin: 0; padding: var(--_gap); overflow-y: auto; white-space: pre-wrap; background: var(--_bubble); }
.evidence { border-radius: var(--_round); unicode-bidi: plaintext; }
.report .show { padding: 0; color: var(--_link); text-decoration: underline; }
.reports { flex: none; max-height: 40%; overflow-y: auto; }
.open-reports { display: flex; justify-content: space-between; align-items: center; width: 100%; min-height: var(--_control); }
.open-reports { padding: var(--_half) var(--_gap2); border-radius: 0; }
.outcome { display: flex; align-items: start; justify-content: space-between; padding-inline-start: var(--_gap2); }
.outcome p { margin: var(--_gap) 0; font-size: var(--_small); overflow-wrap: anywhere; }
`;

/** @param {Element} node It is in the shadow root that needs the styles. */
export function addStyles(node) {
  const { adoptedStyleSheets } = /** @type {ShadowRoot} */ (node.getRootNode());
  if (!adoptedStyleSheets.includes(styleSheet(CSS))) adoptedStyleSheets.push(styleSheet(CSS));
}

/**
 * @param {string} text
 * @param {HTMLElement} field
 */
export const labelled = (text, field) => element('label', {}, text, field);

/** @param {string} text */
export function tickBox(text) {
  const input = element('input', { type: 'checkbox' });
  return { input, node: element('label', { class: 'tick' }, input, text) };
}

/**
 * @param {{room: string, title?: string}} report
 * @param {import('../../store/profiles.js').Profiles} profiles
 * @param {Words} words
 */
export const placeOf = ({ room, title = '' }, profiles, words) =>
  (room && addressOf(room).kind !== 'direct' ? labelOf({ room, title }, profiles, words) : words.t('reports: a direct conversation'));

/**
 * The server's own sentence says which limit or rule has rejected a report or a decision.
 * @param {unknown} error
 * @param {Words} words
 */
export function explain(error, words) {
  const failure = failureOf(error);
  return failure.code === 'NotAllowed' ? failure.message : words.explain(failure);
}
