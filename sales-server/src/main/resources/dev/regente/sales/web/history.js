// The history of elections: a card for each change of coordinator, and the list of all events.

import { PLANNED } from './changes.js';
import { replayAddress, longestWait } from './demo.js';
import { byId, make, show } from './dom.js';
import { hasText, moment, number, say, currentLanguage } from './words.js';

const MAX_CARDS = 12;
const MAX_LINES = 200;
// A client that still waits this long after an election waits for another reason.
const AFTER_MILLIS = 1000;

/** The cards, each with its content as text: a card is rebuilt only if its content changes, since somebody may be reading it. */
const builtCards = new Map();

function title(change) {
  if (change.was === null) return say('change.first', change.node);
  if (change.was === change.node) return say('change.again', change.node);
  return say(change.planned ? 'change.planned' : 'change.lost', change.was, change.node);
}

function reasonText(change) {
  const key = 'why.' + change.reason;
  // most reasons are about the previous coordinator
  const namesNobody = () => say(key, 1) === say(key, 2);
  return hasText(key) && (change.was !== null || namesNobody()) ? say(key, change.was) : null;
}

function sentence(line) {
  if (line.kind === 'leader' && !line.node) return say('event.leader.none');
  if (line.kind === 'suspect' && PLANNED.has(line.text)) return say('event.left', line.node);
  const key = 'event.' + line.kind;
  return hasText(key) ? say(key, line.term ?? '', line.node ?? '') : line.kind;
}

/** Returns the reason or explanation, in the reader's language if there is a translation. */
function explained(line) {
  if (!line.text || line.kind === 'leader') return null;
  if (hasText('reason.' + line.text)) return say('reason.' + line.text);
  if (typeof Explained === 'undefined') return line.text;
  if (line.kind !== 'explain') return Explained.value(line.text, currentLanguage() === 'pt' ? 1 : 0);
  const [key, ...details] = line.text.split(/, (?=[A-Za-z-]+=)/);
  const said = { key };
  for (const detail of details) said[detail.slice(0, detail.indexOf('='))] = detail.slice(detail.indexOf('=') + 1);
  return Explained.text(said, currentLanguage());
}

function describe(line) {
  const text = explained(line);
  const at = { class: 'what ' + line.kind };
  // An explanation is a sentence by itself; other events have their own sentence, and a reason beside it.
  if (line.kind === 'explain' && text !== null) return make('span', at, text);
  return make('span', at, sentence(line), text === null ? null : make('small', {}, text));
}

function step(line, from) {
  const after = line.millis - from;
  return make('li', {}, make('time', { datetime: line.at }, (after < 0 ? '−' : '+') + number(Math.abs(after)) + ' ms'),
    make('span', { class: 'seen' }, say('event.seen', line.observer)), describe(line));
}

function card(change) {
  const wait = longestWait(change.from - AFTER_MILLIS / 10, change.at + AFTER_MILLIS);
  const page = replayAddress(change.token);
  const fingerprint = JSON.stringify([currentLanguage(), change.steps.length, change.millis, wait, page]);
  const known = builtCards.get(change.token);
  if (known?.print === fingerprint) return known.article;
  const failed = !change.planned && change.was !== null;
  const reason = reasonText(change);
  const elected = change.millis !== null && change.was !== null ? [say('change.millis', number(change.millis)), say(change.planned ? 'change.after-start' : 'change.after-notice')] : null;
  const waited = wait !== null ? [say('change.millis', number(wait)), say('change.waited')] : null;
  const large = waited ?? elected;
  const article = make('article', { class: 'change ' + (failed ? 'failed' : 'planned'), 'data-token': change.token },
    make('h3', {}, title(change)),
    large ? make('p', { class: 'millis' }, large[0], make('small', {}, large[1])) : null,
    make('p', { class: 'why' }, make('time', { datetime: new Date(change.at).toISOString() }, moment(change.at)), reason ? ' · ' + reason : null,
      waited && elected ? ' ' + say('change.elected', ...elected) : null),
    make('details', { open: known?.article.querySelector('details').open ?? false }, make('summary', {}, say('change.steps')),
      make('ol', { class: 'steps' }, ...change.steps.map((line) => step(line, change.from)))),
    page ? make('p', { class: 'replay' }, make('a', { href: page, target: '_blank', rel: 'noopener' }, say('change.replay'))) : null);
  builtCards.set(change.token, { print: fingerprint, article });
  return article;
}

/** Shows the latest change beside the picture of the nodes, and the others below. */
export function paintChanges(changes) {
  const [latest, ...others] = changes.slice(0, MAX_CARDS).map(card);
  replaceIfChanged(byId('latest'), latest ? [latest] : []);
  replaceIfChanged(byId('changes'), others);
  byId('earlier').hidden = others.length === 0;
}

/** Replaces the children only if they differ, so that the focus is kept. */
function replaceIfChanged(parent, children) {
  if (children.length !== parent.children.length || children.some((child, i) => parent.children[i] !== child)) show(parent, ...children);
}

/** Shows the events. isKnown: whether a node has answered, without which an empty list means nothing. */
export function paintEvents(events, isKnown) {
  const all = byId('details').checked;
  const shown = events.filter((line) => all || line.kind !== 'explain').reverse().slice(0, MAX_LINES);
  byId('no-events').hidden = shown.length > 0 || !isKnown;
  show(byId('events'), ...shown.map((line) => make('li', {},
    make('time', { datetime: line.at }, moment(line.at)),
    make('span', { class: 'seen' }, say('event.seen', line.observer)),
    describe(line))));
}
