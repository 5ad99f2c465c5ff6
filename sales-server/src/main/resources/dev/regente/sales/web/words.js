// The texts that all pages have, in English and Portuguese, and the formats of numbers and dates.

import { device } from './storage.js';

const WORDS = {
  'skip': ['Skip to the content', 'Ir para o conteúdo'],
  'nav.sales': ['Sales', 'Vendas'],
  'nav.cluster': ['Cluster', 'Cluster'],
  'language': ['Português', 'English'],
  'link.overdue': ['Figures may be out of date; loading…', 'Os valores podem estar desatualizados; carregando…'],
  'link.stalled': ['Figures are not current: no coordinator', 'Valores desatualizados: sem coordenador'],
  'link.live': ['Live from {0}', 'Ao vivo de {0}'],
  'link.lost': ['Looking for another node…', 'Procurando outro nó…'],
  'login.title': ['Log in', 'Entrar'],
  'login.cpf': ['CPF', 'CPF'],
  'login.password': ['Password', 'Senha'],
  'login.enter': ['Log in', 'Entrar'],
  'login.fill': ['Type the 11 digits of the CPF, and the password.', 'Digite os 11 dígitos do CPF e a senha.'],
  'accounts.name': ['Name', 'Nome'],
  'accounts.role': ['Role', 'Função'],
  'role.seller': ['Seller', 'Vendedor'],
  'role.manager': ['Manager', 'Gerente'],
  'add.account.title': ['New account', 'Nova conta'],
  'add.year': ['Year of birth', 'Ano de nascimento'],
  'add.empty': ['Fill in this field.', 'Preencha este campo.'],
  'add.confirm': ['Add', 'Cadastrar'],
  'add.keep': ['Cancel', 'Cancelar'],
  'register.offer': ['No account yet? Register…', 'Ainda não tem conta? Cadastre-se…'],
  'register.again': ['Repeat the password', 'Repita a senha'],
  'register.differ': ['The passwords differ.', 'As senhas não conferem.'],
  'approve.title': ['A manager must approve this account', 'Um gerente precisa autorizar esta conta'],
  'approve.cpf': ['Manager’s CPF', 'CPF do gerente'],
  'approve.password': ['Manager’s password', 'Senha do gerente'],
  'approve.confirm': ['Approve', 'Autorizar'],
  'logout': ['Log out', 'Sair'],
  'import.title': ['Import a file', 'Importar um arquivo'],
  'store': ['Store', 'Loja'],
  'sales.date': ['Day', 'Dia'],
  'sales.more': ['More', 'Mais'],
  'store.all': ['All stores', 'Todas as lojas'],
  'problem.nobody-left': ['no other node is available to forward the request', 'nenhum outro nó responde para repassar o pedido'],
  'busy': ['Loading…', 'Carregando…'],
  'sale.undone': ['undone', 'desfeita'],
  'problem.timeout': ['The server took too long to answer.', 'O servidor demorou demais para responder.'],
  'problem.no-node': ['No node answered.', 'Nenhum nó respondeu.'],
  'problem.wrong-login': ['The CPF or the password is wrong.', 'O CPF ou a senha não confere.'],
  'problem.session-expired': ['The session has expired; log in again.', 'A sessão venceu; entre de novo.'],
  'problem.no-session': ['The session has ended; log in again.', 'A sessão terminou; entre de novo.'],
  'problem.session-unknown': ['The server does not know this session; try again, or log in again.', 'O servidor não conhece esta sessão; tente de novo, ou entre de novo.'],
  'problem.too-many-attempts': ['Too many attempts; wait a few minutes.', 'Tentativas demais; espere alguns minutos.'],
  'problem.too-many-requests': ['Too many requests in a short time; wait a moment.', 'Pedidos demais em pouco tempo; espere um momento.'],
  'problem.account-locked': ['The account is locked for some minutes after wrong passwords.', 'A conta está bloqueada por alguns minutos por causa de senhas erradas.'],
  'problem.busy': ['The server is busy; try again in a moment.', 'O servidor está ocupado; tente de novo daqui a pouco.'],
  'problem.bad-cpf': ['A CPF has 11 digits.', 'Um CPF tem 11 dígitos.'],
  'problem.not-a-manager': ['Only a manager may do this.', 'Só um gerente pode fazer isto.'],
  'problem.own-account': ['You cannot close your own account; ask another manager.', 'Não é possível encerrar a própria conta; peça a outro gerente.'],
  'problem.sample-password': ['The sample users’ password is public, so this server refuses it. Ask a manager to set a new password, or change it on a node that other machines cannot reach.', 'A senha dos usuários de exemplo é pública, por isso este servidor a recusa. Peça uma nova senha a um gerente, ou troque-a em um nó que outras máquinas não alcançam.'],
  'problem.foreign-origin': ['The nodes do not accept requests from this page’s address. Start them with that address as --advertise.', 'Os nós não aceitam pedidos do endereço desta página. Inicie-os com esse endereço em --advertise.'],
  'problem.no-coordinator': ['There is no coordinator at this moment.', 'Não há coordenador neste momento.'],
  'problem.already-void': ['This sale is void already.', 'Esta venda já foi cancelada.'],
  'problem.has-returns': ['This sale has returns. Void those returns first.', 'Há devoluções desta venda: cancele-as primeiro.'],
  'problem.unknown-store': ['This store does not exist.', 'Esta loja não existe.'],
  'problem.unknown-sale': ['There is no such sale.', 'Esta venda não existe.'],
  'problem.return-too-large': ['The return is larger than what is left of this sale.', 'A devolução é maior do que o que resta desta venda.'],
  'problem.other-content': ['A line has an id that already belongs to another sale.', 'O id de uma linha já é de outra venda.'],
  'problem.recorded-again': ['These sales were recorded again after they had been voided, so restoring them would count them twice. Press the button again to restore them anyway.', 'Estas vendas foram registradas de novo depois do cancelamento: agora contariam duas vezes. Clique no botão mais uma vez para recuperá-las mesmo assim.'],
  'problem.future-date': ['The day is in the future.', 'A data está no futuro.'],
  'problem.account-closed': ['The account is closed; a manager can open it again.', 'A conta foi encerrada; um gerente pode reabri-la.'],
  'problem.cpf-taken': ['There is an account with this CPF already.', 'Este CPF já está cadastrado.'],
  'problem.bad-date': ['This day does not exist.', 'Esta data não existe.'],
  'problem.bad-product': ['The product has up to 100 characters, without control characters.', 'O produto tem até 100 caracteres, sem caracteres de controle.'],
  'problem.bad-note': ['The note has up to 200 characters, without control characters.', 'A observação tem até 200 caracteres, sem caracteres de controle.'],
  'problem.bad-name': ['The name has up to 100 characters, without control characters.', 'O nome tem até 100 caracteres, sem caracteres de controle.'],
  'problem.bad-cnpj': ['A CNPJ has 14 letters or digits, and ends with two digits.', 'Um CNPJ tem 14 letras ou dígitos e termina com dois dígitos.'],
  'problem.bad-birthYear': ['The year of birth is from 1900 to this year.', 'O ano de nascimento vai de 1900 até este ano.'],
  'problem.bad-password': ['A password has 4 to 72 characters; a letter with an accent counts as two.', 'Uma senha tem de 4 a 72 caracteres; letra com acento conta como dois.'],
  'problem.bad-from': ['The first day is not a valid date.', 'A data inicial não existe.'],
  'problem.bad-to': ['The last day is not a valid date, or is before the first day.', 'A data final não existe, ou vem antes da inicial.'],
};

