package dev.regente.election.register;

import dev.regente.election.jdbc.TablePlace;
import dev.regente.election.tcp.Address;
import java.time.Duration;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * How a candidate uses the database.
 *
 * @param address the address for the others; null if it follows from where this node listens
 * @param hasPort whether this node listens, and connects to the others
 * @param interval the time between two heartbeats in the table of candidates
 */
public record RegisterSettings(
        DataSource database, TablePlace place, @Nullable Address address, boolean hasPort, Duration interval) {}
