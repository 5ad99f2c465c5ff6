package dev.regente.cli.sales;

import com.fasterxml.jackson.databind.JsonNode;
import dev.regente.cli.sales.ImportingManager.Import;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;

/**
 * Three days of a shop whose true total is known. Each till has four sales a day, and equal amounts on purpose: R$ 10 at noon and at
 * night, and R$ 25 in the afternoon.
 */
record ShopHistory(Typed typed, Ids ids, Cut cut, int tills, Event event) {
    /** Which sales the sellers type before the day's file is imported. */
    enum Typed {
        NONE,
        ALL,
        /** The first till's morning. */
        SOME,
        /** All, but the afternoon under another seller than the import gives them. */
        TWO_SELLERS,
        OTHER_SELLER
    }

    enum Ids {
        LONG,
        /** Unique, but they look like receipt numbers. */
        SHORT,
        /** Under a heading that the import does not use. */
        UNUSED,
        PER_DAY,
        PER_TILL,
        NO_IDS
    }

    /** What each export contains. */
    enum Cut {
        DAY,
        MONDAY_THEN_WEEK,
        SO_FAR,
        /** A day in UTC, which begins with the night before. */
        UTC_DAY
    }

    /** Unless it says otherwise, an event concerns the last till's file of the third day. */
    enum Event {
        PLAIN,
        /** Each file is imported twice. */
        TWICE,
        AMOUNT_CORRECTED,
        LINE_REMOVED,
        /** The very first sale is voided after its import, and stays in the exports. */
        SALE_VOIDED,
        /** The very first sale is typed and voided, and stays in the exports. */
        TYPED_SALE_VOIDED,
        VOIDED_BY_MISTAKE,
        VOIDED_AND_REPEATED,
        VOIDED_TWICE,
        /** The file is first imported for another store, and voided. */
        WRONG_STORE,
        BLIND_ALL,
        BLIND_AGAIN,
        /** Each import that stops is repeated with --all, as 0.13.0 advised. Then the manager follows the upgrade notes. */
        ADVICE_OF_0_13
    }

    record Sale(int till, int day, int slot, int amount) {
        LocalDateTime time() {
            return LocalDate.of(2021, 3, 15 + day).atTime(new int[] {9, 12, 15, 22, 23}[slot], 10 + till);
        }
    }

    /** The amount of the line that a wrong export has in place of R$ 25. */
    static final int WRONG_AMOUNT = 52;

    /** The amount of the line that a wrong export has too many. */
    static final int SURPLUS_AMOUNT = 7;

    static ShopHistory parse(String name) {
        String[] words = name.split(" +", -1);
        return new ShopHistory(
                Typed.valueOf(words[0]),
                Ids.valueOf(words[1]),
                Cut.valueOf(words[2]),
                Integer.parseInt(words[3]),
                Event.valueOf(words[4]));
    }

    /** Returns the combinations, without those that only repeat another one, or that no wording can get right. */
    static List<ShopHistory> combinations() {
        List<ShopHistory> all = new ArrayList<>();
        for (Event event : Event.values()) {
            for (Typed typed : Typed.values()) {
                for (Ids ids : Ids.values()) {
                    for (Cut cut : Cut.values()) {
                        all.add(new ShopHistory(typed, ids, cut, 1, event));
                        all.add(new ShopHistory(typed, ids, cut, 2, event));
                    }
                }
            }
        }
        all.removeIf(one -> (one.ids == Ids.PER_TILL && one.tills == 1)
                || (one.typed == Typed.TWO_SELLERS && one.event != Event.PLAIN)
                || (one.typed == Typed.SOME && one.ids == Ids.PER_TILL && one.event == Event.BLIND_AGAIN)
                || (one.event == Event.WRONG_STORE && one.hasIdColumn() && one.cut != Cut.DAY)
                || one.typed == Typed.OTHER_SELLER
                || one.event == Event.TYPED_SALE_VOIDED);
        return all;
    }

    /** Lives through the history, and returns the true total. */
    int live(TestShop shop, ImportingManager manager) throws Exception {
        List<Sale> sales = new ArrayList<>();
        List<Import> doubled = new ArrayList<>();
        for (int day = 0; day < (cut == Cut.UTC_DAY ? 4 : 3); day++) {
            for (int till = 1; till <= tills && day < 3; till++) {
                int[] amounts = {31 + day + 10 * till, 10, 25, 10};
                for (int slot = 0; slot < amounts.length; slot++) {
                    sell(new Sale(till, day, slot, amounts[slot]), sales, shop, manager);
                }
            }
            if (event == Event.TYPED_SALE_VOIDED && day == 0) {
                shop.type(TestShop.SELLER, sales.get(0).time().toLocalDate(), sales.get(0).amount);
                voidSale(sales.get(0), shop, manager);
            }
            for (int till = 1; till <= tills && !(cut == Cut.MONDAY_THEN_WEEK && day == 1); till++) {
                List<Sale> file = export(sales, till, day);
                if (event == Event.ADVICE_OF_0_13) {
                    manager.importWithAllIfStopped(file).ifPresent(doubled::add);
                } else if (day == 2 && till == tills) {
                    importWithEvent(file, manager);
                } else {
                    importFile(file, manager);
                }
                if (event == Event.SALE_VOIDED && day == 0 && till == 1) {
                    voidSale(sales.get(0), shop, manager);
                }
            }
        }
        manager.followUpgradeNotes(doubled);
        return sales.stream()
                .filter(sale -> !manager.mustStayVoided(sale))
                .mapToInt(Sale::amount)
                .sum();
    }

