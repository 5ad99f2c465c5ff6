package dev.regente.examples.kit.server;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Restricts a server's files to their owner, because they contain personal data such as names, mails and balances. */
public final class DataFiles {
    private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rwx------");

    private DataFiles() {}

    /**
     * Creates a directory that only its owner can access. The permissions of an existing directory are left unchanged,
     * because it may also hold files that do not belong to the server.
     */
    public static Path createDirectory(Path directory) throws IOException {
        if (Files.isDirectory(directory)) {
            return directory;
        }
        try {
            createDirectory(directory.toAbsolutePath().getParent());
            return restrictToOwner(Files.createDirectories(directory));
        } catch (FileSystemException e) {
            throw new IOException("the directory " + directory + " cannot be created", e);
        }
    }

    /** Creates a file that only its owner can access, or restricts an existing one. */
    public static Path createOrRestrictFile(Path file) throws IOException {
        try {
            return restrictToOwner(Files.createFile(file));
        } catch (FileAlreadyExistsException e) {
            return restrictToOwner(file);
        }
    }

    /** Removes all permissions of the group and of other users. Does nothing if the path does not exist. */
    public static Path restrictToOwner(Path path) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(path, PosixFileAttributeView.class);
        if (view != null && Files.exists(path)) {
            Set<PosixFilePermission> permissions = view.readAttributes().permissions();
            if (permissions.retainAll(OWNER_ONLY)) {
                try {
                    view.setPermissions(permissions);
                } catch (FileSystemException e) {
                    // The file belongs to another user, so this process cannot change its permissions. Leave them as
                    // they are.
                    return path;
                }
            }
        }
        return path;
    }
}
