// The lines around the list of conditions, with which the control centre opens.

import { locale, t } from './language.js';

/** @type {[Intl.RelativeTimeFormatUnit, number][]} */
const UNITS = [['day', 86_400_000], ['hour', 3_600_000], ['minute', 60_000]];

/**
 * A node that is gone finds nothing, so no condition names it.
 * @param {{name: string, health: string}[]} nodes
 */
export function absentNodes(nodes) {
  const names = nodes.filter(node => ['out', 'not heard'].includes(node.health)).map(node => node.name);
  return names.length === 0 ? '' : t('Down or unreachable: {nodes}', { nodes: names.join(', ') });
}

/**
 * @param {{at: string} | undefined} backup
 * @param {number} now
 */
export function backupAge(backup, now) {
  if (!backup) return t('No backup has been made.');
  const age = Math.max(0, now - Date.parse(backup.at));
  const [unit, length] = UNITS.find(([, length]) => age >= 2 * length) ?? UNITS[2];
  return t('Last backup: {ago}', { ago: new Intl.RelativeTimeFormat(locale).format(-Math.floor(age / length), unit) });
}
