// The article's buttons steer its figures. Each button lists its messages in data-send.

for (const figure of document.querySelectorAll('figure')) {
  const frame = figure.querySelector('iframe');
  const send = (message) => frame.contentWindow.postMessage(message, new URL(frame.src).origin);
  let listens = false;
  let waiting = []; // of a button that was pressed before the frame had loaded

  // A figure says "listening" once. If this script starts later, the answer to its first message tells the same.
  addEventListener('message', ({ source, data }) => {
    if (source !== frame.contentWindow || !data?.raftarium) return;
    listens = true;
    waiting.splice(0).forEach(send);
    if (data.raftarium === 'failed') console.error(data.message);
  });

  for (const button of figure.querySelectorAll('button')) {
    button.addEventListener('click', () => {
      const messages = JSON.parse(button.dataset.send);
      waiting = listens ? [] : messages;
      (listens ? messages : [{ raftarium: 'pause' }]).forEach(send);
    });
  }
}
