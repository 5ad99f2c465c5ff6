/** Tells and draws an election round by round, as textbooks do, and answers what exams ask about it. */
package dev.regente.sim.textbook;
