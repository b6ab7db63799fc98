// Lets a worker compile the functions of the first picture (page/warm.js).
//
// Chrome compiles a function on its first call, on the thread that calls it. For the first picture that takes longer
// than running the functions. All instances of a module share the compiled code, so a worker with its own instance
// can make the first calls. In that instance the functions return at once.

/** @param {string} type */
const zero = (type) => `(${type}.const 0)`;

/**
 * Adds the export `warm_up`, which calls every function of the profile and makes its instance useless. It begins with
 * the function that was called last, so that it meets the page's thread in the middle.
 * @param {string} text the module, as wasm-dis writes it
 * @param {Uint8Array} profile of wasm-split: a hash of 8 bytes, then for each function when it was first called, or 0
 */
export function withWarmUp(text, profile) {
  const times = new Uint32Array(profile.slice(8).buffer);
  /** @type {{ time: number, call: string }[]} */
  const calls = [];
  let count = 0;
  const guarded = text.replace(/^ \(func (\$\S+)(.*)\n(?: +\(local .*\n)*/gm, (head, name, signature) => {
    const time = times[count];
    count += 1;
    if (!time) return head;
    const types = [...signature.matchAll(/\(param \S+ (\w+)\)/g)].map(([, type]) => type);
    const result = /\(result (\w+)\)/.exec(signature)?.[1];
    const call = `(call ${name} ${types.map(zero).join(' ')})`;
    calls.push({ time, call: result ? `(drop ${call})` : call });
    return `${head}  (if (global.get $warming) (then (return ${result ? zero(result) : ''})))\n`;
  });
  if (count !== times.length) throw new Error(`the profile has ${times.length} functions, and the module ${count}`);
  const body = calls.sort((a, b) => b.time - a.time).map(({ call }) => `  ${call}\n`).join('');
  const declared = ' (global $warming (mut i32) (i32.const 0))\n (export "warm_up" (func $warm_up))\n';
  return guarded
    .replace(/^(?= \(export )/m, () => declared)
    .replace(/\)\s*$/, () => ` (func $warm_up\n  (global.set $warming (i32.const 1))\n${body} )\n)\n`);
}
