// The pure rules of the pages: translations, the ends of links and mentions, the layout of tiles, and the sizes of pictures.

import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { Silence } from '../../src/Cluster.Gateway/wwwroot/actor-cluster-silence.js';
import { PictureSizes } from '../../src/Cluster.Gateway/wwwroot/actor-cluster-sizes.js';
import de from '../../src/Cluster.Gateway/wwwroot/text/languages/de.js';
import fr from '../../src/Cluster.Gateway/wwwroot/text/languages/fr.js';
import ja from '../../src/Cluster.Gateway/wwwroot/text/languages/ja.js';
import reportsDe from '../../src/Cluster.Gateway/wwwroot/text/languages/reports-de.js';
import reportsFr from '../../src/Cluster.Gateway/wwwroot/text/languages/reports-fr.js';
import reportsJa from '../../src/Cluster.Gateway/wwwroot/text/languages/reports-ja.js';
import { urlsIn } from '../../src/Cluster.Gateway/wwwroot/text/links.js';
import { mentionsIn } from '../../src/Cluster.Gateway/wwwroot/text/mentions.js';
import { errorsIn } from '../../src/Cluster.Gateway/wwwroot/text/words.js';
import { layoutOf } from '../../src/Cluster.Sample/wwwroot/call/layout.js';
import { runCases } from './cases.mjs';
import { PAGES, SDK, textsIn } from './catalogs.mjs';

const LANGUAGES = ['de', 'fr', 'ja'];
const read = path => readFileSync(new URL(`../../src/${path}`, import.meta.url), 'utf8');
const catalogOf = (page, language) => JSON.parse(readFileSync(page.catalog(language), 'utf8'));
const valuesOf = text => [...new Set(text.match(/\{\w+\}/g))].sort();
const startsBeforeEndOf = (a, b) => a.left < b.left + b.width && a.top < b.top + b.height;

