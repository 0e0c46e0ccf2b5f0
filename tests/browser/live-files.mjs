// Pictures, their thumbnails, and the other files of messages.

import assert from 'node:assert/strict';
import { until } from './sample-node.mjs';

/** A JPEG with details of every size, as a photo has them. */
const photoOf = async (page, width, height) => Buffer.from(await page.evaluate(async size => {
  const canvas = new OffscreenCanvas(...size);
  const context = canvas.getContext('2d');
  let seed = 1;
  for (const side of [8, 60, 400, 1500]) {
    const noise = new ImageData(Uint8ClampedArray.from({ length: 4 * side * side }, () => (seed = seed * 48271 % 2147483647) % 256), side);
    context.globalAlpha = side === 8 ? 1 : 0.5;
    context.drawImage(await createImageBitmap(noise), 0, 0, ...size);
  }
  const reader = new FileReader();
  reader.readAsDataURL(await canvas.convertToBlob({ type: 'image/jpeg', quality: 0.85 }));
  await new Promise(resolve => { reader.onload = resolve; });
  return reader.result.split(',')[1];
}, [width, height]), 'base64');

/** EXIF data with nothing but the orientation 6, which is a quarter turn. */
const TURN = Buffer.from('ffe1002245786966 0000 4d4d002a00000008 0001 011200030000000100060000 00000000'.replaceAll(' ', ''), 'hex');

async function send({ part, page }, files) {
  await page.locator('input[type=file]').setInputFiles(Object.entries(files).map(([name, buffer]) => ({ name, buffer, mimeType: '' })));
  await part('input').press('Enter');
}

const loaded = picture => picture.locator('img').evaluate(async image => {
  image.scrollIntoView();
  while (!image.naturalWidth) await new Promise(requestAnimationFrame);
  return [image.naturalWidth, image.naturalHeight];
});

const shapeOf = async picture => {
  const { width, height } = await picture.boundingBox();
  return [Math.round(width), Math.round(height)];
};

/** Looks at each picture. Returns the bytes that the network has carried for files, and how far the page has shifted meanwhile. */
async function lookAt({ page, part, visit }, count) {
  const session = await page.context().newCDPSession(page);
  const ofFiles = new Set();
  let bytes = 0;
  session.on('Network.requestWillBeSent', ({ requestId, request }) => /\/ws\/files\//.test(request.url) && ofFiles.add(requestId));
  session.on('Network.loadingFinished', ({ requestId, encodedDataLength }) => { if (ofFiles.has(requestId)) bytes += encodedDataLength; });
  await session.send('Network.enable');
  await session.send('Network.emulateNetworkConditions', { offline: false, latency: 150, downloadThroughput: -1, uploadThroughput: -1 });
  await visit();
  await part('author', 'ann').first().waitFor();
  await page.evaluate(async () => {
    for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);
    globalThis.shift = 0;
    const note = ({ value }) => { globalThis.shift += value; };
    new PerformanceObserver(list => list.getEntries().forEach(note)).observe({ type: 'layout-shift' });
  });
  const top = () => part('file').last().evaluate(last => last.closest('li').offsetTop + last.offsetTop);
  const before = await top();
  for (let index = count - 1; index >= 0; index--) await loaded(part('file').nth(index));
  await session.detach();
  return { bytes, requests: ofFiles.size, moved: await top() - before, shift: await page.evaluate('shift') };
}

