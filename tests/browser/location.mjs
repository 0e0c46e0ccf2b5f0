// A photo is sent without the place where it was taken.

import assert from 'node:assert/strict';
import { crc32 } from 'node:zlib';
import { withoutLocation } from '../../src/Cluster.Gateway/wwwroot/outbox/location.js';
import { runCases } from './cases.mjs';

const LATITUDE = '~LATITUDE~~~~~~~~~~~~~~~';

/** A JPEG's beginning, with an orientation and perhaps a GPS directory of two entries. */
function photo({ isLittle = true, hasGps = true, xmp = '' } = {}) {
  const number = (bytes, value) => Buffer.from(value.toString(16).padStart(2 * bytes, '0'), 'hex')[isLittle ? 'reverse' : 'subarray']();
  const entry = (tag, type, count, value) => [number(2, tag), number(2, type), number(4, count), number(4, value)];
  const first = [number(2, 2), ...entry(0x112, 3, 1, 6), ...entry(hasGps ? 0x8825 : 0x8769, 4, 1, 38), number(4, 0)];
  const gps = [number(2, 2), ...entry(1, 2, 2, 0x4e), ...entry(2, 5, 3, 68), number(4, 0), Buffer.from(LATITUDE)];
  const start = Buffer.from(`\xff\xd8\xff\xe1\0\x64Exif\0\0${isLittle ? 'II*\0' : 'MM\0*'}`, 'latin1');
  return Buffer.concat([start, number(4, 8), ...first, ...gps, Buffer.from(`${xmp}pixels`)]);
}

const fileOf = (bytes, type = 'image/jpeg') => new File([bytes], 'photo.jpg', { type });
const cleaned = async (bytes, type) => Buffer.from(await (await withoutLocation(fileOf(bytes, type))).arrayBuffer());

await runCases({
  async 'the GPS directory is emptied in both byte orders, and all else stays'() {
    for (const isLittle of [true, false]) {
      const before = Buffer.concat([photo({ isLittle }), Buffer.alloc(3 << 20, 7)]);
      const directory = before.indexOf(LATITUDE) - 30;
      assert.ok((await cleaned(before)).equals(Buffer.from(before).fill(0, directory, directory + 30 + LATITUDE.length)));
    }
  },

  async 'a PNG and a WebP lose it too, also behind their pixels, and the PNG keeps valid checksums'() {
    const word = value => Buffer.from(value.toString(16).padStart(8, '0'), 'hex');
    const chunk = (type, data) => Buffer.concat([word(data.length), Buffer.from(type), data, word(crc32(data, crc32(type)))]);
    const [before, after] = [photo(), await cleaned(photo())].map(jpeg => jpeg.subarray(12));
    const pixels = Buffer.alloc(2 << 20, 7);
    const png = (...chunks) => Buffer.concat([Buffer.from('\x89PNG\r\n\x1a\n', 'latin1'), chunk('IDAT', pixels), ...chunks]);
    const webp = exif => Buffer.concat([Buffer.from('RIFF....WEBP'), pixels, Buffer.from('EXIF....'), exif]);
    const copy = chunk('zTXt', Buffer.from('Raw profile type exif\0\0packed'));
    assert.ok((await cleaned(png(copy, chunk('eXIf', before)), 'image/png')).equals(png(chunk('eXIf', after))));
    assert.ok((await cleaned(webp(before), 'image/webp')).equals(webp(after)));
  },

  async 'coordinates in XMP are blanked'() {
    const xmp = '<a exif:GPSLatitude="35,41.1N"><exif:GPSLongitude>139,45.2E</exif:GPSLongitude>';
    const after = `${await cleaned(photo({ hasGps: false, xmp }))}`;
    assert.ok(after.endsWith('<a exif:GPSLatitude="        "><exif:GPSLongitude>         </exif:GPSLongitude>pixels'));
  },

  async 'a photo without a location, and any other file, is not touched'() {
    for (const file of [fileOf(photo({ hasGps: false })), fileOf(photo(), 'application/zip'), fileOf('')]) {
      assert.equal(await withoutLocation(file), file);
    }
  },

  async 'damaged metadata neither fails nor changes the size'() {
    let seed = 1;
    const below = limit => (seed = seed * 48271 % 0x7fffffff) % limit;
    for (let round = 0; round < 2000; round++) {
      const bytes = photo({ isLittle: round % 2 === 0 }).subarray(0, 10 + below(120));
      for (let change = below(5); change > 0; change--) bytes[below(bytes.length)] = below(256);
      assert.equal((await cleaned(bytes)).length, bytes.length);
    }
  },
});
