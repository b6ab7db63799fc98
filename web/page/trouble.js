// Shows errors. This script runs in every browser and needs no other file, so that no failure goes unreported. The
// page's modules report theirs by the event raftarium:trouble (splash.mjs).
(function () {
  var root = document.documentElement;
  var told = null; // {what, advice, stays, hasStopped}
  var again = null; // called by "Try again" before the reload
  var unsent; // the first module that failed to load; the error of the script that imports it does not name it
  var whole = root.hasAttribute('data-whole'); // the page is a single file (web/scripts/single.mjs)
  root.setAttribute('data-runs', '');

  function byId(id) {
    return document.getElementById(id);
  }

  // Does nothing if the error was taken back before the page was complete.
  function show() {
    if (!told) return;
    byId('trouble-title').textContent = told.what;
    byId('trouble-text').textContent = told.advice;
    byId('trouble-again').onclick = function () {
      if (again) again();
      location.reload();
    };
    if (told.hasStopped) {
      byId('trouble-again').textContent = 'Reload';
      byId('trouble-leave').hidden = false;
      document.querySelector('main').hidden = true;
    }
    byId('splash').classList.add('failed');
    byId('trouble').hidden = false;
    byId('trouble-again').focus();
  }

  // Only the first error is shown, because it causes the others. With `stays` it remains even if the program starts.
  function tell(what, advice, before, stays) {
    if (told) return;
    told = { what: what, advice: advice, stays: stays };
    again = before;
    if (byId('trouble-again')) show();
    else document.addEventListener('DOMContentLoaded', show);
  }

  function takeBack() {
    told = null;
    byId('splash').classList.remove('failed');
    byId('trouble').hidden = true;
  }

  function hasStarted() {
    return Boolean(window.raftarium);
  }

  // True for this page's own files. Extensions and apps add scripts to the page, whose errors are ignored.
  function isOurs(address) {
    return /\/[0-9a-f]{16}\/[a-z]+\.(js|css)$/.test(address);
  }

  // The browser does not say why it refused a script, so ask the server again.
  function tellRefused(address) {
    var name = address.split('/').pop();
    var say = function (why) {
      tell('A part of the page could not be loaded.', name + ': ' + why, null, true);
    };
    fetch(address).then(function (response) {
      var type = response.headers.get('Content-Type');
      if (!response.ok) say('the server answered ' + response.status + ' ' + response.statusText);
      else say('the server sends it as "' + type + '", but browsers run only text/javascript.');
    }, function () {
      say('the server does not answer. Check your network. Nothing has been lost.');
    });
  }

  addEventListener('error', function (event) {
    /** @type {any} */
    var source = event.target;
    if (source && source.tagName === 'LINK' && source.rel === 'modulepreload') unsent = unsent || source.href;
    else if (source && source.tagName === 'LINK' && isOurs(source.href)) tellRefused(source.href);
    else if (source && source.tagName === 'SCRIPT' && isOurs(source.src)) tellRefused(unsent || source.src);
    else if (source === window) {
      tellStop(event.error);
      if (!hasStarted() && (whole || isOurs(event.filename))) tell('Raftarium could not start.', event.message);
    }
  }, true);
  // page.mjs reports errors of the promises that it awaits.
  addEventListener('unhandledrejection', function (event) {
    tellStop(event.reason);
  });

  // After the start, other errors only go to the console. A program that has stopped (instance.mjs) draws nothing
  // more, so this replaces any other error. A reload may stop in the same place, hence the link to the gallery.
  function tellStop(error) {
    if (!window.WebAssembly || !(error instanceof WebAssembly.RuntimeError) || (told && told.hasStopped)) return;
    var advice = 'Reason: ' + error.message + '\nReload to continue where you were. If it stops again, open ' +
      'something else. Your stored sessions stay on this device.';
    told = { what: 'Raftarium has stopped.', advice: advice, stays: true, hasStopped: true };
    again = null;
    if (byId('trouble-again')) show();
  }

  addEventListener('raftarium:trouble', function (event) {
    if (event.detail) tell(event.detail.what, event.detail.advice, event.detail.again);
    else if (told && !told.stays) takeBack();
  });

  if (location.protocol === 'file:' && !whole) {
    tell('This page needs a web server.',
      'Browsers do not run it from a file. Any server will do: run python3 -m http.server 8080 in the folder of this ' +
      'file, and open http://localhost:8080');
  } else if (!('noModule' in document.createElement('script')) || !window.HTMLDialogElement || !knowsPolicy()) {
    tell('This browser is too old for Raftarium.',
      'It needs Chrome or Edge 97, Firefox 98, Safari 16, or a newer version. An iPhone or iPad needs iOS 16.');
  } else if (!window.WebAssembly) {
    tell('This browser does not run WebAssembly.',
      'Raftarium needs it. Some browsers turn it off in their strictest mode, but can allow it for a site.');
  }

  // True if the browser knows 'wasm-unsafe-eval', by which the page's policy allows WebAssembly. That cannot be
  // queried, but Chrome supports the first of these properties since the same version, and Safari the second. Firefox
  // allowed WebAssembly before that, too.
  function knowsPolicy() {
    return CSS.supports('font-synthesis', 'none') && CSS.supports('overscroll-behavior', 'none');
  }

  // A stalled network raises no error, so report it when the progress has not changed for this long.
  var patienceMs = 15000;
  var seen = '';
  setInterval(function () {
    var state = byId('state');
    if (hasStarted() || told || !state) return;
    if (state.textContent === seen) {
      state.textContent = seen = 'Loading has stalled. Check your network, or reload the page.';
    }
    seen = state.textContent;
  }, patienceMs);
})();
