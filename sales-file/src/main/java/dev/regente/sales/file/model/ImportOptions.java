package dev.regente.sales.file.model;

import dev.regente.sales.table.ImportAnswers;
import dev.regente.sales.table.ParsedDate;
import dev.regente.sales.table.ShopCurrency;
import java.nio.charset.Charset;
import java.time.ZoneId;
import java.util.Currency;
import java.util.HashMap;
import java.util.Map;

/**
 * The user's options for reading a file of sales. If an option is null, its value is detected from the file.
 *
 * @param sheet the sheet of a workbook, by name or number
 * @param encoding the character encoding of a text file that is not in Unicode
 * @param order the order of day and month in a date such as 02/11/2026
 * @param store the default store for lines that name no store
 * @param seller the default seller for lines that name no seller
 * @param zone the time zone of the shop
 * @param deviceZone the time zone of the user's device, by which releases up to 0.7 dated a time in UTC
 * @param renamed maps a heading in the file to the heading to use instead. A column's heading determines its role
 *     (amount, date and so on). Unlike {@code answers}, renaming affects the ids that are generated for sales without
 *     an id.
 * @param answers the user's answers to the importer's questions about the roles of columns and the meanings of values
 * @param currency the currency of the shop
 */
public record ImportOptions(
        String sheet,
        Charset encoding,
        ParsedDate.Order order,
        String store,
        String seller,
        ZoneId zone,
        ZoneId deviceZone,
        Map<String, String> renamed,
        ImportAnswers answers,
        Currency currency) {
    /** No options: everything is detected from the file. */
    public static final ImportOptions NONE = new ImportOptions(null, null, null, null, null);

    /** Creates options that use this machine's time zone. */
    public ImportOptions(String sheet, Charset encoding, ParsedDate.Order order, String store, String seller) {
        this(
                sheet,
                encoding,
                order,
                store,
                seller,
                ZoneId.systemDefault(),
                ZoneId.systemDefault(),
                Map.of(),
                ImportAnswers.NONE);
    }

    /** Creates options for a shop with the default currency. */
    public ImportOptions(
            String sheet,
            Charset encoding,
            ParsedDate.Order order,
            String store,
            String seller,
            ZoneId zone,
            ZoneId deviceZone,
            Map<String, String> renamed,
            ImportAnswers answers) {
        this(sheet, encoding, order, store, seller, zone, deviceZone, renamed, answers, ShopCurrency.DEFAULT);
    }

    public ImportOptions withCurrency(Currency shop) {
        return new ImportOptions(sheet, encoding, order, store, seller, zone, deviceZone, renamed, answers, shop);
    }

    /** Returns a copy whose answers are replaced by {@code given}. */
    public ImportOptions withAnswers(ImportAnswers given) {
        return new ImportOptions(sheet, encoding, order, store, seller, zone, deviceZone, renamed, given, currency);
    }

    public ImportOptions withZone(ZoneId shop) {
        return new ImportOptions(sheet, encoding, order, store, seller, shop, deviceZone, renamed, answers, currency);
    }

    public ImportOptions withEncoding(Charset other) {
        return new ImportOptions(sheet, other, order, store, seller, zone, deviceZone, renamed, answers, currency);
    }

    public ImportOptions withStore(String id) {
        return new ImportOptions(sheet, encoding, order, id, seller, zone, deviceZone, renamed, answers, currency);
    }

    /** Returns a copy that ignores the column with the given heading. */
    public ImportOptions withIgnoredColumn(String heading) {
        Map<String, String> names = new HashMap<>(renamed);
        names.put(heading, "");
        return new ImportOptions(sheet, encoding, order, store, seller, zone, deviceZone, names, answers, currency);
    }
}
