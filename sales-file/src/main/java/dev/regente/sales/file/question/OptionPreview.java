package dev.regente.sales.file.question;

import dev.regente.sales.file.model.BadLine;
import dev.regente.sales.file.model.ImportOptions;
import dev.regente.sales.file.model.SaleRow;
import dev.regente.sales.file.model.SaleVisitor;
import dev.regente.sales.file.model.StoreAndSellerCatalog;
import dev.regente.sales.file.text.HashedTextList;
import dev.regente.sales.table.AmountParser;
import dev.regente.sales.table.ColumnLabels;
import dev.regente.sales.table.FileContent;
import dev.regente.sales.table.HeadingPatterns;
import dev.regente.sales.table.ImportAnswers;
import dev.regente.sales.table.ImportQuestion.Choice;
import dev.regente.sales.table.SaleField;
import dev.regente.sales.table.UnusableFileException;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Previews the effect of an import option. Such an option is called an answer, because it resolves a question about the
 * file. This class reads the file with a candidate answer, exactly as the import would, and reports the number and
 * total of the resulting sales, so that the user can compare the choices.
 *
 * @param content the file to read
 * @param options the options that the user has already given, to which each candidate answer is added
 * @param catalog the known stores and sellers
 * @param reader the function that reads the file
 * @param sampler the function that examines its first lines
 */
