/**
 * The texts that students and teachers read, in English and Portuguese. {@link dev.regente.labs.text.LocalizedTexts}
 * is the entry point: it formats the messages of the commands and translates the simulator's failure reasons. This
 * package uses no other package of the labs.
 */
package dev.regente.labs.text;
