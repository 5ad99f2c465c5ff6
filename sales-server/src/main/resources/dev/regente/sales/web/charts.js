// Bar charts and rankings of the server's totals.

import { draw, make, show } from './dom.js';
import { money, number, rounded, say } from './words.js';

const WIDEST = 900;
const NARROWEST = 320;
// The width and the height of a label, in pixels.
const LABEL = 66;
const LINE = 14;
// The height of the longest bar.
const ROOM = 180;

const widthOf = (parent) => Math.min(WIDEST, Math.max(NARROWEST, parent.clientWidth || WIDEST));

const lastBars = new WeakMap();
// Redraws the bars when the width changes, for example when a phone is turned.
const resizes = new ResizeObserver((entries) => {
  for (const { target } of entries) {
    const last = lastBars.get(target);
    if (last && last.width !== widthOf(target)) bars(target, last.items, last.title);
  }
});

/** Creates horizontal bars, each between its label and its total, which are readable on a phone. */
function horizontalBars(items, title) {
  const most = Math.max(...items.map((item) => Math.abs(Number(item.total))), 0.01);
  return make('table', { class: 'lying' }, make('caption', { class: 'hidden' }, title), make('tbody', {}, ...items.map((item) => {
    const fill = make('span', { class: 'fill' });
    fill.style.width = (Math.max(Number(item.total), 0) / most) * 100 + '%';
    return make('tr', {}, make('th', { scope: 'row' }, item.label), make('td', { class: 'track-cell', 'aria-hidden': 'true' }, fill),
      make('td', { class: 'number' }, money(item.total)));
  })));
}

/** Draws a bar chart, with vertical bars if there is room for the label and the total of each. Each item: {label, total, count}. */
export function bars(parent, items, title) {
  if (!lastBars.has(parent)) resizes.observe(parent);
  lastBars.set(parent, { width: widthOf(parent), items, title });
  if (items.length === 0) {
    show(parent, make('p', {}, say('empty')));
    return;
  }
  // the width on the screen, so that text keeps its size
  const width = widthOf(parent);
  const step = width / items.length;
  if (width < 560 || step < LINE + 1) {
    show(parent, horizontalBars(items, title));
    return;
  }
  const most = Math.max(...items.map((item) => Number(item.total)), 0.01);
  const barWidth = Math.min(step * 0.66, 90);
  const turned = step < LABEL + 6;
  const margin = (turned ? LABEL : LINE) + 12;
  const base = margin + ROOM;
  // a text that starts or ends at a point if it is turned, and else stands above or below it
  const text = (x, y, anchor, words, more) => draw('text', turned
    ? { transform: `translate(${x + 4} ${y}) rotate(-90)`, 'text-anchor': anchor, ...more }
    : { x, y: anchor === 'end' ? y + LINE : y, 'text-anchor': 'middle', ...more }, words);
  const drawn = items.map((item, i) => {
    const height = Math.max((Number(item.total) / most) * ROOM, 0);
    const x = step * (i + 0.5);
    const group = draw('g', {}, draw('title', {}, `${item.label}: ${money(item.total)} (${number(item.count)})`), text(x, base + 6, 'end', item.label));
    if (item.count > 0) {
      group.append(draw('rect', { x: x - barWidth / 2, y: base - height, width: barWidth, height, rx: 3 }),
        text(x, base - height - 6, 'start', rounded(Number(item.total)), { class: 'value' }));
    }
    return group;
  });
  const summary = items.map((item) => `${item.label}: ${money(item.total)}`).join('; ');
  show(parent, draw('svg', { viewBox: `0 0 ${width} ${base + margin}`, role: 'img', 'aria-label': `${title}. ${summary}` },
    draw('line', { x1: 0, x2: width, y1: base, y2: base }), ...drawn));
}

// A longer ranking shows only these rows until the reader asks for all.
const FIRST_ROWS = 20;
const expanded = new WeakSet();

/** Shows a ranking as a table with a bar below each name. All entries equal to the first are marked as first. */
export function ranking(parent, entries, title) {
  if (entries.length === 0) {
    show(parent, make('p', {}, say('empty')));
    return;
  }
  const most = Math.max(...entries.map((entry) => Number(entry.total)), 0.01);
  const all = expanded.has(parent) || entries.length <= FIRST_ROWS;
  const rows = entries.slice(0, all ? entries.length : FIRST_ROWS).map((entry) => {
    const fill = make('span', { class: 'fill' });
    fill.style.width = (Math.max(Number(entry.total), 0) / most) * 100 + '%';
    const sales = entry.count === 1 ? say('rank.one') : say('rank.many', number(entry.count));
    const first = entry.total === entries[0].total && entry.count > 0;
    return make('tr', { class: first ? 'first' : null },
      make('th', { scope: 'row' }, make('bdi', {}, entry.name), ' ', make('small', {}, `(${sales})`),
        make('span', { class: 'track', 'aria-hidden': 'true' }, fill)),
      make('td', { class: 'number' }, money(entry.total)));
  });
  show(parent, make('table', { class: 'rank' }, make('caption', { class: 'hidden' }, title), make('tbody', {}, ...rows)));
  if (!all) {
    const showAll = () => {
      expanded.add(parent);
      ranking(parent, entries, title);
    };
    parent.append(make('p', { class: 'buttons' }, make('button', { type: 'button', onclick: showAll }, say('rank.all', number(entries.length)))));
  }
}
