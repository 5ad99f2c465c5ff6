package dev.regente.election.net;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.Set;

/** Reads small files that hold secrets or certificates. */
public final class SecretFile {
    private static final int MAX_BYTES = 256 * 1024;
    private static final Set<PosixFilePermission> OWNER = EnumSet.of(
            PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE, PosixFilePermission.OWNER_EXECUTE);

    private SecretFile() {}

    /**
     * Reads a password: the first line of a file that other users must not be able to read.
     *
     * @param what how error messages refer to the file, such as {@code "the password"}
     */
    public static String readFirstLine(String what, Path file) throws CredentialException {
        return new String(readPrivate(what, file), StandardCharsets.UTF_8)
                .lines()
                .findFirst()
                .orElse("");
    }

    /**
     * Reads the whole file, without checking its permissions.
     *
     * @param what how error messages refer to the file, such as {@code "the key file"}
     */
    static byte[] read(String what, Path file) throws CredentialException {
        if (Files.isDirectory(file)) {
            throw new CredentialException(what + " " + file + " cannot be read: it is a directory");
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new CredentialException(what + " " + file + " has more than " + MAX_BYTES + " bytes");
            }
            return bytes;
        } catch (NoSuchFileException e) {
            throw new CredentialException(what + " " + file + " does not exist", e);
        } catch (AccessDeniedException e) {
            throw new CredentialException(
                    what + " " + file + " cannot be read by " + System.getProperty("user.name") + ": permission denied",
                    e);
        } catch (IOException e) {
            throw new CredentialException(what + " " + file + " cannot be read: " + e.getMessage(), e);
        }
    }

    /**
     * Reads the whole file, and throws if other users can read or change it. On file systems without POSIX permissions
     * that check is skipped.
     */
    static byte[] readPrivate(String what, Path file) throws CredentialException {
        byte[] bytes = read(what, file);
        try {
            Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(file);
            boolean ownedByRoot = Integer.valueOf(0).equals(Files.getAttribute(file, "unix:uid"));
            if (isOpenToOthers(permissions, ownedByRoot)) {
                throw new CredentialException(what + " " + file + " is open to other users ("
                        + PosixFilePermissions.toString(permissions) + "): "
                        + formatAdvice(file, Files.getOwner(file).getName(), System.getProperty("user.name"))
                        + ". If chmod changes nothing, as on a Windows drive in WSL or Docker Desktop, first move the"
                        + " file to a Linux file system, such as your home directory");
            }
        } catch (UnsupportedOperationException | IllegalArgumentException e) {
            // This file system has no POSIX permissions, so the check is skipped, as docs/library/security.md
            // describes.
            return bytes;
        } catch (IOException e) {
            throw new CredentialException(what + " " + file + " cannot be read: " + e.getMessage(), e);
        }
        return bytes;
    }

    /**
     * Returns whether other users can read or change the file. As an exception, read permission for the group is
     * accepted if the file belongs to root, because Kubernetes ({@code fsGroup}) and systemd ({@code LoadCredential=})
     * pass secrets to a service in this way.
     */
    static boolean isOpenToOthers(Set<PosixFilePermission> permissions, boolean ownedByRoot) {
        return permissions.stream()
                .anyMatch(each -> !OWNER.contains(each) && !(ownedByRoot && each == PosixFilePermission.GROUP_READ));
    }

    /**
     * Returns advice on how to fix the permissions of the file. If the file belongs to another user, the advice
     * includes {@code chown}, because {@code chmod 600} alone would lock out this process.
     */
    static String formatAdvice(Path file, String owner, String user) {
        if (owner.equals(user)) {
            return "allow only its owner, with chmod 600 " + file;
        }
        return "it belongs to " + owner + "; give it to the user who runs this, with chown, and then chmod 600 " + file
                + " (in Kubernetes: set fsGroup, and defaultMode 0440 for the volume)";
    }
}
