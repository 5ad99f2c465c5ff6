package dev.regente.election.spring;

import dev.regente.election.schedule.Schedule;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method or a component that only the leader runs. On other nodes a call of the method returns at once and does
 * nothing.
 *
 * <pre>{@code
 * @Scheduled(cron = "0 0 2 * * *", zone = "UTC")
 * @LeaderOnly
 * void nightly() { ... }
 * }</pre>
 *
 * <p>With a {@code cron} or {@code fixedRate} schedule, each {@linkplain Schedule slot} happens once in the whole
 * cluster. A slot that was missed because no node led runs later. {@link dev.regente.election.schedule.ScheduledJob}
 * describes the limits. The slots are stored in the application's database, or in the directory {@code regente.slots}.
 * If the application itself calls the method, it runs at once on the leader, and no slot is recorded.
 *
 * <p>When the application stops, it keeps the leadership until running methods have ended, for at most
 * {@code regente.stop-timeout}.
 *
 * <p>The method must return {@code void} and be called from outside its bean, as with every annotation that Spring
 * intercepts. The method can read its fencing token from {@link CurrentToken}.
 *
 * <p>On the class or the {@code @Bean} method of a {@link org.springframework.context.SmartLifecycle}, it makes the
 * bean a <em>component</em>. A component is started each time this node is elected, stopped completely before a
 * {@linkplain LeadershipTransfer graceful transfer} or shutdown, and stopped at once when the leadership is lost. The
 * annotation's attributes apply only to methods.
 *
 * <p>The start fails for a method that is private, final, static, {@code @Async} or a message listener. These rules hold
 * for less common schedules:
 *
 * <ul>
 *   <li>While the store fails, a {@code fixedDelay} method does not run. Only an instance that has never been able to
 *       use {@code regente_slots}, for lack of the table or the right, runs it without this protection, and logs a
 *       warning.
 *   <li>Spring's first call of a {@code fixedDelay} method usually comes before the election. A method that was
 *       skipped, and has never run in this process, runs once when the instance is elected, unless the instance has
 *       meanwhile followed another leader for a whole delay. So each started process may add one run, as in plain
 *       Spring. The next call comes a whole delay after that run, or after a call that was made again.
 *   <li>A method whose {@code ScheduledTask} you have cancelled gets no first run, and its slots are not caught up
 *       until you schedule it again.
 *   <li>A method with several schedules has slots only if all are {@code cron} or {@code fixedRate} and have the same
 *       {@code initialDelay}. Otherwise the start fails, except with a single peer or a fake election.
 *   <li>A job in a {@code @RefreshScope} bean goes on after a refresh, with its new schedule.
 * </ul>
 *
 * <p>A component's start that outlasts {@code regente.stop-timeout} is interrupted. After the first failed start, the
 * instance is no candidate for two seconds, or for at least half a lease if the instances have no connections to each
 * other. After a second one it goes on leading, so that a broker that is down for all instances does not interrupt the
 * jobs. Components that use the failed bean directly stay stopped. After all components have started, a later failure
 * makes the leader step down again.
 *
 * <p>A failed component is tried again after 1 s, and the pause doubles up to one minute. So is a listener container
 * after a fatal error: Kafka's, for example, when the broker refuses its credentials or the handler throws an
 * {@code Error}. JMS containers report no fatal errors.
 *
 * <p>These rules hold for less common components:
 *
 * <ul>
 *   <li>Other {@code Lifecycle} beans start as they would without Regente. A plain {@code Lifecycle} bean that a
 *       component uses starts on every instance.
 *   <li>If a {@code @Bean} method returns an interface, annotate the method, because it hides the annotation of the
 *       class. Otherwise the start may be refused, and a lazy bean never runs.
 *   <li>If your code stops a listener container just before a transfer, Regente still waits for its handler. The
 *       exception is RabbitMQ's direct container, which does not tell whether a handler still runs.
 *   <li>After a refresh of a {@code @RefreshScope} component, the leader stops the old object and starts the new one.
 *       Spring calls the old object's destroy methods first, so its {@code stop()} must work after them.
 *   <li>A component of the scope {@code prototype} is refused.
 *   <li>{@code context.start()} makes Spring start all listeners, also on a follower. Regente stops them again within
 *       about 100 ms, and warns.
 *   <li>Regente sets a Kafka container's {@code stopImmediate}, so a leader that stops finishes the current record and
 *       leaves the rest of its poll to the next. A dead-letter handler that {@code autoStartDltHandler} has switched
 *       off stays off.
 *   <li>Regente lifts a RabbitMQ container's {@code shutdownTimeout}, so that only {@code regente.stop-timeout} counts.
 *       While a fence refuses the handler, it holds the message and tries it again every few seconds, until the
 *       container stops or the broker's {@code consumer_timeout} is over.
 *   <li>After a fence's refusal a JMS consumer pauses for 5 s, and twice as long after each further one.
 *   <li>A fence's refusal bypasses the listener's {@code errorHandler} and your retries. If the handler catches it,
 *       Regente only logs a possible loss.
 * </ul>
 */