export const fileCases = {
  async 'twenty photos take less than a megabyte, once, and move nothing'({ open }) {
    const [ann, kim] = [await open('ann'), await open('kim')];
    await kim.page.goto('about:blank');
    const photo = await photoOf(ann.page, 4000, 3000);
    for (const half of [0, 1]) {
      await send(ann, Object.fromEntries(Array.from({ length: 10 }, (_, index) => [`${half}${index}.jpg`, photo])));
      await ann.part('file').nth(10 * half + 9).waitFor({ timeout: 90000 });
    }
    const [first, second] = [await lookAt(kim, 20), await lookAt(kim, 20)];
    console.log(`20 photos of ${(photo.length / 1e6).toFixed(1)} MB: ${first.bytes} bytes, then ${second.bytes}; shift: ${first.shift}`);
    assert.ok(photo.length >= 3e6 && first.bytes > 100_000 && first.bytes <= 1e6);
    assert.deepEqual([second.requests, second.bytes, first.moved, first.shift], [20, 0, 0, 0]);
  },

  async 'a picture that is turned, huge, damaged or unreadable arrives, and stays in shape'({ room, bob, open }) {
    const ann = await open('ann');
    const photo = await photoOf(ann.page, 1600, 1200);
    const files = {
      'turned.jpg': Buffer.concat([photo.subarray(0, 2), TURN, photo.subarray(2)]),
      'huge.jpg': await photoOf(ann.page, 100, 100).then(small => {
        const frame = small.indexOf(Buffer.from('ffc00011', 'hex'));
        for (const offset of [5, 7]) small.writeUInt16BE(10_000, frame + offset);
        return small;
      }),
      'damaged.jpg': Buffer.concat([photo.subarray(0, 20), Buffer.alloc(5000, 7)]),
      'phone.heic': Buffer.from('\0\0\0\x18ftypheic\0\0\0\0mif1heic'),
    };
    await send(ann, files);
    await ann.part('card', 'phone.heic').waitFor();
    const [{ files: arrived }] = (await bob.messagesBefore(room, 1000, 1)).items;
    assert.deepEqual(arrived.map(({ name, bytes }) => [name, bytes]), Object.entries(files).map(([name, { length }]) => [name, length]));
    const [width, height] = await loaded(ann.part('file').first());
    assert.deepEqual([width / height, await shapeOf(ann.part('file').first())], [0.75, [180, 240]]);
    assert.deepEqual(await shapeOf(ann.part('file').nth(1)), [240, 240]);
    await ann.part('file').nth(2).getByText('cannot be loaded').waitFor();
  },

  async 'a picture without a thumbnail, or with one that lies, keeps to its box'({ room, bob, open }) {
    const ann = await open('ann');
    const photo = new Blob([await photoOf(ann.page, 600, 300)]);
    const upload = () => bob.attach(room, photo, { name: 'a.jpg' });
    const lying = { ...await upload(), thumbnail: (await upload()).id, width: 1, height: 60_000 };
    await bob.say(room, '', { files: [await upload(), lying] });
    for (const [index, shape] of [[224, 144], [64, 240]].entries()) {
      await loaded(ann.part('file').nth(index));
      assert.deepEqual(await shapeOf(ann.part('file').nth(index)), shape);
    }
  },

  async 'the viewer steps and zooms, and Back closes it'({ open }) {
    const ann = await open('ann', 'links');
    await send(ann, { 'small.jpg': await photoOf(ann.page, 50, 50), 'page.jpg': await photoOf(ann.page, 800, 5000) });
    await ann.part('file').first().click();
    await ann.page.keyboard.press('ArrowRight');
    await ann.page.getByRole('dialog', { name: 'page.jpg' }).waitFor();
    const zoom = ann.page.getByRole('button', { name: 'Zoom' });
    await loaded(zoom);
    assert.ok((await shapeOf(zoom.locator('img')))[1] < 700);
    await zoom.click();
    await zoom.hover();
    await ann.page.mouse.wheel(0, 1000);
    await until('the picture has scrolled', async () => (await zoom.locator('img').boundingBox()).y < -500);
    assert.deepEqual(await shapeOf(zoom.locator('img')), [800, 5000]);
    await ann.page.goBack();
    await zoom.waitFor({ state: 'detached' });
    assert.equal(await ann.part('file').count(), 2);
  },

  async 'a cacheable URL needs the token of its own file'({ room, bob }) {
    const files = await Promise.all(['one', 'two'].map(name => bob.attach(room, new Blob([name]), { name })));
    await bob.say(room, '', { files });
    const url = await bob.file(room, files[0].id);
    const get = (id, headers) => fetch(new URL(id, url), { headers });
    const token = { 'File-Token': url.split('/').at(-1) };
    const own = await get(files[0].id, token);
    assert.deepEqual([await own.text(), /^private, max-age=[1-9]/.test(own.headers.get('cache-control'))], ['one', true]);
    assert.deepEqual([(await get(files[0].id, {})).ok, (await get(files[1].id, token)).ok], [false, false]);
  },

  async 'a sound plays, and goes on through a reaction'({ room, bob, open }) {
    const ann = await open('ann');
    const head = Buffer.from('52494646ffffff7f57415645666d74201000000001000100401f0000401f0000010008006461746100710200', 'hex');
    await send(ann, { 'note.wav': Buffer.concat([head, Buffer.alloc(160_000, 128)]) });
    await ann.page.getByRole('button', { name: 'Play note.wav' }).click();
    await bob.react(room, (await bob.messagesBefore(room, 1000, 1)).items[0].seq, '👍');
    await ann.part('reaction').waitFor();
    await ann.part('player').evaluate(player => new Promise(resolve => player.addEventListener('timeupdate', resolve)));
  },
};
