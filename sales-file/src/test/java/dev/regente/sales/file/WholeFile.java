package dev.regente.sales.file;

import dev.regente.sales.file.model.BadLine;
import dev.regente.sales.file.model.ImportOptions;
import dev.regente.sales.file.model.SaleRow;
import dev.regente.sales.file.model.SaleVisitor;
import dev.regente.sales.file.model.StoreAndSellerCatalog;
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
record WholeFile(String header, List<SaleRow> rows, List<BadLine> bad) {
    /** Reads a file. */
    static WholeFile read(Path path) throws IOException {
        WholeFile found = new WholeFile(null, new ArrayList<>(), new ArrayList<>());
        SaleVisitor<RuntimeException> visitor = new SaleVisitor<>() {
            @Override
            public void onSale(SaleRow row) {
                found.rows.add(row);
            }

            @Override
            public void onInvalidLine(BadLine line) {
                found.bad.add(line);
            }

            @Override
            public void onNote(String word, Object... arguments) {
                // not needed here
            }
        };
        SalesFile file = SalesFile.open(
                path, ImportOptions.NONE.withAnswers(Upload.TODAY), StoreAndSellerCatalog.acceptingAll());
        file.checkAndDetectFormat(() -> visitor);
        found.rows.clear();
        found.bad.clear();
        file.readSales(visitor);
        return new WholeFile(file.table().headerText(), found.rows, found.bad);
    }
}
