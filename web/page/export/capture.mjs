// The dialog "Image or video". web/programs/capture.cpp draws, on a canvas that is also the preview.

import { button, element, showDialog, status } from '../dialog.mjs';
import { demand, give } from '../instance.mjs';
import { startLaboratory } from '../load.mjs';
import { encodeWebm } from './webm.mjs';
import { zip } from './zip.mjs';

const rate = 20; // frames per second
const usualUs = 1e6;
// The file's size in pixels, and its pixel density. Large files keep the layout of a small one, so that their text
// stays readable on a slide.
const sizes = { '640x360': 1, '800x450': 1, '800x600': 1, '1280x720': 1, '1600x900': 2, '1920x1080': 1 };
const usualSize = '800x450';
const sizeOfSteps = '1280x720'; // as in `raftarium film`

// `make` returns the file. `size` is the default, if it is not the usual one.
const formats = {
  png: {
    label: 'Image (PNG)',
    size: '1600x900',
    make: ({ module, canvas }) => new Promise((made) => (module._capture_show(0), canvas.toBlob(made))),
  },
  svg: { label: 'Image (SVG)', vector: true, make: ({ module }) => module.UTF8ToString(module._capture_svg()) },
  gif: {
    label: 'Video (GIF)',
    moves: true,
    async make({ module, progress }) {
      for (let step = 0, steps = module._gif_begin(); step < steps; step += 1) {
        demand(module, module._gif_advance());
        await progress(step / steps);
      }
      return module.HEAPU8.slice(module._gif_bytes(), module._gif_bytes() + module._gif_size());
    },
  },
  webm: {
    label: 'Video (WebM)',
    moves: true,
    make: ({ module, canvas, progress }) =>
      encodeWebm(canvas, { frames: module._capture_frames(), rate, show: module._capture_show, progress }),
  },
};

/** @param {URLSearchParams} moment */
function fieldsFor(choices, moment) {
  const nowUs = Number(moment.get('t'));
  const [fromUs, toUs] = moment.has('from')
    ? [Number(moment.get('from')), nowUs]
    : [Math.max(0, nowUs - usualUs), Math.max(nowUs, usualUs)];
  const select = (options, value) => Object.assign(element('select', {},
    ...options.map(([one, label]) => element('option', { value: one }, label))), { value });
  const seconds = (us) => element('input', { type: 'number', min: 0, step: 'any', value: us / 1e6 });
  const [firstMove, lastMove] = (moment.get('range') ?? '').split('-');
  const move = (value) => element('input', { type: 'number', min: 1, value });
  return {
    motif: ['Show', select(choices.motif, 'stage')],
    steps: ['Show', select([['one', 'This step'], ['all', 'All steps']], 'one')],
    format: ['Format', select(Object.entries(formats).map(([name, { label }]) => [name, label]), 'png')],
    size: ['Size (pixels)', select(Object.keys(sizes).map((size) => [size, size.replace('x', ' × ')]), usualSize)],
    captions: ['Captions', select([['story', 'Story'], ['', 'None']], 'story')],
    at: ['Time (s)', seconds(nowUs)],
    from: ['From (s)', seconds(fromUs)],
    to: ['To (s)', seconds(toUs)],
    first: ['From move', move(firstMove)],
    last: ['To move', move(lastMove)],
    speed: ['Speed', select(choices.speed, 0)],
  };
}

// Kept for the next dialog, because a browser with too many contexts takes the laboratory's away.
let studio;

async function startStudio() {
  const module = await startLaboratory();
  const canvas = (module.specialHTMLTargets['#stage'] = element('canvas', { ariaLabel: 'Preview' }));
  if (!module._capture_start()) throw new Error('The browser has no WebGL context left for the export.');
  return { module, canvas };
}

/**
 * @param {string} name as viz::Host::film gets them
 * @param {string} session
 * @param {string} moment
 * @param {{ dark: boolean, download: (name: string, content: any) => void }} page
 */
