package dev.regente.sim.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PythonImportsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        from regente import Kernel, message | true
        import math, rule as r              | true
        from collections.abc import Set     | true
        import math, installed              | false
        from package.rule import leads      | false
        if True: import installed           | false
        limit = open("limit.txt").read()    | false
        """)
    void programIsKnownOnlyIfItLoadsNoOtherFile(String code, boolean isKnown) {
        assertThat(PythonImports.isSelfContained(Map.of("kernel.py", code, "rule.py", "")))
                .isEqualTo(isKnown);
    }
}
