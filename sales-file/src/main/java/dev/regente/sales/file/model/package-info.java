/**
 * The values that an import takes and produces: the options of the user, the known stores and sellers, and the valid
 * and invalid lines of a file. The parser, the sales client and the sales server share these types.
 */
package dev.regente.sales.file.model;
