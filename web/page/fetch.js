// Fetches and compiles the program. The download starts here, because the page's modules, which continue with it
// (load.mjs), arrive much later.
(function () {
  // A figure is a page of its own, so nothing more of this one is loaded.
  if (/[?&]embed=1\b/.test(location.search)) {
    window.stop();
    return location.replace('figure.html' + location.search + location.hash);
  }
  if (!window.WebAssembly || !window.fetch) return;

  /** @param {string} address */
  window.raftariumFetch = function (address) {
    var magic = [0, 0x61, 0x73, 0x6d];
    // Progress of the download, for the loading screen and for error messages. `isProgram`: it begins with
    // WebAssembly's magic number.
    var part = { loaded: 0, isProgram: true, ended: false, onprogress: null, response: null, module: null };
    part.module = fetch(address).then(function (response) {
      part.response = response;
      if (!response.ok) throw new Error(String(response.status));
      if (!WebAssembly.compileStreaming || !window.TransformStream) {
        return response.arrayBuffer().then(function (bytes) { return WebAssembly.compile(bytes); });
      }
      var counter = new TransformStream({
        transform: function (chunk, controller) {
          if (!part.loaded) part.isProgram = magic.every(function (byte, at) { return chunk[at] === byte; });
          part.loaded += chunk.byteLength;
          if (part.onprogress) part.onprogress();
          controller.enqueue(chunk);
        },
        flush: function () { part.ended = true; },
      });
      // Set the type here, because some servers send a wrong one, which compileStreaming() refuses.
      var typed = { headers: { 'Content-Type': 'application/wasm' } };
      return WebAssembly.compileStreaming(new Response(response.body.pipeThrough(counter), typed));
    });
    part.module.catch(function () {}); // callers handle it
    return part;
  };
  window.raftariumFirst = window.raftariumFetch(document.currentScript.getAttribute('data-program'));
})();
