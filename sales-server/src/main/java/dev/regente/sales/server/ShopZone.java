package dev.regente.sales.server;

import dev.regente.election.platform.AtomicFiles;
import dev.regente.sales.database.DatabaseException;
import dev.regente.sales.database.SalesDataReader;
import dev.regente.sales.database.SalesView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Determines the time zone in which a starting node dates sales, and makes the data remember it. The zone is in the
 * database, and so in each backup. The log does not have it, so a file keeps it for a database that is rebuilt.
 */
record ShopZone(NodeSettings settings, SalesDataReader database) {
    private static final String FILE = "zone";
    /** The default of the releases up to 0.14, which stored no zone. */
    private static final ZoneId OF_EARLIER_RELEASES = ZoneId.of("America/Sao_Paulo");

    /** Returns the zone once it is on disk. Blocks, and must be called before the node applies a log entry. */
    ZoneId determineAndStore(Consumer<String> storeInDatabase) throws StartException {
        try {
            ZoneId zone = settings.zone != null ? settings.zone : determineDefault();
            if (!database.read(SalesView::findZone).equals(Optional.of(zone.getId()))) {
                storeInDatabase.accept(zone.getId());
            }
            if (settings.store == null && !readFile().equals(Optional.of(zone.getId()))) {
                writeFile(zone);
            }
            return zone;
        } catch (IOException e) {
            String message = "cannot keep the time zone in " + file() + ": " + DatabaseException.describeReason(e);
            throw new StartException(message, e);
        }
    }

    private ZoneId determineDefault() throws IOException, StartException {
        // The index is read first: another node stores the zone in a shared database before it writes an entry.
        boolean isUsed = database.appliedIndex() > 0;
        Optional<String> stored = database.read(SalesView::findZone);
        if (stored.isEmpty()) {
            stored = readFile();
        }
        if (stored.isPresent()) {
            return parse(stored.get());
        }
        if (isUsed || (settings.store == null && hasLogEntries())) {
            return OF_EARLIER_RELEASES;
        }
        if (settings.http.isLocalOnly()) {
            return ZoneId.systemDefault();
        }
        throw new StartException(
                "the option --zone is missing: this node has no data yet, so it does not know on which day a sale"
                        + " falls. Name the shop's time zone, as in --zone=Europe/Lisbon. A shop that began with 0.14"
                        + " or earlier without that option has --zone=" + OF_EARLIER_RELEASES,
                null);
    }

    private static ZoneId parse(String stored) throws StartException {
        try {
            return ZoneId.of(stored);
        } catch (DateTimeException e) {
            throw new StartException(
                    "this Java does not know the shop's time zone '" + stored + "'. Update Java, or set --zone", e);
        }
    }

    private boolean hasLogEntries() {
        try {
            return UnappliedEntries.readLog(settings.data).lastIndex() > 0;
        } catch (IOException e) {
            // The start of the election reports a damaged log.
            return false;
        }
    }

    private Path file() {
        return settings.data.resolve(FILE);
    }

    private Optional<String> readFile() throws IOException {
        return Files.exists(file()) ? Optional.of(Files.readString(file()).strip()) : Optional.empty();
    }

    private void writeFile(ZoneId zone) throws IOException {
        Path draft = settings.data.resolve(FILE + ".part");
        Files.deleteIfExists(draft);
        Files.createFile(draft, AtomicFiles.createPermissionAttributes(draft, "rw-------"));
        Files.writeString(draft, zone.getId() + "\n", StandardOpenOption.WRITE, StandardOpenOption.SYNC);
        AtomicFiles.replace(draft, file());
        AtomicFiles.makeDurable(settings.data);
    }
}
