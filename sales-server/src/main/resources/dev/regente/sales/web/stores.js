// The stores, which this device remembers: so one can sell before a coordinator answers.

import { device } from './storage.js';
import { withLabels } from './words.js';

const KEY = 'regente.stores';

const known = () => device.get(KEY) ?? [];

export const allStores = () => known();

export const storeName = (id) => known().find((one) => one.id === id)?.name ?? id;

export const learnStores = (stores) => device.set(KEY, withLabels(stores).map(({ id, label }) => ({ id, name: label })));
