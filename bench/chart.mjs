// Draws docs/images/benchmarks.svg from the benchmarks' own output, which headlines.jsonl keeps.
//   node bench/chart.mjs            Draws the chart.
//   node bench/chart.mjs --measure  Runs the benchmarks first. That needs redis-server, PostgreSQL and 25 quiet minutes.
//   node bench/chart.mjs --check    Fails if the committed chart differs.

import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/** @typedef {{title: string, command: string, other: string}} Headline */
/** @typedef {{value: number, yardstick: number, unit: string}} Result */

const REDIS = 'SignalR with Redis and PostgreSQL';
const BARE_REDIS = 'SignalR with Redis, storing nothing';
const SHORT = '--runs 3 --seconds 2';
/** @type {Headline[]} */
const HEADLINES = [
  { title: 'Deliveries a second, 250 rooms of 4', command: `chat-postgres --shape small ${SHORT} --warm-up 45`, other: REDIS },
  { title: 'Deliveries a second, 10 rooms of 100', command: `chat-postgres --shape medium ${SHORT} --warm-up 30`, other: REDIS },
  { title: 'Deliveries a second, 250 rooms of 4, SQLite', command: `chat --shape small ${SHORT} --warm-up 45`, other: BARE_REDIS },
  { title: 'Deliveries a second, 1 room of 2,000, SQLite', command: `chat --shape large ${SHORT} --warm-up 20`, other: BARE_REDIS },
  {
    title: 'Milliseconds until the rooms of a killed node reply (less is better)',
    command: 'failover --runs 1 --peer',
    other: 'Plain Akka.NET with default settings',
  },
];
const [WIDTH, MARGIN, BARS_LEFT, BAR_MAX, ROW_HEIGHT] = [760, 16, 270, 400, 104];

const pathOf = (/** @type {string} */ name) => fileURLToPath(new URL(name, import.meta.url));
const [resultsFile, chartFile] = [pathOf('headlines.jsonl'), pathOf('../docs/images/benchmarks.svg')];

/** @param {Headline} headline Returns the last line that its benchmark prints. */
function measure({ command }) {
  console.log(command);
  const args = ['run', '-c', 'Release', '--project', pathOf('Cluster.Bench'), '--', ...command.split(' '), '--json'];
  return execFileSync('dotnet', args, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'] }).trim().split('\n').at(-1);
}

/**
 * Each pair of bars has its own scale, which begins at zero.
 * @param {Headline} headline
 * @param {Result} result
 * @param {number} top
 */
function rowOf({ title, command, other }, { value, yardstick }, top) {
  const bars = [{ name: 'ActorCluster', amount: value, color: '#1f6feb' }, { name: other, amount: yardstick, color: '#8c959f' }];
  return [
    `<text x="${MARGIN}" y="${top + 14}" font-weight="bold">${title}</text>`,
    `<text x="${MARGIN}" y="${top + 32}" font-family="monospace" font-size="12" fill="#57606a">${command}</text>`,
    ...bars.flatMap(({ name, amount, color }, index) => {
      const [y, length] = [top + 42 + index * 22, Math.round(BAR_MAX * amount / Math.max(value, yardstick))];
      return [
        `<text x="${MARGIN}" y="${y + 14}">${name}</text>`,
        `<rect x="${BARS_LEFT}" y="${y}" width="${length}" height="18" fill="${color}"/>`,
        `<text x="${BARS_LEFT + length + 6}" y="${y + 14}">${amount.toLocaleString('en', { maximumSignificantDigits: 3 })}</text>`,
      ];
    }),
  ];
}

/** @param {Result[]} results In the order of the headlines. */
function chartOf(results) {
  const height = MARGIN + results.length * ROW_HEIGHT;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH}" height="${height}" font-family="sans-serif" font-size="13" fill="#1f2328">`,
    '<rect width="100%" height="100%" fill="#fff"/>',
    ...HEADLINES.flatMap((headline, index) => rowOf(headline, results[index], MARGIN + index * ROW_HEIGHT)),
    '</svg>\n',
  ].join('\n');
}

const [flag, ...rest] = process.argv.slice(2);
if (![undefined, '--measure', '--check'].includes(flag) || rest.length > 0) throw new Error('Give --measure, --check or nothing.');
if (flag === '--measure') writeFileSync(resultsFile, `${HEADLINES.map(measure).join('\n')}\n`);
const chart = chartOf(readFileSync(resultsFile, 'utf8').trim().split('\n').map(line => JSON.parse(line)));
if (flag !== '--check') writeFileSync(chartFile, chart);
else if (chart !== readFileSync(chartFile, 'utf8').replaceAll('\r', '')) throw new Error('The chart is outdated: node bench/chart.mjs');
