// Rows of the server as a table. Only cells that change are touched, so focus and selection stay. Every value is text.

import { FIGURES } from './centre-usage.js';
import { locale, t } from './language.js';

const MARKS = {
  up: '✓', Done: '✓', warning: '!', fault: '✗', out: '✗', 'not heard': '✗', Failed: '✗', mirrored: '✓', 'one copy': '✗',
  ok: '✓', failing: '✗',
};
const TIMES = ['at', 'since', 'drains', 'lastSuccess', 'lastFailure'];
const SHARES = ['progress', 'mediaLoad'];
const LONG_FROM = 24;
const clock = new Intl.DateTimeFormat(locale, { dateStyle: 'short', timeStyle: 'medium' });

export const element = (tag, textContent = '') => Object.assign(document.createElement(tag), { textContent });

export function write(target, text) {
  if (target.textContent !== text) target.textContent = text;
}

/** deedsOf(row): what can be done with it, each with a label; begin(deed) is called for the one that is chosen. */
export function fill(table, rows, deedsOf, begin) {
  const columns = Object.keys(rows[0] ?? {}).filter(column => rows.some(row => (row[column] ?? '') !== ''));
  if (table.dataset.columns !== columns.join()) {
    table.dataset.columns = columns.join();
    table.replaceChildren(rows.length === 0 ? element('caption', t('None.')) : '');
    if (rows.length > 0) table.createTHead().insertRow().append(...columns.map(column => element('th', labelOf(column))), element('td'));
    table.createTBody();
  }
  const body = table.tBodies[0];
  while (body.rows.length > rows.length) body.deleteRow(-1);
  rows.forEach((row, i) => {
    const line = body.rows[i] ?? newLine(body, columns);
    columns.forEach((column, at) => fillCell(line.cells[at], column, row[column] ?? ''));
    fillDeeds(line.lastChild, deedsOf(row), begin);
  });
}

function newLine(body, columns) {
  const line = body.insertRow();
  for (const column of columns) line.insertCell().dataset.label = labelOf(column);
  line.insertCell().className = 'deeds';
  return line;
}

function fillCell(cell, column, value) {
  const mark = ['health', 'state', 'severity'].includes(column) && MARKS[value];
  const text = mark ? `${mark} ${value}`
    : TIMES.includes(column) && /^\d{4}-/.test(value) ? clock.format(new Date(value))
    : SHARES.includes(column) && value !== '' ? `${Math.round(value * 100)} %`
    : FIGURES[column] && value !== '' ? FIGURES[column].format(value)
    : String(value);
  write(cell, text);
  cell.className = mark ? (mark === '✓' ? 'good' : 'bad') : text.length >= LONG_FROM ? 'long' : '';
}

function fillDeeds(cell, deeds, begin) {
  while (cell.children.length > deeds.length) cell.lastChild.remove();
  deeds.forEach((deed, i) => {
    const button = cell.children[i] ?? cell.appendChild(element('button'));
    write(button, deed.label);
    button.title = deed.question;
    button.onclick = () => begin(deed);
  });
}

const labelOf = column => FIGURES[column]?.label() ?? t(column[0].toUpperCase() + column.slice(1).replace(/[A-Z]/g, capital => ` ${capital.toLowerCase()}`));
