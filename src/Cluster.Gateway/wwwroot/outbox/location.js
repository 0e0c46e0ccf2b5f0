// Removes from a photo where it was taken. Its other bytes stay, so it keeps its size, its quality and its orientation.

/** In these formats, cameras write the metadata before the pixels. */
const HEADED_TYPES = ['image/jpeg', 'image/heic', 'image/heif', 'image/avif'];
const HEAD_BYTES = 1 << 20;
/** What precedes the EXIF data in each format. */
const EXIF = /(?:Exif\0\0|EXIF[^]{4}|eXIf)(?=II\*\0|MM\0\*)/g;
/** Converters copy a photo's metadata into texts of a PNG, in forms that cannot be cleaned in place. */
const PNG_COPY = /^(?:tEXt|zTXt|iTXt)(?:Raw profile type (?:exif|APP1|xmp)|exif:GPS|XML:com\.adobe\.xmp\0[^\0])/;
const GPS_TAG = 0x8825;
const ENTRY_BYTES = 12;
/** The size of a value of each of TIFF's types. */
const VALUE_BYTES = [0, 1, 1, 2, 4, 8, 1, 1, 2, 4, 8, 4, 8];

/**
 * Returns the file itself if it has no location.
 * @param {File} file
 */
export async function withoutLocation(file) {
  if (![...HEADED_TYPES, 'image/png', 'image/webp'].includes(file.type)) return file;
  const head = new Uint8Array(await file.slice(0, HEADED_TYPES.includes(file.type) ? HEAD_BYTES : file.size).arrayBuffer());
  const text = new TextDecoder('latin1').decode(head); // One character for each byte.
  const exif = [...text.matchAll(EXIF)].filter(({ index, 0: mark }) => clearGps(head.subarray(index + mark.length)));
  const xmp = [...text.matchAll(/(?<=:Gps(?:Lat|Longt?)itude(?:=["']|>))[-+]?\d[\d.,]*[NSEW]?/gi)];
  for (const { index, 0: value } of xmp) head.fill(0x20, index, index + value.length);
  const parts = text.startsWith('PNG', 1) ? chunksOf(head, text) : [head, file.slice(head.length)];
  const cleaned = new File(parts, file.name, { type: file.type });
  return exif.length + xmp.length === 0 && cleaned.size === file.size ? file : cleaned;
}

/**
 * Returns a PNG's parts without copied metadata, and with new checksums for the chunks that may have changed.
 * @param {Uint8Array<ArrayBuffer>} png
 * @param {string} text The same bytes.
 */
function chunksOf(png, text) {
  const view = new DataView(png.buffer);
  const parts = [png.subarray(0, 8)];
  let at = 8;
  for (let end; at + 12 <= png.length && (end = at + 12 + view.getUint32(at)) <= png.length; at = end) {
    const start = text.slice(at + 4, at + 40);
    if (/^(?:eXIf|tEXt|iTXt)/.test(start)) view.setUint32(end - 4, checksumOf(png.subarray(at + 4, end - 4)));
    if (!PNG_COPY.test(start)) parts.push(png.subarray(at, end));
  }
  return [...parts, png.subarray(at)];
}

/** @param {Uint8Array} bytes Returns their CRC-32. */
function checksumOf(bytes) {
  let crc = ~0;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
  }
  return ~crc >>> 0;
}

/** @param {Uint8Array} tiff Returns whether it had GPS data, whose directory is now empty. */
function clearGps(tiff) {
  const view = new DataView(tiff.buffer, tiff.byteOffset, tiff.length);
  const isLittle = tiff[0] === 0x49;
  const short = (/** @type {number} */ at) => (at + 2 <= tiff.length ? view.getUint16(at, isLittle) : 0);
  const long = (/** @type {number} */ at) => (at + 4 <= tiff.length ? view.getUint32(at, isLittle) : 0);
  /** @param {number} at */
  const entriesAt = at => Array.from({ length: at < 8 ? 0 : short(at) }, (_, index) => at + 2 + index * ENTRY_BYTES);
  const pointer = entriesAt(long(4)).find(entry => short(entry) === GPS_TAG);
  const directory = pointer === undefined ? 0 : long(pointer + 8);
  const entries = entriesAt(directory);
  if (entries.length === 0 || entries.length > 64) return false; // The standard has 32 tags.
  for (const entry of entries) {
    const bytes = (VALUE_BYTES[short(entry + 2)] ?? 0) * long(entry + 4);
    if (bytes > 4 && bytes <= 1024 && long(entry + 8) >= 8) tiff.fill(0, long(entry + 8), long(entry + 8) + bytes);
  }
  tiff.fill(0, directory, directory + 2 + entries.length * ENTRY_BYTES);
  return true;
}
