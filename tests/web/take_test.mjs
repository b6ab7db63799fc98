// Pictures and films from the page, and the lines for an article.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import { zip } from '../../web/page/export/zip.mjs';
import { until } from './figures.mjs';
import { picturePath, suite } from './suite.mjs';

const test = suite('take');

// Decodes a file in the browser. Returns its size, its colours, and its duration or number of pictures.
async function decoded({ bytes, type }) {
  const file = new Blob([Uint8Array.from(atob(bytes), (letter) => letter.charCodeAt(0))], { type });
  let /** @type {any} */ image;
  let length;
  if (type === 'video/webm') {
    image = Object.assign(document.createElement('video'), { src: URL.createObjectURL(file), currentTime: 0.3 });
    await new Promise((seeked, failed) => Object.assign(image, { onseeked: seeked, onerror: failed }));
    length = image.duration;
  } else {
    const decoder = new ImageDecoder({ data: await file.arrayBuffer(), type });
    await Promise.all([decoder.completed, decoder.tracks.ready]);
    length = decoder.tracks.selectedTrack.frameCount;
    ({ image } = await decoder.decode({ frameIndex: length - 1 }));
  }
  const { width, height } = await createImageBitmap(image);
  const context = new OffscreenCanvas(width, height).getContext('2d');
  context.drawImage(image, 0, 0);
  image.close?.(); // Chromium complains when it collects an open VideoFrame
  const colours = new Set(new Uint32Array(context.getImageData(0, 0, width, height).data.buffer)).size;
  return { width, height, length, isDrawn: colours > 50 };
}

