// Applies the colours that the link or the user chose, before anything is painted. Without a choice the style sheet
// follows the system.
(function () {
  var theme = /[?&]theme=(light|dark)\b/.exec(location.search);
  theme = theme && theme[1];
  try {
    theme = theme || localStorage.getItem('raftarium.theme');
  } catch (error) {
    // This frame has no storage: use the system's colours.
  }
  if (theme === 'light' || theme === 'dark') document.documentElement.setAttribute('data-theme', theme);
})();

// The first screen's ways in only change the address, so that the program goes on loading (link.mjs, catchUp()).
(function () {
  var root = document.documentElement;
  root.toggleAttribute('data-linked', /\w=/.test(location.search.replace(/theme=/, '') + location.hash));
  addEventListener('click', function (event) {
    var way = event.target instanceof Element && event.target.closest('.ways a');
    if (!way || event.ctrlKey || event.metaKey || event.shiftKey) return;
    history.pushState(null, '', way.getAttribute('href'));
    event.preventDefault();
    root.toggleAttribute('data-linked', true);
  });
})();
