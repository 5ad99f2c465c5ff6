// The login, and the session of the person who uses this tab.

import { byId, make, retype } from './dom.js';
import { ask, listen, poll, Refusal, onCurrency } from './nodes.js';
import { plainCpf, register } from './register.js';
import { tab } from './storage.js';
import { applyWords, problem, say, tell, learnCurrency } from './words.js';

const KEY = 'regente.session';
const PAGES = { manager: '/', seller: '/sell' };

let present = null;
let page = null;
let stopListening = () => {};

/** Returns the present session: {token, name, role, cpf}; null before the login. */
export const session = () => present;

/** Reads something with the present session. */
export const get = (path, signal = null) => ask(path, { token: present?.token, signal });

/** Shows the login if the session has ended; gives the text of any other refusal to `show`. */
export function failed(error, show) {
  if (!(error instanceof Refusal)) throw error;
  if (error.status === 401 && error.reason !== 'wrong-login') {
    // an answer to a request from before the logout is of no interest
    if (present) endSession(() => problem(error));
  } else {
    show(problem(error));
  }
}

/** Follows the events of the cluster, also before the login; the page gets them while somebody is logged in. */
function follow() {
  stopListening();
  const mine = present;
  const onEvent = (name, event) => {
    if (mine && mine === present) page.onEvent(name, event);
  };
  stopListening = mine?.role === 'manager' ? listen(mine.token, onEvent) : poll(onEvent);
}

/** Fills the section of the import when somebody opens it. */
function openImport({ target: section }) {
  const place = section.lastElementChild;
  if (present && section.open && !place.hasChildNodes()) page.openImport(place);
}

function endSession(why = () => '') {
  for (const dialog of document.querySelectorAll('dialog')) dialog.close();
  byId('import').open = false;
  byId('import').lastElementChild.replaceChildren();
  present = null;
  tab.remove(KEY);
  byId('work').hidden = true;
  byId('login').hidden = false;
  byId('register').hidden = true;
  tell(byId('login-error'), why);
  byId(byId('cpf').value ? 'password' : 'cpf').focus();
  page.leave();
  follow();
}

function logOut() {
  const { token } = present;
  endSession();
  ask('/api/session', { method: 'DELETE', token }).catch(() => {});
}

function enter() {
  if (present.role !== page.role) {
    location.replace(PAGES[present.role]);
    return;
  }
  byId('login').hidden = true;
  byId('work').hidden = false;
  byId('who').textContent = present.name;
  follow();
  page.enter();
}

/** Opens a session, and returns a function that enters the page with it. */
async function openSession(cpf, password) {
  const { token, name, role } = await ask('/api/session', { method: 'POST', body: { cpf, password } });
  return () => {
    byId('password').value = '';
    present = { token, name, role, cpf };
    tab.set(KEY, present);
    enter();
  };
}

async function logIn(event) {
  event.preventDefault();
  const cpf = plainCpf(byId('cpf').value);
  const password = byId('password').value;
  const error = byId('login-error');
  error.textContent = '';
  if (!/^\d{11}$/.test(cpf) || password === '') {
    tell(error, () => say('login.fill'));
    retype(byId(/^\d{11}$/.test(cpf) ? 'password' : 'cpf'));
    return;
  }
  const button = byId('login-form').querySelector('button');
  button.disabled = true;
  try {
    const enterPage = await openSession(cpf, password);
    enterPage();
  } catch (refusal) {
    if (!(refusal instanceof Refusal)) throw refusal;
    tell(error, () => problem(refusal));
    // the server does not reveal whether the CPF has an account
    byId('register').hidden = refusal.reason !== 'wrong-login';
    retype(byId('password'));
  } finally {
    button.disabled = false;
  }
}

function form() {
  const field = (id, attributes) => [make('label', { for: id, 'data-say': 'login.' + id }), make('input', { id, name: id, required: true, ...attributes })];
  return make('section', { id: 'login', class: 'card narrow', hidden: true }, make('h1', { 'data-say': 'login.title' }),
    make('form', { id: 'login-form', novalidate: true, onsubmit: logIn },
      ...field('cpf', { inputmode: 'numeric', autocomplete: 'username', maxlength: 14 }),
      ...field('password', { type: 'password', autocomplete: 'current-password', maxlength: 72 }),
      make('p', { id: 'login-error', class: 'error', role: 'alert' }),
      make('button', { class: 'primary', type: 'submit', 'data-say': 'login.enter' })),
    make('button', { id: 'register', type: 'button', hidden: true, 'data-say': 'register.offer', onclick: () => register(byId('cpf').value, openSession) }));
}

/**
 * Shows the page's work to a person with its role, who may have to log in first; sends others to their own page.
 *
 * role: 'manager' or 'seller'. enter: called when somebody begins to use the page. leave: when the session has ended.
 * onEvent: gets the events of the cluster, and for managers the sales. openImport: fills the element of the import.
 */
export function begin(own) {
  page = own;
  onCurrency(learnCurrency);
  byId('main').prepend(form());
  applyWords(byId('login'));
  byId('logout').addEventListener('click', logOut);
  byId('import').addEventListener('toggle', openImport);
  const stored = tab.get(KEY);
  present = stored?.role in PAGES ? stored : null;
  if (present) enter();
  else endSession();
}