// Opens a page with this HTML at the same host.
async function blank(page, origin, html = '') {
  const body = `<link rel="icon" href="icon.svg">${html}`;
  await page.route('**/blank', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto(`${origin}blank`);
}

test('a picture, a drawing and three videos are saved', async ({ open, picture }) => {
  const lab = await open('?scenario=split_brain&v=8&t=2800000&paused', { pixels: true });
  const { page } = lab;
  await lab.click('share');
  await lab.click('share.film');
  const dialog = page.getByRole('dialog', { name: 'Image or video' });
  const field = (named) => dialog.locator(`[name=${named}]`);
  const save = async (ending) => {
    await field('format').selectOption(ending);
    const [file] = await Promise.all([page.waitForEvent('download', { timeout: 90_000 }),
      dialog.getByRole('button', { name: 'Save' }).click()]);
    assert.equal(file.suggestedFilename(), `split_brain.${ending}`);
    const bytes = await readFile(await file.path());
    await writeFile(picturePath(`page-video.${ending}`), bytes);
    return bytes;
  };
  const reader = await page.context().newPage(); // without the page's policy
  await blank(reader, lab.origin);
  await page.bringToFront();
  const read = async (ending, type) =>
    reader.evaluate(decoded, { bytes: (await save(ending)).toString('base64'), type });
  assert.equal(await field('size').inputValue(), '1600x900');
  assert.deepEqual(await read('png', 'image/png'), { width: 1600, height: 900, length: 1, isDrawn: true });
  await field('size').selectOption('640x360');
  assert.deepEqual(await read('png', 'image/png'), { width: 640, height: 360, length: 1, isDrawn: true });
  assert.match(String(await save('svg')), />minority: 2 of 5<\/text>/);

  await field('at').fill('-1');
  await field('at').blur();
  await dialog.getByText('at: expected 0 to 3600, got -1').waitFor();
  await field('format').selectOption('gif');
  await field('from').fill('3');
  await field('from').blur();
  await dialog.getByText('to: expected 3 to 3600, got 2.8').waitFor();
  await field('from').fill('2.796');
  assert.equal(await field('speed').locator(':checked').textContent(), 'auto');
  const paced = await read('webm', 'video/webm');
  assert.ok(paced.isDrawn && paced.length > 0.3, JSON.stringify(paced)); // 1/5× would take 0.1 s
  await field('from').fill('2.7');
  await field('speed').selectOption('0.2');
  assert.deepEqual(await read('gif', 'image/gif'), { width: 640, height: 360, length: 11, isDrawn: true });
  assert.deepEqual(await read('webm', 'video/webm'), { width: 640, height: 360, length: 0.55, isDrawn: true });
  await picture(lab, 'film-dialog');
  await dialog.getByRole('button', { name: 'Close' }).click();
  assert.equal((await lab.frame()).time_us, 2_800_000);
  await lab.click('share');
  await lab.click('share.film');
  await dialog.getByText('1600 × 900 pixels').waitFor();
});

test('a video and the code for an article span the user\'s actions', async ({ open, picture }) => {
  const lab = await open('?scenario=first_election&v=8&t=900000&paused', { permissions: ['clipboard-write'] });
  const { page } = lab;
  await lab.click('member.2', { button: 'right' });
  await lab.click('menu.crash');
  const { digest } = await lab.until('a crash', ({ frame }) => frame.members[1].process === 'crashed' && frame);
  await lab.click('share');
  await lab.click('share.film');
  const dialog = page.getByRole('dialog', { name: 'Image or video' });
  await dialog.locator('[name=format]').selectOption('gif');
  assert.equal(await dialog.locator('[name=from]').inputValue(), '0.899');
  assert.equal(await dialog.locator('[name=to]').inputValue(), '0.9');
  await dialog.getByRole('button', { name: 'Close' }).click();
  await lab.click('share');
  await lab.click('share.embed');
  const lines = await page.getByRole('textbox', { name: 'Embed code' }).inputValue();
  await picture(lab, 'lines');
  await blank(page, lab.origin, lines);
  const [frame] = page.mainFrame().childFrames();
  assert.match(lines, /title="Crash S2"/);
  const state = await until(frame, 'it is open', (figure) => figure.state);
  assert.deepEqual([state.time_us, state.from_us, state.until_us], [899_000, 899_000, 900_000]);
  assert.equal(await until(frame, 'its end', async (figure) => {
    await figure.seek(900_000);
    return (await figure.inspect()).frame.digest;
  }), digest);
});

test('Back closes the dialog, because its run is no longer shown', async ({ open }) => {
  const lab = await open('?logs=figure_8');
  await lab.click('table.play');
  await lab.click('share');
  await lab.click('share.film');
  await lab.page.getByText('1600 × 900 pixels').waitFor();
  await lab.page.goBack();
  await lab.page.getByRole('dialog', { name: 'Image or video' }).waitFor({ state: 'detached' });
});

test('an answer is saved as this step, or as one archive with an image for each step', async ({ open }) => {
  const lab = await open('?answer=longest-log&without&step=4', { pixels: true });
  await lab.click('more');
  await lab.click('more.sharing');
  await lab.click('share.film');
  const dialog = lab.page.getByRole('dialog', { name: 'Image or video' });
  const files = [];
  lab.page.on('download', (file) => files.push(file));
  const save = async (count) => {
    await dialog.getByRole('button', { name: 'Save' }).click();
    while (files.length < count) await lab.page.waitForEvent('download');
    return readFile(await files.at(-1).path(), 'utf8');
  };
  await dialog.locator('[name=format]').selectOption('svg');
  assert.equal(await dialog.locator('[name=at]').isVisible(), false);
  assert.match(await save(1), /4 of 5 · Compare last terms before lengths: off/);
  await dialog.locator('[name=steps]').selectOption('all');
  assert.match(await save(2), /A committed write is lost/);
  await dialog.getByText('Started the download of longest-log.zip.').waitFor();
  assert.deepEqual(files.map((file) => file.suggestedFilename()), ['longest-log.svg', 'longest-log.zip']);
  // Reading an entry verifies its checksum.
  const list = 'import sys, zipfile; z = zipfile.ZipFile(sys.argv[1]); print(*filter(z.read, z.namelist()))';
  assert.equal(execFileSync('python3', ['-c', list, await files[1].path()], { encoding: 'utf8' }).trim(),
    [1, 2, 3, 4, 5].map((step) => `longest-log-${step}.svg`).join(' '));
});

test('a zip is from Unix, so that unzip keeps names that are not ASCII', async () => {
  const input = Buffer.from(await (await zip([{ name: 'Woche_ü-1.svg', content: 'x' }])).arrayBuffer());
  const list = 'import io, sys, zipfile; [e] = zipfile.ZipFile(io.BytesIO(sys.stdin.buffer.read())).infolist(); ' +
    'print(ascii(e.filename), e.create_system, oct(e.external_attr >> 16))';
  assert.equal(execFileSync('python3', ['-c', list], { input, encoding: 'utf8' }), "'Woche_\\xfc-1.svg' 3 0o100644\n");
});

test('a download can wait for the user, and a browser without WebM is not told to use HTTPS', async ({ open }) => {
  const lab = await open('?scenario=first_election&paused');
  const { page } = lab;
  await page.evaluate('delete window.VideoEncoder; URL.revokeObjectURL = () => (window.revoked = true)');
  await lab.click('share');
  await lab.click('share.exports');
  await Promise.all([page.waitForEvent('download'), lab.click('exports.svg')]);
  const waited = page.waitForTimeout(2000);
  await lab.click('share');
  await lab.click('share.film');
  const dialog = page.getByRole('dialog', { name: 'Image or video' });
  await dialog.locator('[name=format]').selectOption('webm');
  await dialog.getByRole('button', { name: 'Save' }).click();
  await dialog.getByText('This browser cannot encode WebM. Choose GIF instead.').waitFor();
  await waited;
  assert.equal(await page.evaluate('window.revoked'), undefined);
});
