// A NuGet audit source on loopback, with one made-up advisory of low severity for every version of a package.
//   node advisories.mjs URL PACKAGE

import { createServer } from 'node:http';

const [url, name] = process.argv.slice(2);
const documents = {
  '/index.json': { version: '3.0.0', resources: [{ '@id': `${url}/pages.json`, '@type': 'VulnerabilityInfo/6.7.0' }] },
  '/pages.json': [{ '@name': 'base', '@id': `${url}/base.json`, '@updated': '2020-01-01T00:00:00Z' }],
  '/base.json': { [name]: [{ url: `${url}/made-up`, severity: 0, versions: '[0.0.0, )' }] },
};
createServer((request, response) => response.end(JSON.stringify(documents[request.url]))).listen(new URL(url).port, '127.0.0.1');
