// The accounts and stores on the manager's page: new ones are added there, and accounts are closed.

import { needs, needsAll, openDialog } from './dialog.js';
import { byId, make, show } from './dom.js';
import { failed, session } from './login.js';
import { areNamesLoaded, chains, sellers, stores } from './names.js';
import { ask } from './nodes.js';
import { accountFields, accountOf, checkAccount } from './register.js';
import { isSameName, problem, say, tell } from './words.js';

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

const listUsers = async (role) => (await ask('/api/users?role=' + role, { token: session()?.token })).users;

function addAccount() {
  // for each account that was sent: whether there was such an account before its first attempt
  const existed = new Map();
  async function send(values) {
    const account = accountOf(values);
    const exists = async () => (await listUsers(account.role)).some((user) => ['cpf', 'name', 'birthYear'].every((field) => user[field] === account[field]));
    const key = JSON.stringify(account);
    if (!existed.has(key)) existed.set(key, await exists());
    try {
      await post('/api/users', account);
    } catch (refusal) {
      // an attempt whose answer was lost may have created it
      if (refusal.reason !== 'cpf-taken' || existed.get(key) || !await exists()) throw refusal;
    }
  }
  openDialog({
    title: say('add.account.title'),
    fields: accountFields(say('add.password')),
    confirm: say('add.confirm'),
    keep: say('add.keep'),
    check: checkAccount,
    send,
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
  function refuseTwin(name, cnpj) {
    const twin = stores.find((store) => isSameName(store.name, name) && store.cnpj === cnpj.replace(/[\s./-]/g, '').toUpperCase() && store.id !== ids.get(name));
    return twin ? ['new-store', say('add.store.exists', twin.name, twin.id)] : null;
  }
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
    check: (values) => needsAll('new-store', 'new-cnpj')(values) ?? refuseTwin(values['new-store'], values['new-cnpj']),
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
    users = (await Promise.all(['manager', 'seller'].map(listUsers))).flat();
    paintAccounts();
  } catch (error) {
    failed(error, () => tell(byId('work-error'), () => problem(error)));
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