public record OptionPreview(
        FileContent content, ImportOptions options, StoreAndSellerCatalog catalog, Reader reader, Sampler sampler) {
    /** Examines the first lines of a file with the given options. */
    public interface Sampler {
        /** Returns the detector that has seen these lines. */
        AmbiguityDetector sample(FileContent content, ImportOptions options, StoreAndSellerCatalog catalog)
                throws IOException;
    }

    /** Reads a file with the given options, without looking for questions or generating ids. */
    public interface Reader {
        /** Reads the file and returns the visitor that received its sales. */
        <V extends SaleVisitor<RuntimeException>> V read(
                FileContent content, ImportOptions options, StoreAndSellerCatalog catalog, Supplier<V> visitors)
                throws IOException;
    }

    /** The maximum number of options to preview, because each preview reads the whole file. */
    private static final int MAX_PREVIEWS = 12;

    /** The maximum number of columns that are tried as the amount of a file in which no heading names it. */
    private static final int MAX_TRIED_COLUMNS = 30;

    private static final Pattern RESULT_CHANGING_OPTION =
            Pattern.compile("(sale|return|skip|once-per|store-name|column=(paid|voided|refunded|status|kind|side))=");

    /** An answer to preview, and the label under which it is offered to the user. */
    record Candidate(String text, String answer) {
        Choice toChoice(int lines, BigDecimal sum) {
            return new Choice(text, lines, sum, List.of(answer));
        }
    }

    /** Counts the sales and adds up their amounts. */
    private static final class SalesCounter implements SaleVisitor<RuntimeException> {
        private int lines;
        private BigDecimal sum = AmountParser.fromCents(0);

        @Override
        public void onSale(SaleRow row) {
            lines++;
            sum = sum.add(new BigDecimal(row.amount()));
        }
    }

    /** Computes a hash over all sales and invalid lines, to compare the results of two readings. */
    private static final class ResultHash implements SaleVisitor<RuntimeException> {
        private long hash;

        @Override
        public void onSale(SaleRow row) {
            hash += HashedTextList.hash(row.withoutText().toString());
        }

        @Override
        public void onInvalidLine(BadLine line) {
            hash += HashedTextList.hash(line.line() + " " + line.reason());
        }
    }

    /**
     * Returns those of the given answers that make no difference to the imported sales. Only answers that match {@link
     * #RESULT_CHANGING_OPTION} are tested. Any other answer may just confirm how the file is read by default, so it is
     * not a mistake if it changes nothing.
     */
    public List<String> findAnswersWithoutEffect(List<String> answers) throws IOException {
        List<String> tried = answers.stream()
                .filter(answer -> RESULT_CHANGING_OPTION.matcher(answer).lookingAt())
                .limit(MAX_PREVIEWS)
                .toList();
        List<String> found = new ArrayList<>();
        long withAll = tried.isEmpty() ? 0 : readFileAndHashResult(options);
        for (String answer : tried) {
            try {
                // A "sale" or "return" answer may just confirm the default, so removing it would show nothing. Such an
                // answer is useless only if no line has the cell value that it names. To find that out, test whether
                // skipping the lines with that value changes the result.
                ImportAnswers other = answer.matches("(?s)(sale|return)=.*")
                        ? options.answers().withAdded(List.of("skip" + answer.substring(answer.indexOf('='))))
                        : options.answers().without(answer);
                if (readFileAndHashResult(options.withAnswers(other)) == withAll) {
                    found.add(answer);
                }
            } catch (UnusableFileException e) {
                // The file cannot be read without this answer, so the answer has an effect. If the real cause was a
                // timeout, the next call throws again.
                content.limits().checkDeadline();
            }
        }
        return found;
    }

    private long readFileAndHashResult(ImportOptions given) throws IOException {
        return reader.read(content, given, catalog, ResultHash::new).hash;
    }

    /**
     * Reads the file once for each candidate answer, and returns the number and total of the resulting sales. Answers
     * that would import nothing are omitted.
     */
    public List<Choice> previewAnswers(List<Candidate> candidates) throws IOException {
        return previewAnswersIncludingEmpty(candidates).stream()
                .filter(choice -> choice.lines() > 0)
                .toList();
    }

    /**
     * Works like {@link #previewAnswers}, but keeps answers that would import nothing. Answers that make the file unreadable
     * are still omitted.
     */
    List<Choice> previewAnswersIncludingEmpty(List<Candidate> candidates) throws IOException {
        List<Choice> choices = new ArrayList<>();
        for (Candidate candidate :
                candidates.stream().distinct().limit(MAX_PREVIEWS).toList()) {
            try {
                SalesCounter total = reader.read(content, withAnswers(candidate), catalog, SalesCounter::new);
                choices.add(candidate.toChoice(total.lines, total.sum));
            } catch (UnusableFileException | IllegalArgumentException e) {
                // The file cannot be read with this answer, so the answer is not offered. If the real cause was a
                // timeout, the next call throws again.
                content.limits().checkDeadline();
            }
        }
        return choices;
    }

    private ImportOptions withAnswers(Candidate candidate) {
        return options.withAnswers(options.answers().withAdded(List.of(candidate.answer())));
    }

    /** Examines the first lines with a candidate answer. Returns empty if it makes the file unreadable. */
    Optional<AmbiguityDetector> sample(Candidate candidate) throws IOException {
        try {
            return Optional.of(sampler.sample(content, withAnswers(candidate), catalog));
        } catch (UnusableFileException | IllegalArgumentException e) {
            content.limits().checkDeadline();
            return Optional.empty();
        }
    }

    /**
     * Returns options with which a file can be read although no heading names its amount, so that its columns can be
     * compared. They choose some column that gives sales.
     */
    public Optional<ImportOptions> findProvisionalAmount(List<String> headings) throws IOException {
        List<String> labels = ColumnLabels.createLabels(headings);
        List<String> names = headings.stream().map(HeadingPatterns::normalize).toList();
        List<Integer> tried = IntStream.range(0, names.size())
                .filter(i -> ColumnKind.of(names.get(i)).mayBeAmount())
                .filter(i -> ColumnKind.of(names.get(i)) == ColumnKind.FINAL
                        || Stream.of(SaleField.values()).noneMatch(field -> field.matchesHeading(names.get(i))))
                .boxed()
                .sorted(Comparator.comparing(i -> !ColumnKind.namesMoney(names.get(i))))
                .limit(MAX_TRIED_COLUMNS)
                .toList();
        for (int index : tried) {
            String label = labels.get(index);
            Candidate candidate = new Candidate(label, ImportAnswers.formatColumnRoleAnswer(SaleField.AMOUNT, label));
            if (!options.answers().hasRoleFor(headings, index)
                    && sample(candidate).filter(AmbiguityDetector::hasSales).isPresent()) {
                return Optional.of(withAnswers(candidate));
            }
        }
        return Optional.empty();
    }

    /** Returns whether all choices give the same number of sales and the same total. */
    static boolean haveSameResult(List<Choice> choices) {
        return choices.stream()
                        .map(choice -> List.of(choice.lines(), choice.sum()))
                        .distinct()
                        .count()
                <= 1;
    }
}
