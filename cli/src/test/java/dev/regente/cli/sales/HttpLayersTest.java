package dev.regente.cli.sales;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that the packages of the sales server's HTTP layer depend on each other in one direction only. */
@Tag("slow")
class HttpLayersTest {
    private static final String HTTP = "dev.regente.sales.http";

    /** Each package may use those before it. */
    private static final List<String> LAYERS = List.of(
            HTTP + ".exchange",
            HTTP + ".node",
            HTTP + ".routing",
            HTTP + ".access",
            HTTP + ".api",
            HTTP + ".pages",
            HTTP + ".monitoring",
            HTTP);

    @Test
    void eachPackageUsesOnlyLowerLayers() {
        JavaClasses classes = new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .importPackages(HTTP);
        assertThat(classes.stream().map(JavaClass::getPackageName).distinct())
                .containsExactlyInAnyOrderElementsOf(LAYERS);
        assertThat(classes.stream()
                        .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                        .filter(use -> layer(use.getTargetClass()) > layer(use.getOriginClass())))
                .isEmpty();
    }

    private static int layer(JavaClass type) {
        return LAYERS.indexOf(type.getPackageName());
    }
}