const KEY = 'regente.language';

function initialLanguage() {
  const stored = device.get(KEY);
  if (stored === 'en' || stored === 'pt') return stored;
  return (navigator.language ?? 'en').toLowerCase().startsWith('pt') ? 'pt' : 'en';
}

let language = initialLanguage();
const listeners = [];

/** Adds the texts of a page: for each key the English and the Portuguese one. */
export const addWords = (more) => Object.assign(WORDS, more);

export function say(key, ...values) {
  const pair = WORDS[key];
  if (!pair) throw new Error('no words for ' + key);
  return pair[language === 'pt' ? 1 : 0].replace(/\{(\d)\}/g, (all, place) => String(values[Number(place)] ?? ''));
}

export const currentLanguage = () => language;

export const hasText = (key) => key in WORDS;

const locale = () => (language === 'pt' ? 'pt-BR' : 'en');

const formats = new Map();

/** Returns a cached Intl format in the present language: creating one takes longer than formatting a hundred lines. */
function format(kind, options) {
  const key = locale() + kind + JSON.stringify(options);
  if (!formats.has(key)) formats.set(key, new Intl[kind](locale(), options));
  return formats.get(key);
}

const formatNumber = (options, value) => format('NumberFormat', options).format(value);

const formatTime = (options, value) => format('DateTimeFormat', options).format(value);

