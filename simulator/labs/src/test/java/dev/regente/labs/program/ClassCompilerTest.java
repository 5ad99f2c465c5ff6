package dev.regente.labs.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.ClassReader;

class ClassCompilerTest {
    @ParameterizedTest
    @ValueSource(ints = {25, 27, 28, 40})
    void asmReadsWhatAnyJdkIsToldToWrite(int jdk) throws Exception {
        List<String> options = ClassCompiler.buildOptions(jdk);
        int release =
                options.contains("--release") ? Integer.parseInt(options.get(options.indexOf("--release") + 1)) : jdk;
        try (InputStream in = ClassCompiler.class.getResourceAsStream("ClassCompiler.class")) {
            byte[] bytes = in.readAllBytes();
            bytes[7] = (byte) (44 + release); // the major version
            assertThat(new ClassReader(bytes).getClassName()).endsWith("ClassCompiler");
        }
        assertThat(release).isLessThanOrEqualTo(jdk);
    }
}
