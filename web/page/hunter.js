// The worker of "Break this". assemble.mjs puts it after em++'s script for web/hunt.cpp, which defines createHunt.
// It gets the compiled program and a request from search.mjs, and answers with [report, done].
/* global createHunt */

self.addEventListener('message', async ({ data: [binary, request] }) => {
  const progressMs = 100;
  let toldAt = 0;
  const report = (text, done) => {
    if (!done && Date.now() < toldAt + progressMs) return;
    toldAt = Date.now();
    self.postMessage([text, done]);
  };
  const fail = (error) => report(`The search has failed: ${error}`, true);
  try {
    const program = await createHunt({
      report,
      instantiateWasm(imports, receive) {
        WebAssembly.instantiate(binary, imports).then((instance) => receive(instance, binary), fail);
        return {};
      },
    });
    const bytes = new TextEncoder().encode(request);
    const at = program._text_in(bytes.length);
    program.HEAPU8.set(bytes, at);
    program._search();
  } catch (error) {
    fail(error);
  }
});