const CURRENCY_KEY = 'regente.currency';
// The last visit's until a server has answered, because a seller may be offline.
let currency = device.get(CURRENCY_KEY) ?? 'BRL';

export function learnCurrency(code) {
  if (code === currency || !/^[A-Z]{3}$/.test(code ?? '')) return;
  currency = code;
  device.set(CURRENCY_KEY, code);
}

export const money = (text) => formatNumber({ style: 'currency', currency, minimumFractionDigits: 2, maximumFractionDigits: 2 }, Number(text));

export const number = (value, digits = 0) =>
  formatNumber({ minimumFractionDigits: digits, maximumFractionDigits: digits }, value);

/** Formats a number briefly, for the label of a bar. */
export const rounded = (value) =>
  value < 10000 ? number(value) : formatNumber({ notation: 'compact', maximumSignificantDigits: 3 }, value);

export const shortDay = (iso) =>
  formatTime({ day: 'numeric', month: 'short', timeZone: 'UTC' }, Date.parse(iso)).replace(' de ', ' ').replace('.', '');

export function day(iso) {
  const [year, month, date] = iso.split('-').map(Number);
  return formatTime({ dateStyle: 'medium', timeZone: 'UTC' }, Date.UTC(year, month - 1, date ?? 1));
}

export function month(iso) {
  const [year, number_] = iso.split('-').map(Number);
  const name = formatTime({ month: 'short', timeZone: 'UTC' }, Date.UTC(year, number_ - 1, 1));
  return name.replace('.', '') + ' ' + year;
}

export const moment = (iso) =>
  formatTime({ hour: '2-digit', minute: '2-digit', second: '2-digit', fractionalSecondDigits: 2, hour12: false }, new Date(iso));

export const clock = (millis) =>
  formatTime({ hour: '2-digit', minute: '2-digit', second: '2-digit', hour12: false }, new Date(millis));

export const hour = (time) => formatTime({ timeStyle: 'short' }, time);

export const dayAndHour = (time) => formatTime({ dateStyle: 'short', timeStyle: 'short' }, time);

/** Describes a refusal in the reader's language, or by the server's English sentence if there is no translation. */
export function problem(refusal) {
  const key = 'problem.' + refusal.reason;
  return key in WORDS ? say(key) : refusal.message;
}

/** Whether two names differ only in case and accents. */
export const isSameName = (one, other) => format('Collator', { sensitivity: 'base' }).compare(one, other) === 0;

/** Gives each store a `label`: its name, and its id too if another store has that name. */
export function withLabels(stores) {
  const collator = format('Collator', { sensitivity: 'base' });
  const sorted = [...stores].sort((one, other) => collator.compare(one.name, other.name));
  const namesakes = new Set(sorted.filter((one, i) => [sorted[i - 1], sorted[i + 1]].some((other) => other && collator.compare(one.name, other.name) === 0)));
  return stores.map((one) => ({ ...one, label: namesakes.has(one) ? `${one.name} (${one.id})` : one.name }));
}

/** The elements that `tell` has filled, each with its text and the function that made it. */
const told = new Map();

/** Shows a message, which follows a change of language until the element gets another text. words: returns the message. */
export function tell(element, words) {
  element.textContent = words();
  told.set(element, { text: element.textContent, words });
}

/** Calls the listener now and after each change of language. */
export function onLanguage(listener) {
  listeners.push(listener);
  listener();
}

/** Fills in the texts of the elements with `data-say`. */
export function applyWords(place) {
  for (const element of place.querySelectorAll('[data-say]')) element.textContent = say(element.dataset.say);
}

export function applyLanguage() {
  document.documentElement.lang = locale();
  applyWords(document);
  for (const [element, { text, words }] of told) if (element.textContent === text) tell(element, words);
  for (const listener of listeners) listener();
}

export function switchLanguage() {
  language = language === 'pt' ? 'en' : 'pt';
  device.set(KEY, language);
  applyLanguage();
}
