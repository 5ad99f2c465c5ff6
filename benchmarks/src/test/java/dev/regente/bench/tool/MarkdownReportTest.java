package dev.regente.bench.tool;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MarkdownReportTest {
    @TempDir
    Path directory;

    private void write(Path file, String... lines) throws IOException {
        MarkdownReport report = new MarkdownReport(new PrintWriter(Writer.nullWriter()), "./regente bench", directory);
        for (String line : lines) {
            report.addLine(line);
        }
        report.writeTo(file);
    }

    @Test
    void newFiguresKeepFollowingSections() throws IOException {
        Path page = directory.resolve("page.md");
        write(page, "# Title", "old figures");
        assertThat(page).hasContent("# Title\nold figures\n");
        Files.writeString(page, "\n## How to read it\n\nSlowly.\n\n## More\n", java.nio.file.StandardOpenOption.APPEND);
        write(page, "# Title", "new figures");
        assertThat(page).hasContent("# Title\nnew figures\n\n## How to read it\n\nSlowly.\n\n## More\n");
    }
}
