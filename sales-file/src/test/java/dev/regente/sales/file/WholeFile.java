package dev.regente.sales.file;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The content of a file, read as if all its stores and sellers were known.
 *
 * @param header the line with the names of the columns
 * @param bad the invalid lines
 */
record WholeFile(String header, List<SalesFile.Row> rows, List<BadLine> bad) {
    /** Reads a file. */
    static WholeFile read(Path path) throws IOException {
        WholeFile found = new WholeFile(null, new ArrayList<>(), new ArrayList<>());
        SalesFile.Visitor<RuntimeException> visitor = new SalesFile.Visitor<>() {
            @Override
            public void sale(SalesFile.Row row) {
                found.rows.add(row);
            }

            @Override
            public void bad(BadLine line) {
                found.bad.add(line);
            }

            @Override
            public void note(String word, Object... arguments) {
                // not needed here
            }
        };
        SalesFile file = SalesFile.open(path, SalesFile.Hints.NONE, Catalog.acceptingAll());
        file.check(() -> visitor);
        found.rows.clear();
        found.bad.clear();
        file.read(visitor);
        return new WholeFile(file.table().headerText(), found.rows, found.bad);
    }
}
