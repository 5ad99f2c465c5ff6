package dev.regente.labs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.labs.source.ArchiveReader;
import dev.regente.labs.source.JavaSource;
import dev.regente.labs.source.SubmissionSources;
import dev.regente.labs.submission.Submission;
import dev.regente.labs.submission.SubmissionDownload;
import dev.regente.labs.text.LocalizedTexts;
import dev.regente.labs.text.PlainText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Archives as students and learning platforms make them. */
class ArchiveReaderTest {
    private static final byte[] SOURCE = "class Ring {}".getBytes(UTF_8);
    private static final Instant WRITTEN = Instant.parse("2027-03-30T10:00:00Z");
    private static final LocalizedTexts WORDS = new LocalizedTexts(false);

    @TempDir
    Path directory;

    static byte[] tar(String name, char type, byte[] content) {
        byte[] entry = new byte[512 + (content.length + 511) / 512 * 512];
        put(entry, 0, name);
        put(entry, 124, String.format(Locale.ROOT, "%011o", content.length));
        put(entry, 136, "0");
        put(entry, 257, "ustar\00000");
        put(entry, 148, " ".repeat(8) + type);
        int sum = 0;
        for (byte each : entry) {
            sum += each & 0xff;
        }
        put(entry, 148, String.format(Locale.ROOT, "%06o\0", sum));
        System.arraycopy(content, 0, entry, 512, content.length);
        return entry;
    }

    private static void put(byte[] header, int at, String text) {
        byte[] bytes = text.getBytes(UTF_8);
        System.arraycopy(bytes, 0, header, at, bytes.length);
    }

