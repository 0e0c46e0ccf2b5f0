// The nodes' load and resource usage: each figure's label and format, and its chart of the last hour.

import { locale, t } from './language.js';

/**
 * @typedef {{ name: string, at: number[] } & Record<string, any>} NodeHistory Also a list of values for each charted figure.
 * @typedef {{ from: number, to: number, stepMs: number, history: NodeHistory[] }} History
 */

const CHARTED = ['connections', 'messagesPerSecond', 'p99Ms', 'cpu', 'memoryMb', 'freeDiskMb'];
const WIDTH = 360;
const HEIGHT = 100;

/** The number of line styles that centre.css defines. */
const LINE_STYLES = 12;

/** A chart's line has a gap where this many samples are missing. */
const GAP_STEPS = 3;

/** @type {[string, number][]} */
const TIME_UNITS = [['day', 86_400], ['hour', 3600], ['minute', 60], ['second', 1]];

/** @param {Intl.NumberFormatOptions} options */
const formatter = options => new Intl.NumberFormat(locale, { maximumFractionDigits: 1, ...options }).format;
const plain = formatter({});
const milliseconds = formatter({ style: 'unit', unit: 'millisecond' });
const megabytes = formatter({ style: 'unit', unit: 'megabyte' });
const gigabytes = formatter({ style: 'unit', unit: 'gigabyte' });
const megabits = formatter({ style: 'unit', unit: 'megabit-per-second', maximumFractionDigits: 1 });
const clock = new Intl.DateTimeFormat(locale, { timeStyle: 'short' });

/** @param {number} mb */
const size = mb => (mb < 1000 ? megabytes(mb) : gigabytes(mb / 1000));

/** @param {number} seconds */
function duration(seconds) {
  const [unit, length] = TIME_UNITS.find(([, each]) => seconds >= 2 * each) ?? ['second', 1];
  return formatter({ style: 'unit', unit })(Math.floor(seconds / length));
}

/** @type {Record<string, { label: () => string, format: (value: number) => string }>} */
export const FIGURES = {
  uptimeSeconds: { label: () => t('Uptime'), format: duration },
  connections: { label: () => t('Connections'), format: plain },
  messagesPerSecond: { label: () => t('Messages a second'), format: plain },
  p50Ms: { label: () => t('Latency, median'), format: milliseconds },
  p99Ms: { label: () => t('Latency, p99'), format: milliseconds },
  cpu: { label: () => t('CPU'), format: formatter({ style: 'percent', maximumFractionDigits: 0 }) },
  memoryMb: { label: () => t('Memory'), format: size },
  freeDiskMb: { label: () => t('Free disk'), format: size },
  lagBytes: { label: () => t('Lag'), format: formatter({ style: 'unit', unit: 'byte' }) },
  lagMs: { label: () => t('Latency of commits'), format: milliseconds },
  linkMbit: { label: () => t('Traffic between zones'), format: megabits },
  capacityMbit: { label: () => t('Capacity'), format: megabits },
};

/**
 * @param {string} tag
 * @param {string} className
 * @param {...(Node | string)} children
 */
function html(tag, className, ...children) {
  const made = Object.assign(document.createElement(tag), { className });
  made.append(...children);
  return made;
}

/**
 * @param {string} tag
 * @param {Record<string, string>} attributes
 * @param {...(Node | string)} children
 */
function svg(tag, attributes, ...children) {
  const made = document.createElementNS('http://www.w3.org/2000/svg', tag);
  for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, value);
  made.append(...children);
  return made;
}

/**
 * The smallest round number that is not below a value.
 * @param {number} value
 */
function ceilingOf(value) {
  if (value <= 0) return 1;
  const power = 10 ** Math.floor(Math.log10(value));
  return power * ([1, 2, 5].find(step => step * power >= value) ?? 10);
}

/**
 * @param {History} history
 * @param {NodeHistory} node
 * @param {(number | null)[]} values
 * @param {number} top
 */
function pathOf({ from, to, stepMs }, { at }, values, top) {
  return values.map((value, i) => {
    if (value === null) return '';
    const point = `${((at[i] - from) / (to - from) * WIDTH).toFixed(1)} ${(HEIGHT - value / top * HEIGHT).toFixed(1)}`;
    const continues = i > 0 && values[i - 1] !== null && at[i] - at[i - 1] <= GAP_STEPS * stepMs;
    return continues ? `L${point}` : `M${point}h0`; // With round caps, a single sample is a dot.
  }).join('');
}

/**
 * @param {History} history
 * @param {string} figure
 */
function chartOf(history, figure) {
  const { label, format } = FIGURES[figure];
  const highest = Math.max(0, ...history.history.flatMap(node => node[figure]));
  const top = figure === 'cpu' ? 1 : ceilingOf(highest);
  const lines = history.history.map((node, i) =>
    svg('path', { class: `line line${i % LINE_STYLES}`, d: pathOf(history, node, node[figure], top) }, svg('title', {}, node.name)));
  const described = t('{figure}: at most {highest} in the last hour', { figure: label(), highest: format(highest) });
  return html('figure', '',
    html('figcaption', '', label()),
    html('div', 'axis', format(top)),
    svg('svg', { 'viewBox': `0 0 ${WIDTH} ${HEIGHT}`, 'role': 'img', 'aria-label': described }, ...lines),
    html('div', 'axis', ...[history.from, (history.from + history.to) / 2, history.to].map(at => html('span', '', clock.format(at)))));
}

/**
 * @param {HTMLElement} target
 * @param {History} history
 */
export function drawCharts(target, history) {
  const legend = history.history.map((node, i) => html('li', '',
    svg('svg', { 'viewBox': '0 0 24 8', 'aria-hidden': 'true' }, svg('path', { class: `line line${i % LINE_STYLES}`, d: 'M1 4h22' })),
    node.name));
  const named = Object.assign(html('ul', 'legend', ...legend), { ariaLabel: t('Nodes') });
  target.replaceChildren(named, ...CHARTED.map(figure => chartOf(history, figure)));
}
