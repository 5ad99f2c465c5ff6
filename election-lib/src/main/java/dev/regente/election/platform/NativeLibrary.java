package dev.regente.election.platform;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * Loads a native library that a driver unpacks from its jar. Left to itself, a driver fails where the temporary
 * directory is mounted {@code noexec}, and leaves a copy of the library behind whenever the process is killed.
 * Thread-safe.
 */
public final class NativeLibrary {
    private static final Log LOG = Log.of(NativeLibrary.class);
    private static final String PREFIX = "regente-native-";
    /** After this time, the process that has unpacked a library has loaded it. */
    private static final Duration ABANDONED_AFTER = Duration.ofMinutes(10);

    private final String property;
    private final Callable<?> loader;
    private boolean isLoaded;

    /**
     * Describes a library, without loading it.
     *
     * @param property the system property that tells the driver where to unpack the library
     * @param loader makes the driver unpack and load the library
     */
    public NativeLibrary(String property, Callable<?> loader) {
        this.property = property;
        this.loader = loader;
    }

    /**
     * Loads the library unless it is loaded, from the first of these that allows programs to run: the temporary
     * directory, {@code data}, its parent, and the user's home. The unpacked file is deleted at once.
     *
     * @throws IOException if none of them does, or the driver fails
     */
    public synchronized void load(Path data) throws IOException {
        if (isLoaded) {
            return;
        }
        List<Path> places = Stream.of(
                        Path.of(System.getProperty(property, System.getProperty("java.io.tmpdir"))),
                        data.toAbsolutePath(),
                        data.toAbsolutePath().getParent(),
                        new File(System.getProperty("user.home")).toPath())
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        for (Path place : places) {
            if (tryLoadFrom(place)) {
                isLoaded = true;
                return;
            }
        }
        throw new IOException("cannot load a native library, because each of " + places + " is mounted noexec or is"
                + " not writable: name another directory with REGENTE_JAVA_OPTS=-D" + property + "=DIRECTORY");
    }

    private boolean tryLoadFrom(Path place) throws IOException {
        Path directory;
        try {
            directory = Files.createTempDirectory(place, PREFIX);
        } catch (IOException e) {
            LOG.debug("cannot unpack a native library into {}", place, e);
            return false;
        }
        String chosen = System.setProperty(property, directory.toString());
        try {
            deleteAbandoned(place, Files.getOwner(directory));
            Path probe = directory.resolve("probe");
            if (!Files.isExecutable(
                    Files.createFile(probe, AtomicFiles.createPermissionAttributes(probe, "rwx------")))) {
                return false;
            }
            loader.call();
            return true;
        } catch (Exception e) {
            throw new IOException("cannot load a native library from " + place + ": " + e.getMessage(), e);
        } finally {
            if (chosen == null) {
                System.clearProperty(property);
            } else {
                System.setProperty(property, chosen);
            }
            tryDelete(directory.toFile());
        }
    }

    /** Deletes what earlier processes have left: Windows does not delete a library while it is loaded. */
    private static void deleteAbandoned(Path place, UserPrincipal user) {
        File[] found = place.toFile().listFiles((parent, name) -> name.startsWith(PREFIX));
        for (File directory : found == null ? new File[0] : found) {
            if (System.currentTimeMillis() - directory.lastModified() > ABANDONED_AFTER.toMillis()
                    && isDirectoryOf(user, directory.toPath())) {
                tryDelete(directory);
            }
        }
    }

    /** In a shared directory, another user could put a link to any directory in the place of one of their own. */
    private static boolean isDirectoryOf(UserPrincipal user, Path directory) {
        try {
            return Files.getOwner(directory, LinkOption.NOFOLLOW_LINKS).equals(user)
                    && Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS);
        } catch (IOException e) {
            return false;
        }
    }

    private static void tryDelete(File directory) {
        File[] files = directory.listFiles();
        Stream.of(files == null ? new File[0] : files).forEach(File::delete);
        if (!directory.delete()) {
            LOG.debug("{} is in use, so a later start deletes it", directory);
        }
    }
}