    static byte[] gzip(byte[]... parts) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            for (byte[] part : parts) {
                out.write(part);
            }
        }
        return bytes.toByteArray();
    }

    private static byte[] zip(Charset charset, String... names) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes, charset)) {
            for (String name : names) {
                zip.putNextEntry(new ZipEntry(name).setLastModifiedTime(FileTime.from(WRITTEN)));
                zip.write(SOURCE);
            }
        }
        return bytes.toByteArray();
    }

    private List<String> sources(String name, byte[] archive) throws IOException {
        Files.write(directory.resolve(name), archive);
        return SubmissionSources.of(List.of(directory)).javaFiles().stream()
                .map(JavaSource::name)
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "./Ring.java,Ring.java",
        ".\\src\\Ring.java,src/Ring.java",
        "../t1/./Ring.java,t1/Ring.java",
        "/home/Ring.java,home/Ring.java"
    })
    void dotsInPathsHideNothing(String entry, String read) throws IOException {
        assertThat(sources("t.zip", zip(UTF_8, entry, "./.git/Old.java", "./__MACOSX/Ring.java")))
                .containsExactly(read);
    }

    @ParameterizedTest
    @ValueSource(strings = {"t.tar.gz", "T.TGZ", "t.tar (1).gz", "t.tar", "t.zip"})
    void tarIsReadWithLongNamesAndWithoutLinks(String name) throws IOException {
        String deep = "folder/".repeat(20);
        byte[] archive = gzip(
                tar("./", '5', new byte[0]),
                tar("./Link.java", '2', new byte[0]),
                tar("././@LongLink", 'L', (deep + "Gnu.java\0").getBytes(UTF_8)),
                tar("cut", '0', SOURCE),
                tar("PaxHeader", 'x', "23 path=João/Pax.java\n".getBytes(UTF_8)),
                tar("cut", '0', SOURCE),
                tar("./report.pdf", '0', new byte[700]),
                tar("./._Ring.java", '0', SOURCE),
                tar("./Ring.java", '0', SOURCE),
                new byte[1024]);
        assertThat(sources(name, archive)).containsExactly(deep + "Gnu.java", "João/Pax.java", "Ring.java");
    }

    @Test
    void filesAfterACompressedTarInsideATarAreRead() throws IOException {
        byte[] inner = gzip(tar("Old.java", '0', SOURCE), new byte[1024]);
        byte[] archive = gzip(tar("backup.tgz", '0', inner), tar("Ring.java", '0', SOURCE), new byte[1024]);
        assertThat(sources("t.tgz", archive)).containsExactly("Old.java", "Ring.java");
    }

    @Test
    void tarBesideSolutionChangesNoGrade() throws IOException {
        Files.write(directory.resolve("Ring.java"), SOURCE);
        assertThat(sources("backup.tar.gz", new byte[9])).containsExactly("Ring.java");
    }

    @Test
    void damagedTarIsNamed() throws IOException {
        byte[] whole = gzip(tar("Ring.java", '0', SOURCE));
        assertThatThrownBy(() -> sources("t.tgz", Arrays.copyOf(whole, 40)))
                .hasMessage("t.tgz is incomplete: the archive ends too early");
        assertThatThrownBy(() -> sources("t.tgz", gzip(SOURCE))).hasMessageStartingWith("t.tgz cannot be unpacked");
        assertThatThrownBy(() -> sources("t.tgz", SOURCE)).hasMessageStartingWith("t.tgz is not a tar file");
    }

    @Test
    void tarThatIsCutOffOrHasEndlessHeadersIsRefused() {
        byte[] one = tar("Ring.java", '0', SOURCE);
        byte[][] names = new byte[20_000][];
        Arrays.fill(names, tar("././@LongLink", 'L', SOURCE));

        assertThatThrownBy(() -> sources("t.tgz", gzip(one, Arrays.copyOf(one, 300))))
                .hasMessageStartingWith("t.tgz cannot be unpacked");
        assertThatThrownBy(() -> sources("t.tgz", gzip(Arrays.copyOf(one, 515))))
                .hasMessage("t.tgz is incomplete: the archive ends too early");
        assertThatThrownBy(() -> sources("t.tgz", gzip(names))).hasMessageStartingWith("t.tgz cannot be unpacked");
        assertThatThrownBy(() -> sources("t.tgz", gzip(tar("././@LongLink", 'L', new byte[1_000_000]), one)))
                .hasMessageStartingWith("t.tgz cannot be unpacked");
    }

    /** The tar ends in a long name, in a file, or in the padding of that file. */
    @ParameterizedTest
    @ValueSource(ints = {515, 1_540, 1_800})
    void tarThatEndsInsideAnEntryIsIncomplete(int length) throws IOException {
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        whole.write(tar("././@LongLink", 'L', "Ring.java\0".getBytes(UTF_8)));
        whole.write(tar("cut", '0', SOURCE));
        assertThatThrownBy(() -> sources("t.tar", Arrays.copyOf(whole.toByteArray(), length)))
                .hasMessage("t.tar is incomplete: the archive ends too early");
    }

    @Test
    void zipThatIsCutOffIsNotTakenForAnotherKindOfFile() {
        assertThatThrownBy(() -> sources("t.zip", Arrays.copyOf(zip(UTF_8, "Ring.java"), 60)))
                .hasMessageStartingWith("t.zip cannot be unpacked");
        assertThatThrownBy(() -> sources("t.zip", new byte[0])).hasMessage("t.zip is not a zip file, or is empty");
    }

    @Test
    void tarWithoutCompressionIsRead() throws IOException {
        assertThat(sources("t.tar", tar("Ring.java", '0', SOURCE))).containsExactly("Ring.java");
    }

    @Test
    void unpackingEndsAtItsLimit() {
        InputStream endless = new InputStream() {
            @Override
            public int read() {
                return 0;
            }

            @Override
            public int read(byte[] to, int offset, int length) {
                return length;
            }
        };
        assertThatThrownBy(() ->
                        new ArchiveReader().limitSize("t.tgz", endless).transferTo(OutputStream.nullOutputStream()))
                .hasMessage("t.tgz: the submission is larger than 1000 MB");
    }

    @ParameterizedTest
    @CsvSource({"UTF-8,''", "IBM850,''", "UTF-8,Turma A/", "UTF-8,../../"})
    void downloadIsUnpackedWithNamesAndTimesAndThenRemoved(String charset, String folder) throws IOException {
        Path file = Files.write(
                directory.resolve("all.zip"),
                zip(
                        Charset.forName(charset),
                        folder + "Ana Conceição_7_assignsubmission_file/Ring.java",
                        folder + "Rui_8_assignsubmission_file_Ring.java",
                        "__MACOSX/._Rui"));
        Path unpacked;
        try (SubmissionDownload download = SubmissionDownload.open(file, WORDS)) {
            unpacked = download.findSubmissionsDirectory();
            List<Submission> all = Submission.readAll(unpacked, directory);
            assertThat(all)
                    .extracting(each -> PlainText.normalize(each.name()))
                    .containsExactly("ana conceicao", "rui");
            assertThat(all.get(0).lastModified()).isEqualTo(WRITTEN);
        }
        assertThat(unpacked).doesNotExist();
        try (Stream<Path> left = Files.list(directory)) {
            assertThat(left).containsExactly(file);
        }
    }

    @Test
    void downloadOfOneStudentIsNoFolderAroundOthers() throws IOException {
        Path file = Files.write(directory.resolve("all.zip"), zip(UTF_8, "Ana_7_assignsubmission_file/Ring.java"));
        try (SubmissionDownload download = SubmissionDownload.open(file, WORDS)) {
            assertThat(Submission.readAll(download.findSubmissionsDirectory(), directory))
                    .extracting(Submission::id)
                    .containsExactly("7");
        }
    }

    @Test
    void downloadThatCannotBeReadSaysWhatToDo() throws IOException {
        Path file = Files.write(directory.resolve("all.rar"), SOURCE);
        assertThatThrownBy(() -> SubmissionDownload.open(file, WORDS))
                .hasMessageContainingAll("all.rar is not a zip file", "Unpack the download");
    }
}
