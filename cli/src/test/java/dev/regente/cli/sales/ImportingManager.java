package dev.regente.cli.sales;

import static dev.regente.cli.sales.ImportMessage.CHOOSE;
import static dev.regente.cli.sales.ImportMessage.EXAMPLE;
import static dev.regente.cli.sales.ImportMessage.IDS_REPEATED;
import static dev.regente.cli.sales.ImportMessage.ID_TAKEN;
import static dev.regente.cli.sales.ImportMessage.ID_USED;
import static dev.regente.cli.sales.ImportMessage.LEFT_OUT;
import static dev.regente.cli.sales.ImportMessage.LEFT_OUT_REDO;
import static dev.regente.cli.sales.ImportMessage.NEW_IDS;
import static dev.regente.cli.sales.ImportMessage.QUESTION;
import static dev.regente.cli.sales.ImportMessage.RECORDED;
import static dev.regente.cli.sales.ImportMessage.REDO_WITHOUT_IDS;
import static dev.regente.cli.sales.ImportMessage.RESTORE;
import static dev.regente.cli.sales.ImportMessage.VOID;
import static dev.regente.cli.sales.ImportMessage.VOIDED;
import static dev.regente.cli.sales.ImportMessage.VOIDED_ALONE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.cli.sales.ShopHistory.Sale;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A manager who knows what has happened in the shop, and does only what the {@linkplain ImportMessage messages} say. */
final class ImportingManager {
    private static final String IGNORE_IDS = "--column=ignore=id";
    private static final int MAX_COMMANDS = 10;

    /** A finished import of a file: its ids on the servers, and the sales that only it has recorded. */
    record Import(List<Sale> file, List<String> ids, List<Sale> added) {}

    private enum Answer {
        ALL,
        NONE,
        SOME
    }

    private final TestShop shop;
    private final ShopHistory history;
    private final Set<Sale> recorded = new HashSet<>();
    private final Set<Sale> voided = new HashSet<>();
    private final Set<String> steps = new LinkedHashSet<>();
    private boolean missedCorrection;
    private List<Sale> justVoided = List.of();

    ImportingManager(TestShop shop, ShopHistory history) {
        this.shop = shop;
        this.history = history;
    }

    void learnTyped(Sale sale) {
        recorded.add(sale);
    }

    void learnVoided(Sale sale) {
        recorded.remove(sale);
        voided.add(sale);
    }

    boolean mustStayVoided(Sale sale) {
        return voided.contains(sale);
    }

    /** Returns what the messages have made the manager do, each step at its first occurrence. */
    String steps() {
        return String.join(", ", steps);
    }

    /** Returns whether a corrected file was imported without any message about corrections. */
    boolean missedCorrection() {
        return missedCorrection;
    }

    Import importFile(List<Sale> file) throws Exception {
        return new Dialogue(file).finish();
    }

    void importBlindly(List<Sale> file, String choice) throws Exception {
        Dialogue dialogue = new Dialogue(file);
        dialogue.choice = choice;
        dialogue.finish();
    }

    void importCorrection(List<Sale> file, Import wrong) throws Exception {
        Dialogue dialogue = new Dialogue(file);
        dialogue.corrected = wrong;
        dialogue.finish();
        missedCorrection = dialogue.corrected != null;
    }

    void importAfterMistakenVoid(List<Sale> file, Import mistake) throws Exception {
        Dialogue dialogue = new Dialogue(file);
        dialogue.voidedByMistake = mistake;
        dialogue.finish();
    }

    Import voidImport(Import one) throws Exception {
        for (String id : one.ids()) {
            shop.voidImport(id);
        }
        one.added().forEach(recorded::remove);
        justVoided = one.file();
        return one;
    }

    /** Returns the import if it needed {@code --all}. */
    Optional<Import> importWithAllIfStopped(List<Sale> file) throws Exception {
        Dialogue dialogue = new Dialogue(file);
        if (dialogue.run().status() != 0) {
            dialogue.choice = "--all";
            assertThat(dialogue.run().status()).isZero();
        }
        return Optional.of(dialogue.remember()).filter(one -> dialogue.choice != null);
    }

    /** The steps for imports of 0.13 in {@code docs/upgrading.md}. */
    void followUpgradeNotes(List<Import> withAll) throws Exception {
        for (Import one : withAll) {
            voidImport(one);
        }
        for (Import one : withAll) {
            Dialogue dialogue = new Dialogue(one.file());
            if (history.hasIdColumn()) {
                dialogue.options.add(IGNORE_IDS);
            }
            dialogue.finish();
        }
    }

    /** Imports a file for the wrong store, voids that import, and imports the file for the right one. */
    void importAfterWrongStore(List<Sale> file) throws Exception {
        TestShop other = shop.openAnother();
        List<String> options = history.idsRestart() ? List.of(IGNORE_IDS, "--all") : List.of("--all");
        assertThat(other.importFile(
                                history.toCsv(shop.store, file),
                                concat(options, "--store-name=" + shop.store + "=" + other.store))
                        .status())
                .isZero();
        other.listImports().forEach(other::voidImport);
        justVoided = file;
        importFile(file);
        assertThat(other.total()).isZero();
    }

