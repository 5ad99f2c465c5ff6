// A card for each node: its state, the length of its log, and in a demonstration the commands for it.

import { sendCommand, canControl, COMMANDS } from './demo.js';
import { byId, make, show } from './dom.js';
import { coordinator, state, lastContact } from './model.js';
import { serving } from './nodes.js';
import { number, say } from './words.js';

// A follower counts as late from this many entries on: during sales it is always a few behind.
const LATE_ENTRIES = 100;

const cards = new Map();

function fact(name, value, late) {
  return make('div', {}, make('dt', {}, name), make('dd', { class: late ? 'late' : null }, value));
}

/** Returns the card of a node. It is created once, so that a button stays the same while it is pressed or has the focus. */
function card(one) {
  if (cards.has(one.id)) return cards.get(one.id);
  const made = {
    article: make('article', { 'data-node': one.id }),
    name: make('h3', {}),
    state: make('span', { class: 'state' }),
    facts: make('dl', {}),
    buttons: make('p', { class: 'buttons', hidden: true }),
  };
  for (const wish of COMMANDS) {
    made[wish] = make('button', { type: 'button', 'data-wish': wish, onclick: () => sendCommand(wish, one) });
    made.buttons.append(made[wish]);
  }
  made.article.append(made.name, made.state, made.facts, made.buttons);
  cards.set(one.id, made);
  show(byId('nodes'), ...[...cards.entries()].sort((a, b) => a[0] - b[0]).map(([, other]) => other.article));
  return made;
}

const servesThisPage = (one) => one.http.replace('//localhost:', '//127.0.0.1:') === serving().replace('//localhost:', '//127.0.0.1:');

/** Returns the log state of a node as the coordinator knows it, which hears from all nodes; null if it is unknown. */
function logOf(one) {
  const known = coordinator()?.view.nodes.find((other) => other.id === one.id) ?? one;
  if (known.lastIndex === null || known.lastIndex === undefined) return null;
  return { lastIndex: known.lastIndex, lag: coordinator() ? known.lag ?? null : null };
}

function lagText(entries) {
  if (entries === null) return say('node.lag.unknown');
  if (entries === 0) return say('node.lag.none');
  return entries === 1 ? say('node.lag.one') : say('node.lag.entries', number(entries));
}

/** Returns how far the clock of a node is off in the words of the coordinator, or of the node itself; null if it is right. */
function clockText(one) {
  const view = coordinator()?.view ?? one.view;
  const seconds = Math.round((view?.nodes.find((other) => other.id === one.id)?.clockOffsetMillis ?? 0) / 1000);
  if (!view?.clocks || seconds === 0) return null;
  const size = Math.abs(seconds);
  const amount = size < 7200 ? `${number(size)} s` : `${number(size / 3600)} h`;
  return say(seconds > 0 ? 'node.clock.ahead' : 'node.clock.behind', amount);
}

function facts(one) {
  const found = [];
  if (one.view && !one.silent) {
    const { millis, late } = lastContact(one.view);
    const text = millis < 1000 ? say('node.beat.now') : say('node.beat.ago', number(millis / 1000, 1));
    found.push(fact(say('node.term'), number(one.view.term)), fact(say('node.beat'), text, late));
  }
  const log = logOf(one);
  if (log !== null) {
    found.push(fact(say('node.log'), number(log.lastIndex)), fact(say('node.lag'), lagText(log.lag), log.lag > LATE_ENTRIES));
  }
  const clock = clockText(one);
  if (clock !== null) found.push(fact(say('node.clock'), clock, true));
  found.push(fact(one.http && servesThisPage(one) ? say('node.here') : 'HTTP', one.http ?? '–'));
  return found;
}

function paintCard(one) {
  const now = state(one);
  const on = card(one);
  on.article.className = 'card member ' + now.word;
  show(on.name, say('node', one.id), ' ', make('small', {}, say(one.principal ? 'node.principal' : 'node.' + (one.role ?? 'voter'))));
  on.state.textContent = now.text;
  show(on.facts, ...facts(one));
  on.buttons.hidden = !canControl();
  for (const wish of COMMANDS) {
    on[wish].textContent = say('demo.' + wish);
    on[wish].setAttribute('aria-label', say('demo.label', say('demo.' + wish), one.id));
    on[wish].disabled = now.word === 'starting' || (one.silent ? wish !== 'restart' : wish === 'restart');
  }
}

export function paintMembers(all) {
  byId('nodes').setAttribute('aria-label', say('cluster.nodes'));
  for (const [id, gone] of cards) {
    if (!all.some((one) => one.id === id)) {
      gone.article.remove();
      cards.delete(id);
    }
  }
  all.forEach(paintCard);
}
