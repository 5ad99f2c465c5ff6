package dev.regente.sales.database;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;

/**
 * Creates files and directories that only their owner can read, because the database contains
 * {@linkplain dev.regente.sales.domain.Cpf CPFs} and password hashes.
 */
public final class PrivateFiles {
    private PrivateFiles() {}

    /** Creates an empty file, and fails if the file already exists. */
    static void createFile(Path file) throws IOException {
        Files.createFile(file, createAttributes(file, "rw-------"));
    }

    /** Creates a directory and its missing parents. Existing ones stay as they are. */
    public static void createDirectories(Path directory) throws IOException {
        Files.createDirectories(directory, createAttributes(directory, "rwx------"));
    }

    /**
     * Changes the owner of {@code file} to the owner of its parent directory. Otherwise the account that runs the
     * server could not open a file that an administrator wrote. Symbolic links are not followed, because the server's
     * account could otherwise use a link to gain ownership of some other file.
     */
    public static void copyOwnerFromParent(Path file) throws IOException {
        UserPrincipal owner = Files.getOwner(file.toAbsolutePath().getParent());
        FileOwnerAttributeView view =
                Files.getFileAttributeView(file, FileOwnerAttributeView.class, LinkOption.NOFOLLOW_LINKS);
        if (!view.getOwner().equals(owner)) {
            view.setOwner(owner);
        }
    }

    /**
     * Returns whether every user of the machine can enter a directory. The result is always false on file systems
     * without POSIX permissions.
     */
    public static boolean isOpenToOthers(Path directory) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(directory, PosixFileAttributeView.class);
        return view != null && view.readAttributes().permissions().contains(PosixFilePermission.OTHERS_EXECUTE);
    }

    /**
     * Returns the attributes for these permissions. On non-POSIX file systems there are none, and the file inherits the
     * permissions of its parent directory.
     */
    private static FileAttribute<?>[] createAttributes(Path path, String permissions) {
        boolean posix = path.getFileSystem().supportedFileAttributeViews().contains("posix");
        return posix
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }
}
