package dev.regente.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.regente.election.net.SecretFile;
import dev.regente.election.observe.EventLog;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ElectionStartExceptionTest {
    static Stream<Arguments> failures() {
        return Stream.of(
                Arguments.of(true, new BindException("Address already in use")),
                Arguments.of(true, new BindException("Cannot assign requested address")),
                Arguments.of(true, new UnknownHostException("n1")),
                Arguments.of(true, new CertificateNotYetValidException()),
                Arguments.of(false, new CertificateExpiredException()),
                Arguments.of(true, new IOException("No space left on device")),
                Arguments.of(false, new AccessDeniedException("/data")),
                Arguments.of(false, new NoSuchFileException("/data")),
                Arguments.of(false, new FileNotFoundException("/data")),
                Arguments.of(false, new IllegalArgumentException("no such option")));
    }

    /** An exception that only adds words must not change the answer. */
    @ParameterizedTest
    @MethodSource("failures")
    void causeDecidesWhetherFailureIsTemporary(boolean temporary, Exception cause) {
        for (Exception failure : new Exception[] {cause, new IOException("the trace cannot be written", cause)}) {
            assertThat(ElectionStartException.isTemporary(failure)).isEqualTo(temporary);
            assertThat(new ElectionStartException(failure).isTemporary()).isEqualTo(temporary);
        }
    }

    /** The path decides, because the system may give its reason in any language. */
    @ParameterizedTest
    @CsvSource({"file, true", "new, true", "new/newer, true", "directory, false", "file/below, false"})
    void pathDecidesWhetherFailureOfFileIsTemporary(String name, boolean temporary, @TempDir Path parent)
            throws IOException {
        Files.createFile(parent.resolve("file"));
        Files.createDirectory(parent.resolve("directory"));
        for (String reason : new String[] {"Is a directory", "É um diretório", "No space left on device"}) {
            Exception failure = new FileSystemException(parent.resolve(name).toString(), null, reason);
            assertThat(ElectionStartException.isTemporary(failure)).as(reason).isEqualTo(temporary);
        }
    }

    @Test
    void directoryInPlaceOfFileIsNotTemporary(@TempDir Path directory) {
        assertThat(List.of(
                        catchThrowable(() -> EventLog.open(directory, 1, 1_000_000, 1)),
                        catchThrowable(() -> SecretFile.readFirstLine("the password", directory)),
                        catchThrowable(() -> Files.newOutputStream(directory))))
                .noneMatch(ElectionStartException::isTemporary);
    }

    @Test
    void portInUseIsTemporary() throws IOException {
        try (ServerSocket first = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Throwable second =
                    catchThrowable(() -> new ServerSocket(first.getLocalPort(), 1, first.getInetAddress()).close());
            assertThat(ElectionStartException.isTemporary(second)).isTrue();
        }
    }
}
