// The questions about a file, and the answers that this browser keeps for files with the same headings. An answer is a text, as the
// server takes it: column=amount=Gross, skip=Type=Transfer.

import { make } from './dom.js';
import { device } from './storage.js';
import { day, money, number, say } from './words.js';

const plain = (text) => text.normalize('NFKD').replace(/\p{M}/gu, '').replace(/\s+/g, ' ').trim().toLowerCase();
const keyOf = (headings) => 'regente.layout.' + headings.map(plain).join('\n').trimEnd();

export function savedAnswers(headings) {
  const saved = device.get(keyOf(headings));
  return Array.isArray(saved) ? saved : [];
}

export function saveAnswers(headings, answers) {
  if (answers.length > 0) device.set(keyOf(headings), answers);
  else device.remove(keyOf(headings));
}

/** Returns the words of the button for an answer. */
function verb(answer) {
  const [option, argument] = answer.split('=');
  return say('import.answer.' + (option === 'column' && argument === 'ignore' ? 'ignore' : option));
}

function table(id, title, choices, name, buttons) {
  const heads = [make('td', {}), ...['import.lines', 'import.sum'].map((key) => make('th', { scope: 'col', class: 'number' }, say(key))), buttons ? make('td', {}) : null];
  const row = (choice) => make('tr', {}, make('th', { scope: 'row' }, name(choice)), make('td', { class: 'number' }, number(choice.lines)),
    make('td', { class: 'number' }, money(choice.total)), buttons ? make('td', {}, ...buttons(choice)) : null);
  return make('div', { class: buttons ? 'doubt' : 'breakdown' }, make('h3', { id }, title),
    make('div', { class: 'scroll', tabindex: 0, role: 'region', 'aria-labelledby': id },
      make('table', {}, make('thead', {}, make('tr', {}, ...heads)), make('tbody', {}, ...choices.map(row)))));
}

/** Shows one word of the file in each encoding, with a button that chooses that encoding. */
function encodings(choices, disabled, onAnswer) {
  const button = (answer) => make('button', { type: 'button', class: 'small', disabled, 'data-answer': answer, onclick: () => onAnswer(answer) }, answer.split('=')[1]);
  return make('div', { class: 'doubt' }, make('h3', {}, say('import.doubt.encoding')),
    make('ul', {}, ...choices.map(({ text, answers }) => make('li', {}, text + ' ', ...answers.map(button)))));
}

/** Returns an element for each question; its buttons call `onAnswer` with their answer. */
export function questions(doubts, disabled, onAnswer) {
  return doubts.map(({ kind, column, choices }, index) => {
    if (kind === 'encoding') return encodings(choices, disabled, onAnswer);
    const name = ({ text }) => (kind === 'date' ? day(text) : kind === 'order' ? say('import.doubt.' + text) : text || say('import.no-value'));
    const buttons = (choice) => choice.answers.map((answer) => make('button', { type: 'button', class: 'small', disabled, 'data-answer': answer,
      'aria-label': `${name(choice)}: ${verb(answer)}`, onclick: () => onAnswer(answer) }, verb(answer)));
    return table('import-doubt-' + index, say('import.doubt.' + kind, column), choices, name, buttons);
  });
}

/** Returns an element with the sums by value for each column. */
export const breakdowns = (columns) => columns.map(({ column, choices }, index) =>
  table('import-sums-' + index, say('import.by-value', column), choices, ({ text }) => text || say('import.no-value'), null));
