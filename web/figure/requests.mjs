// Reads the scenarios, versions and times that users ask of a figure or of a world.

import { give } from '../page/instance.mjs';
import { releases } from './releases.mjs';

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
  give(module, ['string', 'number'].includes(typeof time) || time === null ? String(time) : typeof time);
  const answer = module.UTF8ToString(module._read_time(latestUs));
  if (!/^\d+$/.test(answer)) throw new RangeError(where + answer);
  return Number(answer);
}

// Reads a scenario as users give it. `name`: of a built-in one, given alone or in a link. `query`: of a link.
export function scenarioIn(scenario) {
  const text = typeof scenario === 'string' ? scenario.trim() : JSON.stringify(scenario ?? null);
  const query = new URLSearchParams(/^[^\s{"?#]*\?([^#]*)/.exec(text)?.[1]);
  const isName = typeof scenario === 'string' && /^[\w-]*$/.test(text);
  return { text, query, name: isName ? text : text.includes('#s=') ? null : query.get('scenario') };
}

// The scenario version of the earlier release that a link or a figure means, or undefined for today's. The rule is that
// of classroom::version_in_link() (engine/world/classroom/catalog/former.h).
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
