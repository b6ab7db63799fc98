// Starts an instance of a program that em++ has made, and passes texts to it.

/**
 * A program that has aborted, trapped or overflowed its stack is left in the middle of a change. That call and all
 * later ones throw a WebAssembly.RuntimeError with the reason, so that it cannot store a damaged session.
 * @param {(settings: object) => Promise<any>} create em++'s function
 * @param {WebAssembly.Module} binary
 * @param {object} [settings] for em++'s module, such as the functions that the program calls
 * @returns {Promise<any>} em++'s module
 */
export function startProgram(create, binary, settings = {}) {
  let printed = ''; // such as the text of a failed CHECK
  let reason;
  let stop;
  const guarded = (call) => (...numbers) => {
    if (stop) throw stop;
    try {
      return call(...numbers);
    } catch (error) {
      // A stack overflow is a RangeError, but an InternalError in Firefox.
      if (!/^(Runtime|Range|Internal)Error$/.test(error?.name)) throw error;
      throw (stop ??= Object.assign(new WebAssembly.RuntimeError(reason ?? error.message), { cause: error }));
    }
  };
  const guard = ({ exports }) => ({ exports: Object.fromEntries(Object.entries(exports)
    .map(([name, value]) => [name, typeof value === 'function' ? guarded(value) : value])) });
  return new Promise((resolve, reject) => {
    create({
      ...settings,
      printErr(line) {
        printed += `${line}\n`;
        console.error(line);
      },
      onAbort: (why) => (reason = why === 'OOM' ? 'out of memory' : why || printed.trim() || 'abort() was called'),
      instantiateWasm(imports, receive) {
        WebAssembly.instantiate(binary, imports).then((instance) => receive(guard(instance), binary)).catch(reject);
        return {};
      },
    }).then(resolve, reject);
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
