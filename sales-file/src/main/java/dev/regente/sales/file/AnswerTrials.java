package dev.regente.sales.file;

import dev.regente.sales.table.Answers;
import dev.regente.sales.table.Doubt;
import dev.regente.sales.table.Doubt.Choice;
import dev.regente.sales.table.FileContent;
import dev.regente.sales.table.Headings;
import dev.regente.sales.table.Labels;
import dev.regente.sales.table.UnusableFile;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the sum that an answer would record, by reading the file with that answer as the import would. */
record AnswerTrials(FileContent content, SalesFile.Hints hints, Catalog catalog) {
    /** Each trial reads the whole file. */
    private static final int MAX_TRIALS = 12;

    private static final Pattern CHANGING =
            Pattern.compile("(sale|return|skip|once-per|store-name|column=(paid|voided|refunded|status|kind|side))=");

    /** An answer to try, and the name of its choice. */
    record Candidate(String text, String answer) {
        Choice with(int lines, BigDecimal sum) {
            return new Choice(text, lines, sum, List.of(answer));
        }
    }

    private static final class Total implements SalesFile.Visitor<RuntimeException> {
        private int lines;
        private BigDecimal sum = Survey.amount(0);

        @Override
        public void sale(SalesFile.Row row) {
            lines++;
            sum = sum.add(new BigDecimal(row.amount()));
        }
    }

    /** A hash of all that a reading of the file would record or refuse. */
    private static final class Outcome implements SalesFile.Visitor<RuntimeException> {
        private long hash;

        @Override
        public void sale(SalesFile.Row row) {
            hash += HashedTexts.hash(row.withoutText().toString());
        }

        @Override
        public void bad(BadLine line) {
            hash += HashedTexts.hash(line.line() + " " + line.reason());
        }
    }

    /** Returns those of these answers without which the file gives the same sales. Answers that only confirm a reading are not tried. */
    List<String> withoutEffect(List<String> answers) throws IOException {
        List<String> tried = answers.stream()
                .filter(answer -> CHANGING.matcher(answer).lookingAt())
                .limit(MAX_TRIALS)
                .toList();
        List<String> found = new ArrayList<>();
        long withAll = tried.isEmpty() ? 0 : outcome(hints);
        for (String answer : tried) {
            try {
                // these may only confirm what the lines are, so the trial is whether any line has the value
                Answers other = answer.matches("(?s)(sale|return)=.*")
                        ? hints.answers().and(List.of("skip" + answer.substring(answer.indexOf('='))))
                        : hints.answers().without(answer);
                if (outcome(hints.with(other)) == withAll) {
                    found.add(answer);
                }
            } catch (UnusableFile e) {
                content.limits().checkTime(); // for any other reason, the file needs this answer
            }
        }
        return found;
    }

    private long outcome(SalesFile.Hints given) throws IOException {
        return SalesFile.openTable(content, given, catalog).sum(Outcome::new).hash;
    }

    /** Returns the number and sum of the sales with each answer, except for answers that would record nothing. */
    List<Choice> run(List<Candidate> candidates) throws IOException {
        return runAll(candidates).stream().filter(choice -> choice.lines() > 0).toList();
    }

    /** Returns the number and sum of the sales with each answer with which the file can be read. */
    List<Choice> runAll(List<Candidate> candidates) throws IOException {
        List<Choice> choices = new ArrayList<>();
        for (Candidate candidate :
                candidates.stream().distinct().limit(MAX_TRIALS).toList()) {
            try {
                SalesFile.Hints answered = hints.with(hints.answers().and(List.of(candidate.answer())));
                Total total = SalesFile.openTable(content, answered, catalog).sum(Total::new);
                choices.add(candidate.with(total.lines, total.sum));
            } catch (UnusableFile | IllegalArgumentException e) {
                content.limits().checkTime(); // any other reason only rules this answer out
            }
        }
        return choices;
    }

    /** Returns the question about the amount, for headings of which none is known to name it; none if no column would give sales. */
    List<Doubt> amountAmong(List<String> headings) throws IOException {
        List<String> labels = Labels.all(headings);
        List<String> names = headings.stream().map(Headings::normalize).toList();
        List<Candidate> candidates = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            if (AmountSurvey.isMoney(names.get(i))) {
                candidates.addAll(AmountSurvey.candidates(names, labels, i));
            }
        }
        List<Choice> choices = run(candidates);
        return choices.isEmpty()
                ? List.of()
                : List.of(new Doubt(Doubt.Kind.AMOUNT, choices.get(0).text(), true, choices));
    }

    /** Whether it makes no difference which of these is chosen. */
    static boolean agree(List<Choice> choices) {
        return choices.stream()
                        .map(choice -> List.of(choice.lines(), choice.sum()))
                        .distinct()
                        .count()
                <= 1;
    }
}
