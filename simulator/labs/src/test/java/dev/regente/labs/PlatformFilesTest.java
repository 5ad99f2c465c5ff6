package dev.regente.labs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.regente.labs.grading.SubmissionTimes;
import dev.regente.labs.source.JavaSource;
import dev.regente.labs.source.SubmissionSources;
import dev.regente.labs.submission.GradescopeExport;
import dev.regente.labs.submission.LatePolicy;
import dev.regente.labs.submission.Submission;
import dev.regente.labs.text.LocalizedTexts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files and times as other people's programs write them. */
class PlatformFilesTest {
    @TempDir
    Path directory;

    /** A program that writes to a stream gives the sizes after the content, also if it does not compress. */
    @Test
    void storedEntryWithDataDescriptorIsRead() throws IOException {
        byte[] source = "class Ring {}".getBytes(StandardCharsets.UTF_8);
        ZipEntry entry = new ZipEntry("Ring.java");
        CRC32 sum = new CRC32();
        sum.update(source);
        entry.setMethod(ZipEntry.STORED);
        entry.setSize(source.length);
        entry.setCrc(sum.getValue());
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(entry);
            zip.write(source);
        }
        byte[] archive = bytes.toByteArray();
        archive[6] |= 8; // the flag for a data descriptor, in place of checksum and sizes
        Arrays.fill(archive, 14, 26, (byte) 0);
        assertThat(SubmissionSources.of(List.of(Files.write(directory.resolve("lab.zip"), archive)))
                        .javaFiles())
                .extracting(JavaSource::text)
                .containsExactly("class Ring {}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r"})
    void commentEndsWithAnyLineEnd(String end) {
        assertThat(JavaSource.of("Ring.java", "// mine" + end + "class Ring {}" + end)
                        .types())
                .containsExactly("Ring");
    }

    /** In Lisbon, 31 October 2027 has 25 hours, and 28 March has 23. */
    @ParameterizedTest
    @CsvSource({
        "2027-10-30T23:59, 2027-10-31T23:59, 10",
        "2027-10-30T23:59, 2027-11-01T00:00, 20",
        "2027-03-27T23:59, 2027-03-28T23:59, 10",
        "2027-03-27T23:59, 2027-03-29T00:00, 20"
    })
    void lateDaysAreCalendarDays(LocalDateTime deadline, LocalDateTime handedIn, int penalty) {
        ZoneId zone = ZoneId.of("Europe/Lisbon");
        LatePolicy lateness = LatePolicy.of(deadline.atZone(zone).toInstant(), "10%/day", new LocalizedTexts(false));
        assertThat(lateness.computePenalty(handedIn.atZone(zone).toInstant(), zone))
                .isEqualTo(penalty);
    }

    @Test
    void gradescopeExportHasNamesAndDates() throws IOException {
        Files.createDirectory(directory.resolve("submission_1"));
        Files.createDirectory(directory.resolve("submission_2"));
        Files.writeString(directory.resolve("submission_metadata.yml"), """
                ---
                submission_1:
                  :submitters:
                  - :name: Student One
                    :sid: '007'
                  - :name: Student Two
                    :sid:
                    :email: two@example.org
                  :created_at: 2027-03-31 17:34:00.861687000 -08:00
                submission_2:
                  :submitters: []
                """);
        GradescopeExport export = GradescopeExport.read(directory);
        assertThat(export.submissions())
                .extracting(Submission::id, Submission::name)
                .containsExactly(
                        tuple("007", "Student One"),
                        tuple("submission_2", "submission_2"),
                        tuple("two@example.org", "Student Two"));
        assertThat(SubmissionTimes.of(export.submissions(), null, export.dates())
                        .findTime(export.submissions().get(0)))
                .isEqualTo(Instant.parse("2027-04-01T01:34:00.861687Z"));
    }
}
