package dev.regente.labs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.labs.grading.SimilarityDetector;
import dev.regente.labs.source.JavaSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SimilarityDetectorTest {
    private static final int LISTED = 70;

    static List<String> labs() {
        return Course.labs();
    }

    private static List<SimilarityDetector.Pair> alike(String... sources) {
        SimilarityDetector similarity = new SimilarityDetector();
        for (String source : sources) {
            similarity.add(SimilarityDetector.Fingerprint.of("", List.of(JavaSource.of("", source))));
        }
        return similarity.findSimilarPairs(LISTED);
    }

    /** Other names, other modifiers, "this." and no braces, and a line that prints in each method. */
    @ParameterizedTest
    @MethodSource("labs")
    void disguisedCopyIsFound(String lab) {
        String solution = Course.solution(lab);
        String copy = solution.replaceAll("@Override|private |final ", "")
                .replaceAll("(\\) \\{\n)( +)(?=[a-z])", "$1$2System.out.println(\"aqui\");\n$2")
                .replaceAll("\\b(\\w+) = (?=\\w+;)", "this.$1 = ")
                .replaceAll("\\b(\\w+)\\+\\+;", "this.$1++;")
                .replaceAll("\\bnode\\b", "vizinho")
                .replaceAll("else \\{(\\s+[^;{}]+;\\s+)\\}", "else $1");
        assertThat(copy).contains("aqui", "this.");
        assertThat(alike(solution, copy)).hasSize(1);
    }

    @Test
    void solutionsOfOtherLabsAreNotAlike() {
        assertThat(alike(Course.solution("ring"), Course.solution("bully"), Course.solution("detector")))
                .isEmpty();
    }
}
