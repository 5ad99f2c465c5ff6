package dev.regente.sim.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.scenario.ScenarioException;
import dev.regente.support.Programs;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which Python interpreter is found. Shell scripts stand in for the programs on the PATH. */
@DisabledOnOs(OS.WINDOWS)
class PythonLookupIT {
    /** What a program with the name {@code $0} does. */
    private static final Map<String, String> SCRIPTS = Map.of(
            "good",
            "printf '[\"%s\", \"prefix\"]\\r\\n' \"$0\"",
            "launcher",
            "[ \"$1\" = -3 ] && printf '[\"chosen-by-%s\", \"prefix\"]\\r\\n' \"$0\"",
            "empty-launcher",
            "echo 'No installed Python found!'; exit 103",
            "store",
            "echo 'Python was not found; run without arguments to install from the Microsoft Store' >&2; exit 49",
            "silent",
            "exit 0",
            "other",
            "echo '[]'",
            // the real probe, in a Python that reports another version
            "3.8",
            "exec python3 -I -c \"import sys; sys.version_info = (3, 8, 18); $3\"");

    private static ProcessBuilder builder(List<String> command, Map<String, String> path) {
        String installed = path.get(command.get(0));
        if (installed.isEmpty()) {
            return new ProcessBuilder("/no/such/program");
        }
        List<String> script = new ArrayList<>(List.of("sh", "-c", SCRIPTS.get(installed)));
        script.addAll(command);
        return new ProcessBuilder(script);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # Windows | py             | python | python3 | REGENTE_PYTHON | found
            true      | launcher       | good   | store   |                | chosen-by-py
            true      | launcher       | store  | store   | ''             | chosen-by-py
            true      | ''             | good   | store   |                | python
            true      | empty-launcher | good   | good    |                | python
            true      | ''             | store  | good    |                | python3
            true      | ''             | store  | store   |                | there is no Python 3.9 or later: install it.*
            true      | silent         | other  | ''      |                | there is no Python 3.9 or later: install it.*
            true      | launcher       | good   | good    | python3        | python3
            true      | launcher       | store  | good    | python         | REGENTE_PYTHON is python, which is not Python.*
            false     | launcher       | good   | good    |                | python3
            false     | launcher       | good   | 3.8     |                | python
            false     | launcher       | 3.8    | ''      |                | there is no Python 3.9 or later: install it.*
            """)
    void firstWorkingInterpreterIsFound(
            boolean windows, String py, String python, String python3, String named, String expected) {
        Programs.require("python3", "apt-get install python3");
        Map<String, String> path = Map.of("py", py, "python", python, "python3", python3);
        String found;
        try {
            found = PythonInstallation.find(named, windows, command -> builder(command, path))
                    .executable()
                    .toString();
        } catch (ScenarioException e) {
            found = e.getMessage();
        }
        assertThat(found).matches(expected);
    }
}