    private static List<String> concat(List<String> options, String more) {
        return Stream.concat(options.stream(), Stream.ofNullable(more)).toList();
    }

    /** The commands for one export. */
    private final class Dialogue {
        private final List<Sale> export;
        private final List<Sale> file;
        private final List<String> earlierImports = shop.listImports();
        private final Set<String> options = new LinkedHashSet<>();
        private String choice;
        private Import corrected;
        private Import voidedByMistake;
        private Map<ImportMessage, List<String>> told = Map.of();

        Dialogue(List<Sale> export) throws Exception {
            this.export = export;
            file = new ArrayList<>(export);
            if (export.equals(justVoided) && history.idsRestart()) {
                ignoreIds();
            }
        }

        TestShop.Result run() throws Exception {
            return shop.importFile(history.toCsv(shop.store, file), concat(List.copyOf(options), choice));
        }

        Import finish() throws Exception {
            for (int i = 0; i < MAX_COMMANDS; i++) {
                TestShop.Result result = run();
                told = ImportMessage.read(result.err() + result.out());
                if (result.status() == 0 ? acceptOrUndo() : answerStop()) {
                    return remember();
                }
            }
            throw new AssertionError("The advice leads in a circle");
        }

        Import remember() throws Exception {
            List<String> ids = shop.listImports();
            ids.removeAll(earlierImports);
            List<Sale> added = new ArrayList<>(export);
            added.removeIf(sale -> voided.contains(sale) || !recorded.add(sale));
            return new Import(export, ids, added);
        }

        /** Takes the step that a stop asks for, and returns whether the file needs no further command. */
        private boolean answerStop() throws Exception {
            if (voidedByMistake != null && wasTold(RESTORE)) {
                steps.add("restore");
                for (String id : told.get(RESTORE)) {
                    shop.restoreImport(id);
                }
                return true;
            }
            if (corrected != null && wasTold(CHOOSE, ID_USED, ID_TAKEN)) {
                steps.add("void");
                voidImport(corrected);
                corrected = null;
                if (wasTold(ID_USED)) {
                    ignoreIds();
                }
            } else if (wasTold(CHOOSE, ID_USED) && file.removeIf(voided::contains)) {
                steps.add("delete voided");
            } else if (wasTold(CHOOSE) && file.removeIf(history::isOfOtherSeller)) {
                steps.add("delete other seller's");
            } else if (wasTold(IDS_REPEATED, ID_TAKEN) || (wasTold(ID_USED) && history.idsRestart())) {
                ignoreIds();
            } else if (wasTold(ID_USED, VOIDED, VOIDED_ALONE)) {
                choose("--again");
            } else {
                assertThat(told).containsKey(CHOOSE);
                answerQuestion();
            }
            return false;
        }

        private void answerQuestion() {
            Answer answer = answer();
            if (answer == Answer.ALL) {
                choose("--again");
            } else {
                if (answer == Answer.SOME) {
                    steps.add("delete recorded");
                    file.removeIf(recorded::contains);
                }
                choose("--all");
            }
        }

        /** Reads the result of an import, and returns whether it was right. */
        private boolean acceptOrUndo() throws Exception {
            if (!wasTold(QUESTION)) {
                return true;
            }
            Answer answer = answer();
            if (answer == (wasTold(RECORDED) ? Answer.NONE : Answer.ALL)) {
                return true;
            }
            if (wasTold(LEFT_OUT) && answer == Answer.NONE) {
                choose("--all");
                return false;
            }
            assertThat(wasTold(LEFT_OUT, LEFT_OUT_REDO, RECORDED)).isTrue();
            assertThat(wasTold(NEW_IDS) && wasTold(LEFT_OUT_REDO))
                    .as("the warning contradicts the result")
                    .isFalse();
            for (String id : told.getOrDefault(VOID, List.of())) {
                steps.add("void");
                shop.voidImport(id);
            }
            choice = null;
            if (wasTold(REDO_WITHOUT_IDS)) {
                ignoreIds();
            }
            return false;
        }

        /** The manager sees only the lines that are shown. */
        private Answer answer() {
            assertThat(told).containsKeys(QUESTION, EXAMPLE);
            List<Boolean> before = told.get(EXAMPLE).stream()
                    .map(line -> recorded.contains(file.get(Integer.parseInt(line) - 2)))
                    .toList();
            return !before.contains(false) ? Answer.ALL : before.contains(true) ? Answer.SOME : Answer.NONE;
        }

        private boolean wasTold(ImportMessage... any) {
            return Stream.of(any).anyMatch(told::containsKey);
        }

        private void choose(String option) {
            steps.add(option);
            choice = option;
        }

        private void ignoreIds() {
            steps.add("ignore ids");
            options.add(IGNORE_IDS);
            choice = null;
        }
    }
}
