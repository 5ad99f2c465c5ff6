package dev.regente.labs;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.regente.labs.definition.Lab;
import dev.regente.labs.definition.LabFiles;
import dev.regente.labs.source.SubmissionSources;
import dev.regente.sim.scenario.ScenarioException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/** Any lab of a teacher and any file of a student is read, or refused with the exception that becomes a message. */
class LabFuzz {
    @TempDir
    static Path directory;

    static List<byte[]> labs() throws IOException {
        List<byte[]> labs = new ArrayList<>();
        for (String name : LabFiles.BUNDLED) {
            labs.add(LabFiles.find(name)
                    .readRequired("lab.yaml")
                    .replaceAll("\\w+\\.yaml", "scenario.yaml")
                    .getBytes(UTF_8));
        }
        return labs;
    }

    @MethodSource("labs")
    @FuzzTest
    @Timeout(60)
    void lab(byte[] bytes) throws IOException {
        Files.writeString(directory.resolve("scenario.yaml"), "until: 1s\n");
        Files.writeString(directory.resolve("lab.yaml"), new String(bytes, UTF_8));
        try {
            Lab.read(new LabFiles("x", directory));
        } catch (ScenarioException expected) {
            // status 2
        }
    }

    private static byte[] zip(String name, byte[] content, int level) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.setLevel(level);
            zip.putNextEntry(new ZipEntry(name));
            zip.write(content);
        }
        return bytes.toByteArray();
    }

    static Stream<byte[]> archives() throws IOException {
        byte[] source = LabFiles.find("ring").readRequired("en/Ring.java").getBytes(UTF_8);
        byte[] packed = zip("src/Ring.java", source, Deflater.BEST_SPEED);
        return Stream.of(
                source,
                packed,
                ArchiveReaderTest.gzip(ArchiveReaderTest.tar("./Ring.java", '0', source)),
                ArchiveReaderTest.tar("Ring.java", '0', source),
                zip("inner.zip", packed, Deflater.NO_COMPRESSION));
    }

    /** The input is handed in as an archive, and as a source. */
    @MethodSource("archives")
    @FuzzTest
    @Timeout(60)
    void submission(byte[] bytes) throws IOException {
        for (String name : List.of("lab.zip", "lab.tgz", "Ring.java")) {
            Path file = Files.write(directory.resolve(name), bytes);
            try {
                SubmissionSources.of(List.of(file));
            } catch (IOException expected) {
                // the student's feedback
            }
        }
    }
}
