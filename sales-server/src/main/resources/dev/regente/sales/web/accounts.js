// The accounts and stores on the manager's page: new ones are added there, and accounts are closed.

import { needs, openDialog } from './dialog.js';
import { byId, make, show } from './dom.js';
import { failed, session } from './login.js';
import { areNamesLoaded, chains, sellers, stores } from './names.js';
import { ask } from './nodes.js';
import { say } from './words.js';

let users = [];
let changed = () => {};

const post = (path, body) => ask(path, { method: 'POST', body, token: session().token });

function closeButton(user) {
  const label = say('close.button');
  const open = () => openDialog({
    title: say('close.title'),
    about: `${user.name} · ${user.cpf}`,
    confirm: say('close.confirm'),
    keep: say('close.keep'),
    send: () => post(`/api/users/${user.cpf}/close`),
    done: loadAccounts,
  });
  return make('button', { type: 'button', class: 'quiet small', 'aria-label': `${label}: ${user.name}`, onclick: open }, label);
}

/** Opens a closed account again: sales that wait on a device for this person are recorded after a login there. */
function openButton(user) {
  const label = say('open.button');
  const open = () => openDialog({
    title: say('open.title'),
    about: `${user.name} · ${user.cpf}`,
    fields: [{ id: 'open-password', name: 'password', label: say('open.password'), type: 'password', maxlength: 72, autocomplete: 'new-password' }],
    confirm: say('open.confirm'),
    keep: say('add.keep'),
    check: needs('open-password', 'add.empty'),
    send: (values) => post(`/api/users/${user.cpf}/password`, { password: values['open-password'] }),
    done: loadAccounts,
  });
  return make('button', { type: 'button', class: 'quiet small', 'aria-label': `${label}: ${user.name}`, onclick: open }, label);
}

/** Returns a check that all these fields are filled in. */
const needsAll = (...ids) => (values) => ids.map((id) => needs(id, 'add.empty')(values)).find(Boolean) ?? null;

function addAccount() {
  openDialog({
    title: say('add.account.title'),
    fields: [
      { id: 'new-name', name: 'name', label: say('accounts.name'), maxlength: 100, autocomplete: 'off' },
      { id: 'new-cpf', name: 'cpf', label: say('login.cpf'), inputmode: 'numeric', maxlength: 14, autocomplete: 'off' },
      { id: 'new-year', name: 'birthYear', label: say('add.year'), inputmode: 'numeric', maxlength: 4, autocomplete: 'off' },
      { id: 'new-role', label: say('accounts.role'), options: [['seller', say('role.seller')], ['manager', say('role.manager')]] },
      { id: 'new-password', name: 'password', label: say('add.password'), type: 'password', maxlength: 72, autocomplete: 'new-password' },
    ],
    confirm: say('add.confirm'),
    keep: say('add.keep'),
    check: (values) => needsAll('new-name', 'new-cpf', 'new-year', 'new-password')(values)
      ?? (/^\d{4}$/.test(values['new-year']) ? null : ['new-year', say('problem.bad-birthYear')]),
    send: (values) => post('/api/users', {
      name: values['new-name'],
      cpf: values['new-cpf'],
      birthYear: Number(values['new-year']),
      role: values['new-role'],
      password: values['new-password'],
    }),
    done() {
      loadAccounts();
      changed();
    },
  });
}

/** Returns a short id like lojas-martins-2, which no other store has. */
function storeId(name) {
  const plain = name.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase().replace(/[^a-z0-9]+/g, '-').slice(0, 40).replace(/^-|-$/g, '') || 'store';
  const taken = new Set(stores.map((store) => store.id));
  let id = plain;
  for (let i = 2; taken.has(id); i++) id = `${plain}-${i}`;
  return id;
}

function addStore() {
  // each name keeps its id, so that a repeat after a lost answer adds no second store
  const ids = new Map();
  const idFor = (name) => ids.get(name) ?? ids.set(name, storeId(name)).get(name);
  const hasChains = chains.length > 0;
  async function addChain(name) {
    await post('/api/chains', { id: idFor(name), name });
    return idFor(name);
  }
  openDialog({
    title: say('add.store.title'),
    fields: [
      { id: 'new-store', name: 'name', label: say('accounts.name'), maxlength: 100, autocomplete: 'off' },
      { id: 'new-cnpj', name: 'cnpj', label: 'CNPJ', maxlength: 18, autocomplete: 'off' },
      hasChains
        ? { id: 'new-chain', label: say('chain'), options: chains.map((chain) => [chain.id, chain.name]) }
        : { id: 'new-chain', label: say('add.chain'), maxlength: 100, autocomplete: 'off' },
    ],
    confirm: say('add.confirm'),
    keep: say('add.keep'),
    check: needsAll('new-store', 'new-cnpj'),
    async send(values) {
      const name = values['new-store'];
      const chain = hasChains ? values['new-chain'] : await addChain(values['new-chain'] || name);
      await post('/api/stores', { id: idFor(name), name, cnpj: values['new-cnpj'], chain });
    },
    done: changed,
  });
}

/** Shows the accounts that were loaded last. */
export function paintAccounts() {
  show(byId('users'), ...users.map((user) => make('tr', { class: user.closed ? 'voided' : null },
    make('td', {}, user.name),
    make('td', {}, user.cpf),
    make('td', {}, say('role.' + user.role)),
    make('td', {}, ...(user.closed ? [say('close.closed'), ' ', openButton(user)] : [closeButton(user)])))));
}

/** Shows the stores, and leads a new shop to its first store and its first seller. */
export function paintStores() {
  const chainName = (id) => chains.find((chain) => chain.id === id)?.name ?? id;
  show(byId('store-list'), ...stores.map((store) => make('tr', {},
    ...[store.name, chainName(store.chain), store.cnpj, store.id].map((text) => make('td', {}, text)))));
  const hasStore = stores.length > 0;
  byId('first-steps').hidden = !areNamesLoaded || (hasStore && sellers.length > 0);
  byId('first-text').textContent = hasStore ? say('first.seller', location.origin + '/sell') : say('first.store');
  byId('first-step').textContent = say(hasStore ? 'add.account' : 'add.store');
}

async function loadAccounts() {
  try {
    const lists = await Promise.all(['manager', 'seller'].map((role) => ask('/api/users?role=' + role, { token: session()?.token })));
    users = lists.flatMap((list) => list.users);
    paintAccounts();
  } catch (error) {
    failed(error, (text) => {
      byId('work-error').textContent = text;
    });
  }
}

/** Prepares the section. added: called when there is a new account or store. */
export function startAccounts(added) {
  changed = added;
  byId('accounts').addEventListener('toggle', () => {
    if (session() && byId('accounts').open) loadAccounts();
  });
  byId('add-account').addEventListener('click', addAccount);
  byId('add-store').addEventListener('click', addStore);
  byId('first-step').addEventListener('click', () => (stores.length > 0 ? addAccount() : addStore()));
}
