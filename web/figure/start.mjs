// Starts an instance of a program that em++ has made.

import { releases } from './releases.mjs';

/**
 * @param {(settings: object) => Promise<any>} create em++'s function
 * @param {WebAssembly.Module} binary
 * @param {object} [settings] for em++'s module
 * @returns {Promise<{ module: any, instance: WebAssembly.Instance }>}
 */
export function startProgram(create, binary, settings = {}) {
  let /** @type {WebAssembly.Instance} */ instance;
  return new Promise((resolve, reject) => {
    create({
      ...settings,
      instantiateWasm(imports, receive) {
        WebAssembly.instantiate(binary, imports).then((made) => receive((instance = made), binary)).catch(reject);
        return {};
      },
    }).then((module) => resolve({ module, instance }), reject);
  });
}

// Puts a text or bytes where the program's next call reads it.
export function give(module, given) {
  const bytes = typeof given === 'string' ? new TextEncoder().encode(given) : given;
  const at = module._text_in(bytes.length); // may replace HEAPU8
  module.HEAPU8.set(bytes, at);
}

// Throws if the program has answered with an error message.
export function demand(module, answer) {
  const refusal = module.UTF8ToString(answer);
  if (refusal) throw new Error(refusal);
}

/**
 * Returns the microseconds of a time that a script has given, or throws a RangeError.
 * @param {any} module
 * @param {number | string} time microseconds, or a text with a unit: "2.8s"
 * @param {number} latestUs
 * @param {string} [where] begins the error message
 * @returns {number}
 */
export function microsecondsOf(module, time, latestUs, where = '') {
  if (typeof time === 'number' && time >= 0 && time <= latestUs) return Math.round(time);
  give(module, typeof time === 'string' || typeof time === 'number' ? String(time) : typeof time);
  const answer = module.UTF8ToString(module._read_time(latestUs));
  if (!/^\d+$/.test(answer)) throw new RangeError(where + answer);
  return Number(answer);
}

export function giveFonts(module, fonts) {
  give(module, fonts);
  if (!module._figure_fonts()) throw new Error('The fonts of the figure are damaged. Reload the page.');
}

// Reads a scenario as users give it. `name`: of a built-in one, given alone or in a link. `query`: of a link.
export function scenarioIn(scenario) {
  const text = typeof scenario === 'string' ? scenario.trim() : JSON.stringify(scenario ?? null);
  const query = new URLSearchParams(/^[^\s{"?#]*\?([^#]*)/.exec(text)?.[1]);
  const isName = typeof scenario === 'string' && /^[\w-]*$/.test(text);
  return { text, query, name: isName ? text : text.includes('#s=') ? null : query.get('scenario') };
}

// The scenario version of the earlier release that a link or a figure means, or undefined for today's. The rule is that
// of classroom::version_in_link() (engine/world/classroom/former.h).
/** @param {URLSearchParams} query */
export function formerVersion(query) {
  const version = query.get('v');
  if (version === null) {
    const given = ['t', 'from', 'until', 'moment', 'entry', 'message', 'request'].filter((part) => query.has(part));
    return given.length > 0 && given.every((part) => /^\d+$/.test(query.get(part))) ? releases[0].version : undefined;
  }
  if (/^0*[1-9]\d{0,8}$/.test(version)) return releases.find((one) => Number(version) <= one.version)?.version;
  const newest = releases[releases.length - 1].version + 1;
  throw new Error(`v: expected a scenario version, such as ${newest}, got "${version.slice(0, 40)}"`);
}

// Returns a function that calls `load` once and shares its result. After a failure it tries again.
export function once(load) {
  let loading;
  return () => (loading ??= load().catch((error) => {
    loading = undefined;
    throw error;
  }));
}