await runCases({
  'each text has each translation, with the same values'() {
    const ofPages = Object.values(PAGES).map(page => [page.folder, LANGUAGES.map(language => catalogOf(page, language))]);
    const ofSdk = [{ ...de, ...reportsDe }, { ...fr, ...reportsFr }, { ...ja, ...reportsJa }];
    for (const [folder, catalogs] of [...ofPages, [SDK, ofSdk]]) {
      for (const catalog of catalogs) {
        assert.deepEqual(textsIn(folder).filter(text => !catalog[text]), []);
        for (const [text, translated] of Object.entries(catalog)) assert.deepEqual(valuesOf(translated), valuesOf(text), text);
      }
    }
  },

  'each rejection of a room or an account has a translation'() {
    const ofRooms = read('Cluster.Core/ChatRooms/Model/Api/RoomRefusal.cs').match(/(?<=^ {4})\w+(?=,$)/gm).filter(code => code !== 'None');
    const files = readdirSync(new URL('../../src/Cluster.Sample/SignIn', import.meta.url), { recursive: true })
      .filter(file => file.endsWith('.cs'));
    const ofAccounts = files.flatMap(file => read(`Cluster.Sample/SignIn/${file}`).match(/(?<=(?:Status\d{3}\w+),\s+")\w+(?=")/g) ?? []);
    const forPrograms = ['NotJson', 'ForeignOrigin', 'BodyTooLarge', 'BadCommand', 'NotOpen', 'WrongPiece', 'TooManyOpen', 'IdUsed'];
    assert.ok(ofRooms.length > 20 && ofAccounts.length > 15);
    for (const language of LANGUAGES) {
      const catalog = { ...Object.fromEntries(errorsIn(language)), ...catalogOf(PAGES.sample, language) };
      assert.deepEqual([...ofRooms, ...ofAccounts].filter(code => !forPrograms.includes(code) && !catalog[`error ${code}`]), []);
    }
  },

  'a link ends where its reader expects'() {
    for (const [text, ...urls] of [
      ['https://example.co.jp/a.pdf、確認お願いします。', 'https://example.co.jp/a.pdf'],
      ['資料はhttps://example.co.jp/a.pdfを見て', 'https://example.co.jp/a.pdf'],
      ['「https://example.org/wiki/東京の歴史」', 'https://example.org/wiki/東京の歴史'],
      ['(https://example.org/wiki/Cluster_(Informatik)).', 'https://example.org/wiki/Cluster_(Informatik)'],
      ['« https://example.fr/été », HTTP://[::1]:8080/a?b=https://c!', 'https://example.fr/été', 'HTTP://[::1]:8080/a?b=https://c'],
      ['https://. http:// javascript:alert(1)'],
    ]) assert.deepEqual([...urlsIn(text)].map(({ url }) => url), urls);
  },

  'links of random texts lie in them, one after the other'() {
    const parts = ['https://', 'http://', 'a', '.', '(', ')', ']', '、', 'を', ' ', '/', '*', '\ud83d'];
    let seed = 25;
    for (let i = 0; i < 5000; i++) {
      const text = Array.from({ length: 12 }, () => parts[(seed = seed * 48271 % 2147483647) % parts.length]).join('');
      let end = 0;
      for (const { url, index } of urlsIn(text)) {
        assert.ok(index >= end && text.startsWith(url, index), text);
        end = index + url.length;
      }
    }
  },

  'a mention is a whole name, and the longest one'() {
    const people = () => [['ann', 'Ann'], ['lee', 'Ann Lee'], ['y', '山田'], ['t', '山田太郎'], ['eve@SSO', 'Eve'], ['e2', 'eve']]
      .map(([user, displayName]) => ({ user, displayName }));
    for (const [text, ...users] of [
      ['@Anna'], ['info@annex.de'], ['me@ann'], ['josé@ann'], ['@ann-marie @ann.lee @ann_ @ann/package @ann@example.org'],
      ['https://example.com/@ann example.org/@ann'], ['`@ann`\n```\n@ann'], ["(@ann). @ann's _@ann_ `x` @ann", 'ann', 'ann', 'ann', 'ann'],
      ['@ANN, @ann lee', 'ann', 'lee'], ['＠山田太郎さん、@山田さん', 't', 'y'], ['@eve', 'eve@SSO', 'e2'], ['@eve@sso', 'eve@SSO'],
    ]) assert.deepEqual(mentionsIn(text, people).flatMap(mention => mention.users), users, text);
  },

  'tiles lie inside the room and do not overlap'() {
    for (const [width, height] of [[1256, 620], [366, 520], [900, 200]]) {
      for (let count = 1; count <= 25; count++) {
        for (const boxes of [false, true].map(hasStage => layoutOf(count, hasStage, width, height))) {
          assert.equal(boxes.length, count);
          boxes.forEach((a, i) => {
            assert.ok(a.width > 0 && a.left > -1 && a.top > -1 && a.left + a.width < width + 1 && a.top + a.height < height + 1);
            assert.ok(!boxes.slice(0, i).some(b => startsBeforeEndOf(a, b) && startsBeforeEndOf(b, a)));
          });
        }
      }
    }
  },

  'a small tile gets the small picture, but the main one of a phone does not'() {
    const isSmall = (clientWidth, pageWidth) => new PictureSizes().isSmall({ isConnected: true, clientWidth }, 1, 0, pageWidth);
    assert.deepEqual([isSmall(336, 1280), isSmall(336, 360), isSmall(160, 360), isSmall(400, 1280)], [true, false, true, false]);
  },

  'a silent connection is replaced, and the next silent one later'() {
    const silence = new Silence();
    const firstAt = (connection, from, heard = () => 7, isExpected = true) => Array.from({ length: 60 }, (_, i) => from + i)
      .find(second => silence.isTooLong(connection, heard(second), isExpected, second * 1000));
    assert.deepEqual([firstAt({}, 0), firstAt({}, 100)], [5, 110]);
    assert.equal(firstAt({}, 200, second => Math.min(second, 230)), 235);
    assert.equal(firstAt({}, 300, () => 0, false), undefined);
  },

  'a connection that loses packets gets small pictures, for longer each time'() {
    const sizes = new PictureSizes();
    const isSmall = now => sizes.isSmall({ isConnected: true, clientWidth: 900 }, 1, now);
    sizes.count({ received: 1000, lost: 20 }, 0);
    assert.equal(isSmall(1), false);
    sizes.count({ received: 1900, lost: 120 }, 2000);
    assert.deepEqual([isSmall(16_000), isSmall(17_000)], [true, false]);
    sizes.count({ received: 2800, lost: 220 }, 20_000);
    assert.deepEqual([isSmall(49_000), isSmall(50_000)], [true, false]);
    sizes.count({ received: 10, lost: 5 }, 51_000); // Of a new connection.
    assert.equal(isSmall(51_001), false);
  },
});
