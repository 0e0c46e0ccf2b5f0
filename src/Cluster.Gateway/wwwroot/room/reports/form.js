// The dialog in which a user reports a message or a member.

import { directRoom } from '../../actor-cluster-client.js';
import { showDialog } from '../dialog.js';
import { button, element, setText } from '../dom.js';
import { addStyles, explain, labelled, tickBox } from './parts.js';

/**
 * @param {Element} opener
 * @param {import('../lines.js').ViewContext} context
 * @param {string} whom
 * @param {number} [seq] Their message, if that is what is reported.
 */
export function showReportForm(opener, { conversation: { client, room, connection }, words, nameOf, act }, whom, seq) {
  const { t } = words;
  const name = nameOf(whom);
  const kinds = [t('reports: Spam'), t('reports: Harassment'), t('reports: Something else')];
  const kind = element('select', {}, ...kinds.map(text => new Option(text)));
  const details = element('input', { maxlength: '900', autocomplete: 'off' });
  const block = tickBox(t('reports: Also block {name}', { name }));
  const fault = element('p', { class: 'error', role: 'alert' });
  const send = element('button', { class: 'primary' }, t('Report'));
  const form = element('form', { part: 'report-form', class: 'report-form' },
    labelled(t('reports: Reason'), kind), labelled(t('reports: Details (optional)'), details),
    !connection.list.isBlocked(whom) && block.node,
    element('p', { class: 'aside' }, t('reports: Moderators see your name. {name} does not see this report.', { name })), fault,
    element('div', { class: 'choices' }, button(t('Cancel'), () => dialog.close(), { class: 'plain' }), send));
  addStyles(opener);
  const title = seq ? t('reports: Report this message of {name}', { name }) : t('reports: Report {name}', { name });
  const dialog = showDialog(opener, title, words, form);
  kind.focus();
  form.addEventListener('submit', async event => {
    event.preventDefault();
    send.disabled = true;
    try {
      const reason = [kind.value, details.value.trim()].filter(Boolean).join(': ');
      await client.report(room, seq ? { seq, reason } : { whom, reason });
      if (block.input.checked) act(() => connection.store.actsIn(directRoom(whom)).block(true));
      const close = button(t('Close'), () => dialog.close(), { class: 'primary' });
      form.replaceChildren(element('p', { role: 'status' },
        t('reports: Thank you. You will be told the decision, unless the account is deleted first.')),
        element('div', { class: 'choices' }, close));
      close.focus();
    } catch (error) {
      setText(fault, explain(error, words));
      send.disabled = false;
    }
  });
}
