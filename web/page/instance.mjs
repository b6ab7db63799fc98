// Starts an instance of a program that em++ has made, and passes texts to it.

/**
 * @param {(settings: object) => Promise<any>} create em++'s function
 * @param {WebAssembly.Module} binary
 * @param {object} [settings] for em++'s module, such as the functions that the program calls
 * @returns {Promise<any>} em++'s module
 */
export function startProgram(create, binary, settings = {}) {
  return new Promise((resolve, reject) => {
    create({
      ...settings,
      instantiateWasm(imports, receive) {
        WebAssembly.instantiate(binary, imports).then((instance) => receive(instance, binary)).catch(reject);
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
