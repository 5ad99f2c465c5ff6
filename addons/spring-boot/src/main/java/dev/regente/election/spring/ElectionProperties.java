package dev.regente.election.spring;

import dev.regente.election.Algorithm;
import dev.regente.election.Safety;
import dev.regente.election.spring.internal.config.NodeSettings;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The starter's configuration properties, which have the prefix {@code regente}.
 *
 * @param cluster Name of the cluster. Nodes of other clusters are refused. With a database or Kubernetes, it defaults to spring.application.name.
 * @param node Number of this node in the list of peers. Defaults to the number of the peer whose host name is that of this machine or pod (HOSTNAME), or to 1 if no peer matches.
 * @param instanceName Name by which people know this instance, in the log and the actuator. Defaults to the name of the pod or host.
 * @param peers List of all nodes, which must be identical on every node, such as 1=10.0.0.1:7101,2=10.0.0.2:7101,3=10.0.0.3:7101. Not needed with a database or Kubernetes.
 * @param bind Address to listen on, if it is not this node's address in the list of peers. With a database, the default is any free port.
 * @param advertise Address of this application, which the other nodes can pass on to their clients while this node leads, such as https://orders-2.example.org:8443. On Kubernetes this needs regente.key.
 * @param data Directory for the durable records of this node, such as its votes. Required with more than one peer.
 * @param database Whether the leader is elected through a lease in the application's database. Up to 64 instances can then take part, and they need no node numbers, list of peers or data directories.
 * @param safety Guarantee against two simultaneous leaders: classic, tokens or leased.
 * @param algorithm Algorithm that chooses the candidate: bully or ring.
 * @param heartbeat Time between two heartbeats of a leader.
 * @param timeout Time without a heartbeat after which a leader is suspected. A leader survives only a pause that is shorter than both the timeout and the lease.
 * @param lease Duration of the leader's lease, at the safety level leased. If it is not set, it is at least six fifths of the timeout, and at least 3600ms with a database and 15s with Kubernetes.
 * @param key File with the key that the nodes share, which the command "regente key" creates.
 * @param insecure Whether nodes on other machines may take part without a key.
 * @param slots Directory in which the runs of scheduled jobs are recorded, if all nodes run on one machine. By default the runs are recorded in the application's database.
 * @param stopTimeout How long a shutdown or transfer waits for @LeaderOnly work, and how long a component may take to start.
 * @param reachableAt Address at which other instances reach this instance, such as orders-1.example.org:7101, if it differs from the address that this instance listens on. Applies with a database or Kubernetes.
 * @param openPort Whether instances that use a database also open a port and connect to each other. If they do not, a killed leader is noticed only when its lease expires.
 * @param schema Schema that holds Regente's tables (on MySQL, the database). Defaults to the schema of the first connection.
 * @param createTables Whether missing tables are created at the start. Switch it off if Flyway or Liquibase creates them.
 */
@ConfigurationProperties("regente")
public record ElectionProperties(
        @DefaultValue(NodeSettings.DEFAULT_CLUSTER) String cluster,
        @DefaultValue("1") int node,
        @Nullable String instanceName,
        @Nullable String peers,
        @DefaultValue("false") boolean database,
        @Nullable String bind,
        @Nullable String advertise,
        @Nullable Path data,
        @DefaultValue("leased") Safety safety,
        @DefaultValue("bully") Algorithm algorithm,
        @DefaultValue("100ms") Duration heartbeat,
        @DefaultValue("500ms") Duration timeout,
        @DefaultValue("600ms") Duration lease,
        @Nullable Path key,
        @DefaultValue("false") boolean insecure,
        @Nullable Path slots,
        @DefaultValue(NodeSettings.DEFAULT_STOP_TIMEOUT) Duration stopTimeout,
        @Nullable String reachableAt,
        @DefaultValue("true") boolean openPort,
        @Nullable String schema,
        @DefaultValue("true") boolean createTables) {}
