// New accounts: the form, and the registration that the login offers to a person who has none.

import { needsAll, openDialog } from './dialog.js';
import { ask } from './nodes.js';
import { say } from './words.js';

const passwordField = (id, label, autocomplete) => ({ id, label, type: 'password', maxlength: 72, autocomplete });

export const accountFields = (passwordLabel, cpf = '') => [
  { id: 'new-name', name: 'name', label: say('accounts.name'), maxlength: 100, autocomplete: 'off' },
  { id: 'new-cpf', name: 'cpf', label: say('login.cpf'), value: cpf, inputmode: 'numeric', maxlength: 14, autocomplete: 'off' },
  { id: 'new-year', name: 'birthYear', label: say('add.year'), inputmode: 'numeric', maxlength: 4, autocomplete: 'off' },
  { id: 'new-role', label: say('accounts.role'), options: [['seller', say('role.seller')], ['manager', say('role.manager')]] },
  { ...passwordField('new-password', passwordLabel, 'new-password'), name: 'password' },
];

export const checkAccount = (values) => needsAll('new-name', 'new-cpf', 'new-year', 'new-password')(values)
  ?? (/^\d{4}$/.test(values['new-year']) ? null : ['new-year', say('problem.bad-birthYear')]);

export const plainCpf = (text) => text.replace(/[\s.-]/g, '');

/** Returns the account that the fields describe, as the server takes it. */
export const accountOf = (values) => ({
  name: values['new-name'],
  cpf: plainCpf(values['new-cpf']),
  birthYear: Number(values['new-year']),
  role: values['new-role'],
  password: values['new-password'],
});

/** Creates the account, and logs in with it. If the CPF is taken, an attempt whose answer was lost may have created it: the login tells. */
async function createAndLogIn(account, token, logIn) {
  let taken = null;
  try {
    await ask('/api/users', { method: 'POST', body: account, token });
  } catch (refusal) {
    if (refusal.reason !== 'cpf-taken') throw refusal;
    taken = refusal;
  }
  try {
    return await logIn(account.cpf, account.password);
  } catch (refusal) {
    throw refusal.reason === 'wrong-login' ? taken ?? refusal : refusal;
  }
}

/** Lets a manager approve the account on this screen. The manager's session is never stored, and ends at once. */
function askForApproval(account, logIn) {
  openDialog({
    title: say('approve.title'),
    about: [account.name, account.cpf, say('role.' + account.role)].join(' · '),
    fields: [
      { id: 'approve-cpf', label: say('approve.cpf'), inputmode: 'numeric', maxlength: 14, autocomplete: 'off' },
      passwordField('approve-password', say('approve.password'), 'one-time-code'),
    ],
    confirm: say('approve.confirm'),
    keep: say('add.keep'),
    check: needsAll('approve-cpf', 'approve-password'),
    async send(values) {
      const { token } = await ask('/api/session', { method: 'POST', body: { cpf: plainCpf(values['approve-cpf']), password: values['approve-password'] } });
      const logOut = () => ask('/api/session', { method: 'DELETE', token }).catch(() => {});
      return createAndLogIn(account, token, logIn).finally(logOut);
    },
    done: (enter) => enter(),
  });
}

/** Asks for the data of a new account. logIn: gets a CPF and a password, and resolves to a function that enters the page as that person. */
export function register(cpf, logIn) {
  openDialog({
    title: say('add.account.title'),
    fields: [...accountFields(say('login.password'), cpf), passwordField('new-again', say('register.again'), 'new-password')],
    confirm: say('add.confirm'),
    keep: say('add.keep'),
    check: (values) => checkAccount(values) ?? (values['new-again'] === values['new-password'] ? null : ['new-again', say('register.differ')]),
    async send(values) {
      const account = accountOf(values);
      const approve = () => askForApproval(account, logIn);
      if (account.role === 'manager') return approve;
      return createAndLogIn(account, null, logIn).catch((refusal) => {
        if (refusal.reason !== 'registration-closed') throw refusal;
        return approve;
      });
    },
    done: (next) => next(),
  });
}
