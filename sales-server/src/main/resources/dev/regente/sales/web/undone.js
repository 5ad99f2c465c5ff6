// An undone sale is stored as the sale and a return of all of it. The return's note tells it from goods that came back.

// The text 'sale.undone' in each language: the note is written in the seller's.
const NOTES = ['undone', 'desfeita'];

/** Whether this entry is the return that undoes a sale. */
export const isUndo = (sale) => Boolean(sale.original) && NOTES.includes(sale.note);
