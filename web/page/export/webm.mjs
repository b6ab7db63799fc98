// WebM: the browser encodes the frames as VP8, and this puts them into the container (www.webmproject.org).

const join = (parts) => parts.flat(Infinity);
const bytesOf = (number, count) => Uint8Array.from({ length: count }, (_, at) => number / 256 ** (count - 1 - at));
const lengthOf = (parts) => parts.reduce((sum, part) => sum + part.length, 0);

// An element as a list of byte arrays: its id, its length in eight bytes, and its content.
function element(id, ...content) {
  const parts = join(content);
  return [bytesOf(id, Math.ceil(id.toString(16).length / 2)), Uint8Array.of(1), bytesOf(lengthOf(parts), 7), ...parts];
}
const whole = (id, number) => element(id, bytesOf(number, 4));
const text = (id, words) => element(id, new TextEncoder().encode(words));
function real(id, number) {
  const bytes = new Uint8Array(8);
  new DataView(bytes.buffer).setFloat64(0, number);
  return element(id, bytes);
}

/** @param {{ ms: number, key: boolean, bytes: Uint8Array }[]} frames */
function container(frames, width, height, durationMs) {
  const groups = []; // each begins with a key frame, at which players can start
  for (const frame of frames) {
    if (frame.key) groups.push([]);
    groups.at(-1).push(frame);
  }
  const block = ({ ms, key, bytes }, fromMs) =>
    element(0xa3, Uint8Array.of(0x81), bytesOf(ms - fromMs, 2), Uint8Array.of(key ? 0x80 : 0), bytes);
  const clusters = groups.map((group) =>
    element(0x1f43b675, whole(0xe7, group[0].ms), group.map((frame) => block(frame, group[0].ms))));
  const info = element(0x1549a966, whole(0x2ad7b1, 1e6), text(0x4d80, 'Raftarium'), text(0x5741, 'Raftarium'),
    real(0x4489, durationMs));
  const tracks = element(0x1654ae6b, element(0xae, whole(0xd7, 1), whole(0x73c5, 1), whole(0x83, 1),
    text(0x86, 'V_VP8'), element(0xe0, whole(0xb0, width), whole(0xba, height))));
  // The index for seeking comes first, so its own length counts. That does not depend on its numbers.
  const cues = (first) => {
    let at = first;
    return element(0x1c53bb6b, groups.map((group, number) => {
      const cue = element(0xbb, whole(0xb3, group[0].ms), element(0xb7, whole(0xf7, 1), whole(0xf1, at)));
      at += lengthOf(clusters[number]);
      return cue;
    }));
  };
  const head = element(0x1a45dfa3, text(0x4282, 'webm'), whole(0x4287, 2), whole(0x4285, 2));
  const segment = element(0x18538067, info, tracks, cues(lengthOf(join([info, tracks, cues(0)]))), clusters);
  return new Blob(join([head, segment]), { type: 'video/webm' });
}

/**
 * @param {HTMLCanvasElement} canvas
 * @param {object} video
 * @param {number} video.frames
 * @param {number} video.rate frames per second
 * @param {(frame: number) => void} video.show draws on the canvas
 * @param {(share: number) => Promise<void>} video.progress throws to give up
 */
export async function encodeWebm(canvas, { frames, rate, show, progress }) {
  const { width, height } = canvas;
  const settings = { codec: 'vp8', width, height, framerate: rate, bitrate: width * height * 8 };
  if (!window.VideoEncoder || !(await VideoEncoder.isConfigSupported(settings)).supported) {
    const why = isSecureContext ? 'This browser cannot encode WebM.' : 'WebM export needs an HTTPS address.';
    throw new Error(`${why} Choose GIF instead.`);
  }
  const encoded = [];
  let failure;
  const encoder = new VideoEncoder({
    output(chunk) {
      const bytes = new Uint8Array(chunk.byteLength);
      chunk.copyTo(bytes);
      encoded.push({ ms: Math.round(chunk.timestamp / 1000), key: chunk.type === 'key', bytes });
    },
    error: (error) => (failure = error),
  });
  try {
    encoder.configure(settings);
    for (let frame = 0; frame < frames; frame += 1) {
      if (failure) throw failure;
      show(frame);
      const image = new VideoFrame(canvas, { timestamp: frame * 1e6 / rate, duration: 1e6 / rate, alpha: 'discard' });
      encoder.encode(image, { keyFrame: frame % (5 * rate) === 0 });
      image.close();
      await progress(frame / frames);
      while (!failure && encoder.encodeQueueSize > 4) await new Promise((later) => setTimeout(later, 4));
    }
    await encoder.flush();
  } finally {
    if (encoder.state !== 'closed') encoder.close();
  }
  return container(encoded, width, height, frames * 1000 / rate);
}
