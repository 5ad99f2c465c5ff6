/**
 * The ids of imported sales. A sale keeps the id that the file supplies, or gets one generated from the content of the
 * file, so that a repeated import records nothing twice. Servers store the generated ids, so the algorithm must never
 * change.
 */
package dev.regente.sales.file.id;
