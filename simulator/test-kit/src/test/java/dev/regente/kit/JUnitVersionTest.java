package dev.regente.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import net.jqwik.api.Arbitrary;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.JUnitException;

class JUnitVersionTest {

    /** Otherwise a project that declares jqwik before the kit gets a JUnit Platform that does not fit the kit's Jupiter. */
    @Test
    void kitAndJqwikBringTheSamePlatform() throws Exception {
        Path jar = Path.of(Arbitrary.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        Path pom = jar.resolveSibling(jar.getFileName().toString().replace(".jar", ".pom"));
        String ofKit = JUnitException.class.getPackage().getImplementationVersion();

        assertThat(Files.readString(pom))
                .containsIgnoringWhitespaces(
                        "<artifactId>junit-platform-commons</artifactId><version>" + ofKit + "</version>");
    }
}
