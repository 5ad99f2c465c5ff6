package dev.regente.election.spring.internal.config;

import dev.regente.election.spring.LeaderOnly;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.core.env.Environment;

/**
 * Reads {@code regente.*} properties directly from the environment. This is needed where the {@code ElectionProperties}
 * bean does not exist, where a default depends on other properties, and where Spring Boot's conversion would give the
 * wrong value.
 */
public record NodeSettings(Environment environment) {
    public static final String DEFAULT_CLUSTER = "application";
    public static final String DEFAULT_STOP_TIMEOUT = "30s";

    /**
     * Returns the value of a property as a path in the file system. Spring Boot's own conversion is not used for a
     * plain name such as {@code data}, because it would prefer a directory of that name on the class path.
     *
     * @param bound the value as Spring Boot has converted it, which is returned if the property is not set or has a
     *     prefix such as {@code classpath:}
     */
    @Nullable
    public Path resolvePath(String property, @Nullable Path bound) {
        String text = environment.getProperty(property);
        return text == null || text.isEmpty() || text.matches("[a-z]{2,}:.*") ? bound : Path.of(text);
    }

    /** Returns whether the leader's lease is kept in the application's database. */
    public boolean usesDatabase() {
        return read("regente.database", Boolean.class).orElse(false);
    }

    /** Returns whether the leader's lease is kept in a Kubernetes Lease. */
    public boolean usesKubernetes() {
        return read("regente.kubernetes", Boolean.class).orElse(false);
    }

    /** Returns whether a database or Kubernetes decides who leads, instead of a majority of peers. */
    public boolean usesLeaseStore() {
        return usesDatabase() || usesKubernetes();
    }

    /**
     * Returns whether the properties ask for an election, through a database, Kubernetes or a list of peers. An empty
     * {@code regente.peers} counts as not set, so that a profile can switch the election off.
     */
    public boolean hasElection() {
        return usesLeaseStore() || !peers().isBlank();
    }

    /**
     * Returns the peers as a comma-separated string, which is empty if there are none. In YAML they may also be a list.
     */
    public String peers() {
        return String.join(",", readList("regente.peers"));
    }

    /** Returns how long a stop of the application waits for running {@link LeaderOnly} methods. */
    public Duration stopTimeout() {
        return read("regente.stop-timeout", Duration.class).orElse(DurationStyle.detectAndParse(DEFAULT_STOP_TIMEOUT));
    }

    /** Returns the directory in which slots are recorded, or null if it is not set. */
    @Nullable
    public Path slotsDirectory() {
        return resolvePath("regente.slots", read("regente.slots", Path.class).orElse(null));
    }

    /** Reads a property with Spring Boot's binder, whose error message names the property if the value is invalid. */
    public <T> Optional<T> read(String property, Class<T> type) {
        return Optional.ofNullable(Binder.get(environment).bind(property, type).orElse(null));
    }

    /** Reads a list, which may also be given as one text with commas; empty if it is not set. */
    public List<String> readList(String property) {
        return Binder.get(environment)
                .bind(property, Bindable.listOf(String.class))
                .orElse(List.of());
    }

    /**
     * Returns the name of the cluster, which is {@code regente.cluster} if that is set. With a database or Kubernetes
     * the default is {@code spring.application.name}, and startup fails if that is missing too: applications that share
     * a lease store need different names, or they would take part in the same election. Otherwise the default is {@link
     * #DEFAULT_CLUSTER}.
     */
    public String clusterName() {
        String given = environment.getProperty("regente.cluster");
        if (given != null || !usesLeaseStore()) {
            return given == null ? DEFAULT_CLUSTER : given;
        }
        String application = environment.getProperty("spring.application.name", "");
        if (application.isBlank()) {
            throw new SettingException(
                    usesDatabase()
                            ? "regente.database=true needs a name that distinguishes this application from others in the same database"
                            : "regente.kubernetes=true needs a name that distinguishes this application from others in the same namespace",
                    "set spring.application.name, or regente.cluster");
        }
        return application;
    }

    /**
     * Returns the name that distinguishes this application from others in the same database. That is the name of its
     * cluster, unless it is the default, which applications with {@code regente.peers} may share.
     */
    public String distinctName(String cluster) {
        return cluster.equals(DEFAULT_CLUSTER) ? environment.getProperty("spring.application.name", cluster) : cluster;
    }

    /**
     * Returns the file that a property names: in the file system if it exists there, otherwise as Spring Boot has bound
     * it, which may be on the class path.
     */
    @Nullable
    public Path resolveFile(String property, @Nullable Path bound) {
        Path path = resolvePath(property, bound);
        return path != null && !Files.exists(path) ? bound : path;
    }

    /**
     * Returns the number of this node: {@code regente.node}, or else the number of the peer whose host is this machine
     * or pod, or else 1.
     */
    public String nodeNumber() {
        String host = environment.getProperty("HOSTNAME", "");
        String given = environment.getProperty("regente.node");
        if (given != null || host.isEmpty()) {
            return given == null ? "1" : given.strip();
        }
        for (String peer : peers().split(",")) {
            String[] parts = peer.split("=", 2);
            String address = parts[parts.length - 1].strip();
            if (address.startsWith(host + ".") || address.startsWith(host + ":")) {
                return parts[0].strip();
            }
        }
        return "1";
    }
}
