// A dialog with a form: something is asked before it is done.

import { make, retype } from './dom.js';
import { failed } from './login.js';
import { say } from './words.js';

/** Creates the element of a field: {id, label, value, options: [[value, text]...], and other attributes}; `name` is the server's. */
function input({ label, options, value, ...attributes }) {
  const element = options
    ? make('select', attributes, ...options.map(([key, text]) => make('option', { value: key }, text)))
    : make('input', attributes);
  if (value !== undefined) element.value = value;
  return element;
}

/**
 * Opens a dialog.
 *
 * title, about, confirm, keep: its texts. fields: see `input`. check: gets the values by id, and returns [id, error] or null.
 * send: gets the values and makes the change. done: gets the result of that.
 */
export function openDialog({ title, about = '', fields = [], confirm, keep, check = () => null, send, done }) {
  const inputs = fields.map(input);
  const error = make('p', { class: 'error', role: 'alert' });
  const submit = make('button', { type: 'submit', class: 'primary' }, confirm);
  const form = make('form', { novalidate: true }, make('h2', { id: 'dialog-title' }, title), about && make('p', {}, make('bdi', {}, about)),
    ...fields.flatMap((field, i) => [make('label', { for: field.id }, field.label), inputs[i]]), error,
    make('p', { class: 'buttons' }, submit, make('button', { type: 'button', onclick: () => dialog.close() }, keep)));
  const dialog = make('dialog', { class: 'card', 'aria-labelledby': 'dialog-title', onclose: () => dialog.remove() }, form);
  form.addEventListener('submit', async (event) => {
    event.preventDefault();
    if (submit.disabled) return;
    const values = Object.fromEntries(inputs.map((one) => [one.id, one.type === 'password' ? one.value : one.value.trim()]));
    const [wrong, why] = check(values) ?? [];
    error.textContent = why ?? '';
    if (wrong) {
      retype(inputs.find((one) => one.id === wrong));
      return;
    }
    submit.disabled = true;
    try {
      const result = await send(values);
      dialog.close();
      done(result);
    } catch (refusal) {
      submit.disabled = false;
      failed(refusal, (text) => {
        error.textContent = text;
        // a reason like bad-password contains the name of the field
        const words = refusal.reason.split('-');
        retype(inputs.find((one) => words.includes(one.name)) ?? submit);
      });
    }
  });
  document.body.append(dialog);
  dialog.showModal();
  inputs[0]?.focus();
}

/** Returns a check that this field is filled in. */
export const needs = (id, error) => (values) => (values[id] === '' ? [id, say(error)] : null);

/** Returns a check that all these fields are filled in. */
export const needsAll = (...ids) => (values) => ids.map((id) => needs(id, 'add.empty')(values)).find(Boolean) ?? null;
