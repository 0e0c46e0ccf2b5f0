// Collects the English texts of the pages, which each catalog must translate.

import { readFileSync, readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const source = path => fileURLToPath(new URL(`../../src/${path}`, import.meta.url));
const IN_SCRIPTS = [/\bt(?:Nodes)?\('([^']+)'/g];
const IN_MARKUP = [/>([^<>]*\p{L}[^<>]*)</gu, /(?:aria-label|placeholder|title)="(.+?)"/g];
const SAME_EVERYWHERE = ['ActorCluster'];

export const PAGES = {
  sample: { folder: source('Cluster.Sample/wwwroot'), catalog: language => source(`Cluster.Sample/wwwroot/languages/${language}.json`) },
  centre: { folder: source('Cluster.Gateway/Admin'), catalog: language => source(`Cluster.Gateway/Admin/centre-${language}.json`) },
};

export const SDK = source('Cluster.Gateway/wwwroot');

export function textsIn(folder) {
  const files = readdirSync(folder, { recursive: true }).filter(file => /\.(js|html)$/.test(file) && !file.startsWith('vendor'));
  const texts = files.flatMap(file => {
    const patterns = file.endsWith('.js') ? IN_SCRIPTS : IN_MARKUP;
    const content = readFileSync(`${folder}/${file}`, 'utf8').replace(/<script>.*?<\/script>/gs, '');
    return patterns.flatMap(pattern => [...content.matchAll(pattern)].map(match => match[1].trim()));
  });
  return [...new Set(texts)].filter(text => !SAME_EVERYWHERE.includes(text));
}
