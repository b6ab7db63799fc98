// The script of the answers' pages. It replaces the pictures of each answer with a player.

import { Player } from './live/player.mjs';
import { progress } from './live/progress.mjs';
import { playStory } from './live/rounds.mjs';

function followMovedAnswer() {
  const note = document.getElementById(location.hash.slice(1));
  if (note?.matches('.moved')) location.replace(note.querySelector('a').href);
}

followMovedAnswer();
addEventListener('hashchange', followMovedAnswer);
document.querySelector('form').hidden = false;
if (document.body.matches('.story')) playStory();
else for (const figure of document.querySelectorAll('figure')) new Player(figure);
addEventListener('pageshow', () => {
  const done = progress();
  for (const item of document.querySelectorAll('li')) item.classList.toggle('done', done.includes(item.dataset.key));
});
// Offline, only the sentences remain.
for (const image of document.querySelector('main').querySelectorAll('img')) {
  if (image.loading !== 'lazy' && image.complete && !image.naturalWidth) image.remove();
  image.onerror = () => image.remove();
}

// On paper, a task's link needs the whole address.
for (const link of document.querySelectorAll('a')) {
  if (link.classList.contains('address')) link.querySelector('span')?.replaceChildren(link.href);
}
