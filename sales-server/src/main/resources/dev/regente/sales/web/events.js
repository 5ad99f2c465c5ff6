// A shared worker with one event stream for all tabs. Over HTTP/1.1 a browser opens at most six connections to a node,
// and a stream keeps one: with a stream for each tab, the seventh tab would stay blank.

import { follow, onChange } from './nodes.js';

/** The open tabs, each with its session token or null. All managers get the same events. */
const tabs = new Map();
let usedToken = null;
let stop = null;
let lastId = null;
let link = null;

function deliver(name, data, from, id) {
  // Sessions also end when a backup is restored, and the last id is then ahead of all new events.
  lastId = name === 'refused' ? null : id ?? lastId;
  for (const [tab, token] of tabs) {
    const meant = name === 'refused' ? token === usedToken : token || name === 'cluster' || name === 'election';
    if (meant) tab.postMessage({ name, data, from });
  }
  if (name === 'refused') openStream(usedToken);
}

/** Opens the stream with the session of a manager, if there is one, and avoids the refused session if there are others. */
function openStream(refused) {
  const tokens = [...tabs.values()].filter((token) => token);
  const other = tokens.find((token) => token !== refused);
  const token = tokens.includes(usedToken) && usedToken !== refused ? usedToken : other ?? tokens[0] ?? null;
  if (stop && token === usedToken && tabs.size > 0) return;
  stop?.();
  usedToken = token;
  stop = tabs.size > 0 ? follow(token, deliver, lastId) : null;
}

onChange((url, live) => {
  link = { url, live };
  for (const tab of tabs.keys()) tab.postMessage({ link });
});

addEventListener('connect', ({ ports: [tab] }) => {
  tab.onmessage = ({ data }) => {
    if (data.leaves) {
      tabs.delete(tab);
    } else {
      tabs.set(tab, data.token);
      if (link) tab.postMessage({ link });
    }
    openStream(null);
  };
});