    private void sell(Sale sale, List<Sale> sales, TestShop shop, ImportingManager manager) throws Exception {
        sales.add(sale);
        if (typed != Typed.NONE && (typed != Typed.SOME || (sale.till == 1 && sale.slot < 2))) {
            shop.type(
                    isOfOtherSeller(sale) ? TestShop.OTHER_SELLER : TestShop.SELLER,
                    sale.time().toLocalDate(),
                    sale.amount);
            manager.learnTyped(sale);
        }
    }

    private static void voidSale(Sale sale, TestShop shop, ImportingManager manager) throws Exception {
        for (JsonNode recorded : shop.listSales()) {
            if (TestShop.amountOf(recorded) == sale.amount) {
                shop.manager.voidSale(recorded.path("id").asText(), "cancelled");
            }
        }
        manager.learnVoided(sale);
    }

    private List<Sale> export(List<Sale> sales, int till, int day) {
        return sales.stream()
                .filter(sale -> sale.till == till)
                .filter(sale -> switch (cut) {
                    case DAY -> sale.day == day;
                    case UTC_DAY -> sale.day + sale.slot / 3 == day;
                    case MONDAY_THEN_WEEK, SO_FAR -> true;
                })
                .toList();
    }

    private void importFile(List<Sale> file, ImportingManager manager) throws Exception {
        manager.importFile(file);
        if (event == Event.TWICE) {
            manager.importFile(file);
        }
    }

    private void importWithEvent(List<Sale> file, ImportingManager manager) throws Exception {
        List<Sale> wrong = new ArrayList<>(file);
        switch (event) {
            case AMOUNT_CORRECTED -> {
                wrong.replaceAll(sale -> sale.day == 2 && sale.slot == 2 ? new Sale(tills, 2, 2, WRONG_AMOUNT) : sale);
                manager.importCorrection(file, manager.importFile(wrong));
            }
            case LINE_REMOVED -> {
                wrong.add(new Sale(tills, cut == Cut.UTC_DAY ? 1 : 2, 4, SURPLUS_AMOUNT));
                manager.importCorrection(file, manager.importFile(wrong));
            }
            case VOIDED_BY_MISTAKE ->
                manager.importAfterMistakenVoid(file, manager.voidImport(manager.importFile(file)));
            case VOIDED_AND_REPEATED -> {
                manager.voidImport(manager.importFile(file));
                manager.importFile(file);
                manager.importFile(file);
            }
            case VOIDED_TWICE -> {
                manager.voidImport(manager.importFile(file));
                manager.voidImport(manager.importFile(file));
                manager.importFile(file);
            }
            case WRONG_STORE -> manager.importAfterWrongStore(file);
            case BLIND_ALL -> manager.importBlindly(file, "--all");
            case BLIND_AGAIN -> manager.importBlindly(file, "--again");
            default -> importFile(file, manager);
        }
    }

    boolean isOfOtherSeller(Sale sale) {
        return typed == Typed.OTHER_SELLER || (typed == Typed.TWO_SELLERS && sale.slot == 2);
    }

    boolean hasIdColumn() {
        return ids != Ids.NO_IDS && ids != Ids.UNUSED;
    }

    boolean idsRestart() {
        return ids == Ids.PER_DAY || ids == Ids.PER_TILL;
    }

    String toCsv(String store, List<Sale> sales) {
        StringBuilder text = new StringBuilder(ids == Ids.NO_IDS ? "" : ids == Ids.UNUSED ? "Transaction ID," : "id,");
        text.append(cut == Cut.UTC_DAY ? "Created (UTC)" : "date").append(",store,amount\n");
        for (Sale sale : sales) {
            String id = switch (ids) {
                case LONG, UNUSED -> "ch_" + store + "_0000000" + sale.till + sale.day + sale.slot + "x,";
                case SHORT -> store + "-" + sale.till + sale.day + sale.slot + ",";
                case PER_DAY -> store + "-" + sale.till + sale.slot + ",";
                case PER_TILL -> store + "-" + sale.day + sale.slot + ",";
                case NO_IDS -> "";
            };
            String time = sale.time().plusHours(cut == Cut.UTC_DAY ? 3 : 0).toString();
            text.append(id + time.replace('T', ' ') + ":00," + store + "," + sale.amount + ".00\n");
        }
        return text.toString();
    }

    @Override
    public String toString() {
        return typed + " " + ids + " " + cut + " " + tills + " " + event;
    }
}
