package dev.regente.election.spring;

import dev.regente.election.Algorithm;
import dev.regente.election.Safety;
import dev.regente.election.spring.internal.config.NodeSettings;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.convert.DurationStyle;

/**
 * The properties {@code regente.*}.
 *
 * @param cluster Name of the cluster. Nodes of other clusters are refused. With a database: spring.application.name, unless set.
 * @param node Number of this node in the list of peers. Without it, the peer whose host has the name of this machine or pod (HOSTNAME); else 1.
 * @param peers All nodes, the same text on each: 1=10.0.0.1:7101,2=10.0.0.2:7101,3=10.0.0.3:7101. Not needed with a database or Kubernetes.
 * @param bind Address to listen on, if it is not this node's address in the list of peers. With a database: any free port.
 * @param advertise Address of this application for callers of other nodes, such as https://orders-2.example.org:8443.
 * @param data Directory for the durable records of this node, such as its votes. Without it the node stores nothing, and tokens can repeat after restarts.
 * @param database Whether the application's database confirms leaders. Up to 64 instances then take part, without numbers, peers and directories.
 * @param safety Guarantee against two simultaneous leaders: classic, tokens or leased.
 * @param algorithm Algorithm that chooses the candidate: bully or ring.
 * @param heartbeat Time between two heartbeats of a leader.
 * @param timeout Time without a heartbeat after which a leader is suspected.
 * @param lease How long a voter supports a leader, at the level leased. Unless set: 3s with a database, 15s with Kubernetes.
 * @param key File with the key that the nodes share, as the command "regente key" makes it.
 * @param insecure Whether nodes on other machines may take part without a key.
 * @param slots Directory for the slots of scheduled jobs, where all nodes run on one machine. Otherwise they are kept in the application's database.
 * @param stopTimeout How long a shutdown or transfer waits for @LeaderOnly work, and how long a component may take to start.
 * @param reachableAt With a database: address at which other instances reach this one, if it is not the one it listens on, such as orders-1.example.org:7101.
 * @param openPort With a database: whether instances listen and connect to each other. Without that, a killed leader is noticed only when its lease is over.
 * @param schema Schema of Regente's tables (on MySQL: database). Without it, that of the first connection.
 * @param createTables Whether missing tables are created at the start. Switch it off if Flyway or Liquibase creates them.
 */
@ConfigurationProperties("regente")
public record ElectionProperties(
        @DefaultValue(NodeSettings.DEFAULT_CLUSTER) String cluster,
        @DefaultValue("1") int node,
        @Nullable String peers,
        @DefaultValue("false") boolean database,
        @Nullable String bind,
        @Nullable String advertise,
        @Nullable Path data,
        @DefaultValue("leased") Safety safety,
        @DefaultValue("bully") Algorithm algorithm,
        @DefaultValue("100ms") Duration heartbeat,
        @DefaultValue("500ms") Duration timeout,
        @DefaultValue("500ms") Duration lease,
        @Nullable Path key,
        @DefaultValue("false") boolean insecure,
        @Nullable Path slots,
        @DefaultValue(NodeSettings.DEFAULT_STOP_TIMEOUT) Duration stopTimeout,
        @Nullable String reachableAt,
        @DefaultValue("true") boolean openPort,
        @Nullable String schema,
        @DefaultValue("true") boolean createTables) {

    /** Creates the properties. */
    @ConstructorBinding
    public ElectionProperties {}

    /** Creates the properties with the defaults for the port and the tables of a database. */
    public ElectionProperties(
            String cluster,
            int node,
            @Nullable String peers,
            boolean database,
            @Nullable String bind,
            @Nullable String advertise,
            @Nullable Path data,
            Safety safety,
            Algorithm algorithm,
            Duration heartbeat,
            Duration timeout,
            Duration lease,
            @Nullable Path key,
            boolean insecure,
            @Nullable Path slots,
            Duration stopTimeout) {
        this(
                cluster,
                node,
                peers,
                database,
                bind,
                advertise,
                data,
                safety,
                algorithm,
                heartbeat,
                timeout,
                lease,
                key,
                insecure,
                slots,
                stopTimeout,
                null,
                true,
                null,
                true);
    }

    /** Creates the properties with the default time for a stop. */
    public ElectionProperties(
            String cluster,
            int node,
            String peers,
            @Nullable String bind,
            @Nullable String advertise,
            @Nullable Path data,
            Safety safety,
            Algorithm algorithm,
            Duration heartbeat,
            Duration timeout,
            Duration lease,
            @Nullable Path key,
            boolean insecure,
            @Nullable Path slots) {
        this(
                cluster,
                node,
                peers,
                false,
                bind,
                advertise,
                data,
                safety,
                algorithm,
                heartbeat,
                timeout,
                lease,
                key,
                insecure,
                slots,
                DurationStyle.detectAndParse(NodeSettings.DEFAULT_STOP_TIMEOUT));
    }
}
