package dev.regente.bench.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class OwnProgramTest {
    @Test
    void placesAreFilledAndQuotedWordsStayWhole() {
        String command = "java -cp 'my app/*' \"{data}/x\" App {id} {peers}";
        assertThat(NodeCommandFactory.createUserCommand(command).buildCommandLine(2, "1=a:1,2=b:2", Path.of("d")))
                .containsExactly("java", "-cp", "my app/*", "d/x", "App", "2", "1=a:1,2=b:2");
    }
}
