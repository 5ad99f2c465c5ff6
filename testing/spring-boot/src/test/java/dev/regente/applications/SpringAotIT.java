package dev.regente.applications;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplicationAotProcessor;

/** An application with a job, a component and the fence, built as Spring Boot's goal {@code process-aot} builds it. */
class SpringAotIT {
    private static final List<String> PROPERTIES = List.of(
            "--spring.application.name=shop",
            "--spring.main.web-application-type=none",
            "--regente.database=true",
            "--regente.open-port=false",
            "--regente.lease=2m");

    @Test
    void jobComponentAndFenceWork() throws Exception {
        try (Processes processes = new Processes()) {
            Path sources = processes.directory().resolve("sources");
            String classes = processes.directory().resolve("classes").toString();
            String classPath = classes + File.pathSeparator + System.getProperty("java.class.path");
            String shop = Shop.class.getName();

            String processor = SpringApplicationAotProcessor.class.getName();
            run(processes, classPath, processor, shop, sources.toString(), classes, classes, "com.example", "shop");
            compile(sources, classPath, classes);
            run(processes, classPath, "-Dspring.aot.enabled=true", shop);
        }
    }

    private static void run(Processes processes, String classPath, String... command) throws Exception {
        List<String> arguments = new ArrayList<>(List.of(command));
        arguments.addAll(PROPERTIES);
        int status = processes.startJavaWithClassPath(classPath, arguments).waitFor();
        assertThat(status).as(processes.output()).isZero();
    }

    private static void compile(Path sources, String classPath, String classes) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-parameters", "-cp", classPath, "-d", classes));
        try (Stream<Path> files = Files.walk(sources)) {
            files.filter(Files::isRegularFile).forEach(file -> arguments.add(file.toString()));
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
    }
}
