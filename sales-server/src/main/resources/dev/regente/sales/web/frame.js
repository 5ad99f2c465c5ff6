// Common parts of both pages: the language button and the line that says which node serves the page.

import { byId } from './dom.js';
import { askNode, onChange, pause, serving } from './nodes.js';
import { say, applyLanguage, onLanguage, switchLanguage } from './words.js';

const PROBE_MILLIS = 1500;
const OVERDUE_MILLIS = 5000;

let link = null;
let isStalled = false;
// The latest load of each part of the page.
const loads = new Map();

function paint() {
  const element = byId('link');
  if (link === null) return;
  const isOverdue = [...loads.values()].some((load) => load.isOverdue);
  element.className = 'link ' + (link.live && !isOverdue && !isStalled ? 'live' : 'lost');
  const key = isOverdue ? 'link.overdue' : 'link.live';
  element.textContent = link.live ? say(isStalled ? 'link.stalled' : key, new URL(link.url).host) : say('link.lost');
}

/** Notes whether the node that serves this page knows no coordinator, and so hears of no sale. */
export function markStalled(stalled) {
  if (isStalled === stalled) return;
  isStalled = stalled;
  paint();
}

/** Awaits the new figures of a part of the page. If they take long, the page says so instead of calling itself live. */
export async function awaitFigures(part, loading) {
  const load = { isOverdue: loads.get(part)?.isOverdue ?? false };
  const mark = (isOverdue) => {
    if (load.isOverdue === isOverdue) return;
    load.isOverdue = isOverdue;
    paint();
  };
  loads.set(part, load);
  const timer = setTimeout(mark, OVERDUE_MILLIS, true);
  try {
    return await loading;
  } finally {
    clearTimeout(timer);
    mark(false);
  }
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
