package dev.regente.labs.project;

import dev.regente.labs.definition.Lab;
import java.util.List;
import java.util.StringJoiner;

/**
 * Generates the GitHub Actions workflow for GitHub Classroom that runs a lab's tests and awards points each time a
 * student pushes.
 */
public final class ClassroomWorkflow {
    /** The path at which GitHub Classroom expects the workflow in a repository. */
    public static final String FILE = ".github/workflows/classroom.yml";

    private static final String START = """
            name: Autograding Tests
            on: [push, workflow_dispatch, repository_dispatch]
            permissions: { checks: write, actions: read, contents: read }
            jobs:
              run-autograding-tests:
                runs-on: ubuntu-latest
                if: github.actor != 'github-classroom[bot]'
                steps:
                  - uses: actions/checkout@v4
                  - uses: actions/setup-java@v4
                    with: { distribution: temurin, java-version: 21 }
                  - name: Install Regente
                    env: { ARCHIVE: "%s" }
                    run: |
                      mkdir "$HOME/regente"
                      curl -fsSL "$ARCHIVE" | tar xz -C "$HOME/regente" --strip-components=1
                      echo "$HOME/regente/bin" >> "$GITHUB_PATH"
            """;

    private static final String TEST = """
                  - name: "%2$s"
                    id: test-%1$d
                    uses: classroom-resources/autograding-command-grader@v1
                    with:
                      test-name: "%2$s"
                      command: regente lab test . --test %1$d%4$s
                      timeout: 5
                      max-score: %3$d
            """;

    private static final String END = """
                  - name: Report the points
                    uses: classroom-resources/autograding-grading-reporter@v1
                    env:
            %s        with: { runners: "%s" }
            """;

    private ClassroomWorkflow() {}

    /**
     * Returns the workflow as YAML text.
     *
     * @param archive the URL from which the workflow downloads Regente's {@code tar.gz}
     * @param tests the tests that are not hidden, in order
     */
    public static String render(String archive, List<Lab.Test> tests, boolean portuguese) {
        StringBuilder workflow = new StringBuilder(START.formatted(archive));
        StringBuilder results = new StringBuilder();
        StringJoiner runners = new StringJoiner(",");
        for (int number = 1; number <= tests.size(); number++) {
            Lab.Test test = tests.get(number - 1);
            String name = test.name().inLanguage(portuguese).replace('"', '\'');
            workflow.append(TEST.formatted(number, name, test.points(), portuguese ? " --lang pt" : ""));
            results.append(
                    "          TEST-%1$d_RESULTS: \"${{ steps.test-%1$d.outputs.result }}\"\n".formatted(number));
            runners.add("test-" + number);
        }
        return workflow + END.formatted(results, runners);
    }
}
