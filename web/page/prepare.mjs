// Plays the branches of a linked document in short parts before the link is opened, so that the page keeps responding.

let newest = 0;

// Unlike a timer, a message is not slowed down in a hidden tab.
const nextTask = () => new Promise((resolve) => {
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = resolve;
  port2.postMessage('');
});

/**
 * @param {import('./program.mjs').Program} program
 * @param {string} address
 * @param {() => void} showWait called between the parts, while the program has a notice about them
 * @returns {Promise<boolean>} false if the user has gone elsewhere meanwhile
 */
export async function prepareLink(program, address, showWait) {
  const mine = ++newest;
  const { href } = location;
  while (program.prepareLink(address)) {
    showWait();
    await nextTask();
    if (mine !== newest) return false;
    if (href !== location.href) {
      program.prepareLink(''); // drops what was played, and the notice
      return false;
    }
  }
  return true;
}