@Target({ElementType.METHOD, ElementType.TYPE, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
public @interface LeaderOnly {
    /**
     * The name under which the slots of the job are stored, the same on all nodes. By default {@code Class.method}, or
     * {@code bean.method} if several beans would get the same name. May contain {@code ${...}}.
     *
     * <p>Names should differ in more than case and accents, which MySQL and MariaDB ignore. Otherwise the start warns,
     * or fails if one of the jobs has {@code exactlyOnce}.
     *
     * <p>The bean's name is usually used for {@code @Lazy} and {@code @RefreshScope} beans too.
     */
    String name() default "";

    /**
     * The job group of a scheduled method. By default the application's leader runs every job. Each group instead has
     * its own leader, elected among the instances that schedule one of its jobs, and the groups are spread over the
     * instances. The name has at most 30 characters of {@code a-z}, {@code 0-9} and {@code -}, and may contain {@code
     * ${...}}.
     *
     * <p>The application's {@code LeaderElection} bean does not tell who leads a group, so take the job's fencing token
     * from {@link CurrentToken}. If there is neither a database nor Kubernetes, or if the application supplies its own
     * election bean, the application's leader runs all groups.
     *
     * <p>Instances even out the number of groups that they lead, and all work without a group counts as one. A group
     * moves between two runs, within about four leases; with a {@code SlotStore} of your own, only if that overrides
     * {@code keepsRunsApart()}. A witness takes only a group that has had no leader for three leases, and an observer is
     * a candidate like any voter. After a graceful shutdown a group has a new leader within a third of a lease, and
     * after a crash one lease later. Groups elect at the level {@code leased}, without a port.
     */
    String group() default "";

    /**
     * Whether the database writes of each slot are committed exactly once. Regente then calls the method in a
     * transaction of the application's transaction manager, and marks the slot as done in that transaction; a plain
     * {@code @Transactional} on the method joins it. Every exception rolls back. A failed or interrupted slot is tried
     * again with a growing pause, and the later slots wait.
     *
     * <p>Effects outside that transaction, such as a mail or a {@code REQUIRES_NEW} transaction, happen again with each
     * attempt. Startup fails if the guarantee cannot be given, for example without a {@code cron} or
     * {@code fixedRate} schedule.
     *
     * <p>With {@code @Retryable} or similar advice, each attempt has its own transaction and persistence context, and
     * the successful one commits with the slot. If a {@code @Recover} method ignores the last failure, the slot is done
     * without any writes of the attempts. A transaction timeout counts for each attempt, but from the second one on it
     * does not limit Hibernate's loading and flushing.
     *
     * <p>If the method catches an error that has ended the transaction, such as a deadlock, the run fails and is
     * repeated. Regente notices a statement that commits by itself by a row {@code regente-attempt-...} in
     * {@code regente_slots}.
     */
    boolean exactlyOnce() default false;

    /**
     * The maximum number of missed slots that are run late, for example after a time without a leader. The newest
     * missed slots run, and older ones are dropped. The default, -1, means 1 for an ordinary job and 10,000 for an
     * {@link #exactlyOnce} job.
     */
    int catchUp() default -1;

    /**
     * Whether to repeat a run that was interrupted, or whose write a guard refused because of an outdated fencing
     * token. By default such a run is not repeated.
     */
    boolean repeatInterrupted() default false;

    /**
     * How long the next run waits if the previous run has not finished and its instance has stopped sending heartbeats,
     * such as {@code 2m}; by default 30 s. This does not limit how long a run may take on a healthy instance, but a
     * longer run of a {@code fixedDelay} method is logged, because it may hang. May
     * contain {@code ${...}}.
     *
     * @see dev.regente.election.schedule.ScheduledJob#silenceLimit
     */
    String silenceLimit() default "";
}
