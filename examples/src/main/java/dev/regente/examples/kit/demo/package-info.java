/**
 * Support code for trying out the examples: command lines, terminal menus, clusters on one machine and scripted
 * demonstrations. None of it is needed to understand the election.
 */
package dev.regente.examples.kit.demo;
