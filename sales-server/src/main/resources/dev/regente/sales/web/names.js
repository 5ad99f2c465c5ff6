// The stores, chains and sellers, which sales name by id.

import { get } from './login.js';
import { withLabels } from './words.js';

export let stores = [];
export let chains = [];
export let sellers = [];
export let areNamesLoaded = false;

export async function loadNames() {
  [stores, chains, sellers] = await Promise.all([
    get('/api/stores').then((answer) => withLabels(answer.stores)),
    get('/api/chains').then((answer) => answer.chains),
    get('/api/users?role=seller').then((answer) => answer.users),
  ]);
  areNamesLoaded = true;
}

/** Whether the stores and sellers of these sales are known: new ones may have been added since. */
export function hasKnownNames(sales) {
  const ids = new Set([...stores.map((store) => store.id), ...sellers.map((seller) => seller.cpf)]);
  return stores.length > 0 && sales.every((sale) => ids.has(sale.store) && ids.has(sale.seller));
}

export const storeName = (id) => stores.find((store) => store.id === id)?.label ?? id;

export const sellerName = (cpf) => sellers.find((seller) => seller.cpf === cpf)?.name ?? cpf;