export async function showCapture(name, session, moment, { dark, download }) {
  if (!studio || studio.canvas.getContext('webgl2').isContextLost()) studio = await startStudio();
  if (document.querySelector('dialog.take')) return; // the user has asked twice
  const { module, canvas } = studio;
  give(module, `${moment}\n${session}`);
  demand(module, module._capture_open());
  const stepCount = module._capture_step_count();
  const ownStep = Number(new URLSearchParams(moment).get('step'));
  const choices = JSON.parse(module.UTF8ToString(module._capture_choices()));
  const fields = fieldsFor(choices, new URLSearchParams(moment));
  const value = (field) => fields[field][1].value;
  const labels = Object.entries(fields).map(([field, [label, input]]) =>
    element('label', {}, label, Object.assign(input, { name: field })));
  const told = status();
  const bar = element('progress', { hidden: true, ariaLabel: 'Progress' });
  let making = false;
  let isSizeChosen = false;
  fields.size[1].addEventListener('change', () => (isSizeChosen = true));

  // Gives the fields to the program. Returns the format, or undefined if a field is wrong.
  function preview(step = value('steps') === 'one' ? ownStep : 0) {
    const format = formats[value('format')];
    const range = new URLSearchParams(moment).has('range') ? ['first', 'last'] : ['from', 'to'];
    const ofRun = ['motif', 'captions', ...(format.moves ? [...range, 'speed'] : ['at'])];
    const shown = ['format', 'size', ...(stepCount ? ['steps'] : ofRun)];
    for (const [field, [, input]] of Object.entries(fields)) input.parentElement.hidden = !shown.includes(field);
    if (!isSizeChosen) fields.size[1].value = stepCount ? sizeOfSteps : format.size ?? usualSize;
    const scale = format.vector ? 1 : sizes[value('size')];
    const [width, height] = value('size').split('x').map((pixels) => Number(pixels) / scale);
    const times = (format.moves ? ['from', 'to'] : ['at', 'at']).map((field) => Math.round(value(field) * 1e6));
    const view = moment.replace(/&range=[^&]*/, () => `&range=${value('first')}-${value('last')}`);
    give(module, `${value('motif')}\n${stepCount ? '' : view}`);
    told.textContent = module.UTF8ToString(module._capture_set(width, height, scale, ...times,
      Number(value('speed')), rate, value('captions') !== '', dark, step, Boolean(format.moves)));
    if (!format.moves) told.textContent = told.textContent.replace(/^from:/, 'at:');
    if (told.textContent) return undefined;
    Object.assign(canvas, { width: width * scale, height: height * scale });
    module._capture_show(0);
    const length = format.moves ? `, ${(module._capture_frames() / rate).toFixed(1)} seconds` : '';
    told.textContent = `${canvas.width} × ${canvas.height} pixels${length}`;
    return format;
  }

  let restedAt = 0;
  async function progress(share) {
    if (performance.now() - restedAt < 100) return;
    bar.value = share;
    await new Promise((later) => setTimeout(later));
    restedAt = performance.now();
    if (!making || !dialog.open) throw new Error('Cancelled.');
  }

  function setMaking(now) {
    making = now;
    cancel.hidden = bar.hidden = !now;
    for (const control of [save, ...Object.values(fields).map(([, input]) => input)]) control.disabled = now;
    (now ? cancel : save).focus();
  }

  async function make() {
    const format = preview();
    if (!format) return;
    setMaking(true);
    try {
      // An image shows one step, so all steps need a file each. Safari would save only one of several downloads.
      const hasSeries = stepCount > 0 && value('steps') === 'all' && !format.moves;
      const files = [];
      for (let step = 1; step <= (hasSeries ? stepCount : 1); step += 1) {
        if (hasSeries) preview(step);
        const content = await format.make({ module, canvas, progress });
        if (!content) throw new Error('The browser could not make the image.');
        if (canvas.getContext('webgl2').isContextLost()) throw new Error('The browser has lost the WebGL context.');
        files.push({ name: `${name}${hasSeries ? `-${step}` : ''}.${value('format')}`, content });
      }
      const file = hasSeries ? { name: `${name}.zip`, content: await zip(files) } : files[0];
      if (!making || !dialog.open) throw new Error('Cancelled.');
      download(file.name, file.content);
      told.textContent = `Started the download of ${file.name}.`;
    } catch (error) {
      told.textContent = error.message;
    }
    setMaking(false);
  }

  const save = button('Save', make);
  const cancel = Object.assign(button('Cancel', () => (making = false)), { hidden: true });
  const dialog = showDialog('Image or video', [save, cancel], canvas,
    element('div', { className: 'fields', onchange: () => preview() }, ...labels), told, bar);
  preview();
}
