// Common parts of both pages: the language button and the line that says which node serves the page.

import { byId } from './dom.js';
import { askNode, onChange, pause, serving } from './nodes.js';
import { say, applyLanguage, onLanguage, switchLanguage } from './words.js';

const PROBE_MILLIS = 1500;

let link = null;

function paint() {
  const element = byId('link');
  if (link === null) return;
  element.className = 'link ' + (link.live ? 'live' : 'lost');
  element.textContent = link.live ? say('link.live', new URL(link.url).host) : say('link.lost');
}

/** Follows a link to another page. If the node that served this page is down, the node that serves now is asked for it. */
async function followLink(event) {
  const anchor = event.target.closest('a');
  if (!anchor || event.ctrlKey || event.metaKey || event.shiftKey || serving() === location.origin) return;
  event.preventDefault();
  const origin = await Promise.race([askNode(location.origin, '/api/cluster').then(() => location.origin, serving), pause(PROBE_MILLIS).then(serving)]);
  location.assign(origin + anchor.pathname);
}

export function start() {
  document.querySelector('header').addEventListener('click', followLink);
  byId('language').addEventListener('click', switchLanguage);
  onChange((url, live) => {
    link = { url, live };
    paint();
  });
  onLanguage(() => {
    const button = byId('language');
    button.textContent = say('language');
    button.lang = document.documentElement.lang === 'pt-BR' ? 'en' : 'pt-BR';
    paint();
  });
  applyLanguage();
}
