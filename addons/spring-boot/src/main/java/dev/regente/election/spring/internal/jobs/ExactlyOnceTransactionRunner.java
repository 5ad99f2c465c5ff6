package dev.regente.election.spring.internal.jobs;

import static dev.regente.election.spring.internal.config.SettingException.exactlyOnceImpossible;

import dev.regente.election.schedule.JdbcSlots;
import dev.regente.election.schedule.OpenSlot;
import dev.regente.election.schedule.Schedule;
import dev.regente.election.schedule.ScheduledJob;
import dev.regente.election.spring.LeaderOnly;
import dev.regente.election.spring.internal.database.ApplicationDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.annotation.BeanFactoryAnnotationUtils;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.annotation.TransactionManagementConfigurer;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.ResourceHolderSupport;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.StringUtils;

/**
 * Runs a {@link LeaderOnly#exactlyOnce} method in a transaction of the application's transaction manager. The same
 * transaction marks the {@linkplain Schedule slot} as done.
 */
@SuppressWarnings("ReferenceEquality") // Spring's objects are compared by identity
final class ExactlyOnceTransactionRunner implements ScheduledJob.CommittingWork {
    /**
     * The timeout of a transaction that stays open during the pause before a retry. It is longer than any such pause,
     * yet small enough for all JDBC drivers to accept.
     */
    private static final int WAITING_TIMEOUT_SECONDS = 24 * 60 * 60;

    private final LeaderOnlyMethod method;
    private final PlatformTransactionManager manager;
    private final TransactionDefinition definition;
    /** The manager's own {@code DataSource} object, which is the key under which it binds connections to threads. */
    private final DataSource database;

    /**
     * Prepares the transactions for {@code method}. Fails startup unless the method's writes and the record of its run
     * can be committed in one transaction.
     */
    ExactlyOnceTransactionRunner(LeaderOnlyMethod method, JdbcSlots slots, BeanFactory beans) {
        this.method = method;
        this.manager = findManager(beans);
        this.definition = findDefinition(beans);
        // Read "dataSource" by reflection: the JDBC, JPA and Hibernate managers all have it, but share no type that
        // declares it.
        BeanWrapper properties = new BeanWrapperImpl(manager);
        if (!(properties.isReadableProperty("dataSource")
                        && properties.getPropertyValue("dataSource") instanceof DataSource own)
                || unwrap(own) != unwrap(slots.database())) {
            throw exactlyOnceImpossible(
                    method.name(),
                    "the transaction manager " + manager.getClass().getSimpleName()
                            + " does not manage the DataSource in which runs are recorded",
                    "mark a JDBC or JPA transaction manager of that DataSource as @Primary");
        } else if (ApplicationDatabase.isRouting(own)) {
            throw exactlyOnceImpossible(
                    method.name(),
                    "the DataSource is a routing one, so the job's writes and the record of its run may go to"
                            + " different databases",
                    "mark a DataSource that does not route, and its transaction manager, as @Primary");
        }
        this.database = own;
    }

    private PlatformTransactionManager findManager(BeanFactory beans) {
        TransactionManagementConfigurer configurer =
                beans.getBeanProvider(TransactionManagementConfigurer.class).getIfUnique();
        TransactionManager usual = configurer == null
                ? beans.getBeanProvider(PlatformTransactionManager.class).getIfUnique()
                : configurer.annotationDrivenTransactionManager();
        if (usual instanceof PlatformTransactionManager found) {
            return found;
        }
        throw exactlyOnceImpossible(
                method.name(),
                "the application has no transaction manager, or several",
                "add spring-boot-starter-jdbc or -data-jpa, or mark one manager as @Primary");
    }

    /**
     * Returns the transaction settings from {@code @Transactional} on the method or its class, or the defaults if there
     * is none.
     */
    private TransactionDefinition findDefinition(BeanFactory beans) {
        TransactionAttribute declared = beans.getBeanProvider(TransactionAttributeSource.class).stream()
                .map(source -> source.getTransactionAttribute(
                        method.method(), method.target().getClass()))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
        if (declared == null) {
            return TransactionDefinition.withDefaults();
        }
        String qualifier = declared.getQualifier();
        String why = null;
        if (declared.isReadOnly()) {
            why = "is read-only, so the run cannot be recorded in it";
        } else if (declared.getPropagationBehavior() != TransactionDefinition.PROPAGATION_REQUIRED) {
            why = "has a propagation other than REQUIRED";
        } else if (StringUtils.hasText(qualifier)
                && BeanFactoryAnnotationUtils.qualifiedBeanOfType(beans, TransactionManager.class, qualifier)
                        != manager) {
            why = "names a transaction manager other than the application's default one: " + qualifier;
        }
        if (why != null) {
            throw exactlyOnceImpossible(
                    method.name(), "its @Transactional " + why, "give the method a plain @Transactional");
        }
        return declared;
    }

    private static Object unwrap(Object database) {
        Object inner = database instanceof DelegatingDataSource outer
                ? outer.getTargetDataSource()
                : AopProxyUtils.getSingletonTarget(database);
        return inner == null ? database : unwrap(inner);
    }

    @Override
    public void run(OpenSlot slot) throws Exception {
        method.runSlot(slot.time(), slot.token(), new Attempts(slot)::runAndCommit);
    }

    private int resolveTimeoutSeconds() {
        return definition.getTimeout() == TransactionDefinition.TIMEOUT_DEFAULT
                        && manager instanceof AbstractPlatformTransactionManager withDefault
                ? withDefault.getDefaultTimeout()
                : definition.getTimeout();
    }

    /**
     * Returns the settings for the transaction of a retry. That transaction begins right after the failed attempt, and
     * so before the pause that precedes the retry. The pause must not use up the transaction's timeout, and Hibernate
     * does not allow a deadline to be extended later. So the transaction begins with a very long timeout, which {@link
     * #restartTimeout} shortens when the retry starts.
     */
    private TransactionDefinition createDefinitionForRetry() {
        DefaultTransactionDefinition waiting = new DefaultTransactionDefinition(definition);
        if (resolveTimeoutSeconds() != TransactionDefinition.TIMEOUT_DEFAULT) {
            waiting.setTimeout(WAITING_TIMEOUT_SECONDS);
        }
        return waiting;
    }

    /**
     * Restarts the timeout of the current transaction. Beginning a new transaction instead would lose the writes that
     * AOP advice has already made in the current one.
     */
    private void restartTimeout() {
        if (resolveTimeoutSeconds() == TransactionDefinition.TIMEOUT_DEFAULT) {
            return;
        }
        for (Object resource :
                TransactionSynchronizationManager.getResourceMap().values()) {
            if (resource instanceof ResourceHolderSupport holder && holder.hasTimeout()) {
                holder.setTimeoutInSeconds(resolveTimeoutSeconds());
            }
        }
    }

    /**
     * The transactions of one slot. Advice such as {@code @Retryable} may call the method several times, so a failed
     * call is rolled back at once, and a new transaction begins for whatever that advice does next.
     */
    private final class Attempts {
        private final OpenSlot slot;
        private final Thread thread = Thread.currentThread();
        /** The current transaction, or null between two transactions. */
        private @Nullable TransactionStatus status;
        /** The error that prevented a new transaction from beginning after a failed attempt, or null. */
        private @Nullable Exception retryBlocker;

        Attempts(OpenSlot slot) {
            this.slot = slot;
        }

        @Nullable
        Object runAndCommit() throws Exception {
            try {
                beginTransaction(definition);
                method.invokeFromJob(call -> AttemptInvocation.proceed((ProxyMethodInvocation) call, this::runAttempt));
                checkMayContinue();
                // Register this callback after those of the method, so that the row that records the run is locked as
                // briefly as possible.
                TransactionSynchronizationManager.registerSynchronization(
                        new MarkDoneCallback(slot, getConnection(), status));
            } catch (Throwable e) {
                try {
                    rollBack();
                } catch (RuntimeException alsoFailed) {
                    e.addSuppressed(alsoFailed);
                }
                throw e;
            }
            manager.commit(status);
            return null;
        }

        private @Nullable Object runAttempt(MethodInvocation call) throws Throwable {
            checkMayContinue();
            restartTimeout();
            try {
                return call.proceed();
            } catch (Throwable e) {
                try {
                    rollBack();
                    slot.checkRolledBack();
                    beginTransaction(createDefinitionForRetry());
                } catch (SQLException | RuntimeException alsoFailed) {
                    retryBlocker = alsoFailed;
                }
                throw e;
            }
        }

        private void checkMayContinue() throws Exception {
            if (!thread.equals(Thread.currentThread())) {
                throw new IllegalStateException("AOP advice has moved " + method.name()
                        + " to another thread, where it would run outside its exactly-once transaction: remove that"
                        + " advice");
            } else if (retryBlocker != null) {
                throw retryBlocker;
            }
        }

        private void beginTransaction(TransactionDefinition wanted) throws SQLException {
            status = manager.getTransaction(wanted);
            if (!status.isNewTransaction() || !TransactionSynchronizationManager.hasResource(database)) {
                throw new IllegalStateException(
                        "an exactly-once job cannot run, because the transaction manager has not begun a transaction"
                                + " of its own with a JDBC"
                                + " connection. With JPA, it needs the JpaDialect of your provider");
            }
            slot.begin(DataSourceUtils.getConnection(database));
        }

        private Connection getConnection() {
            return DataSourceUtils.getTargetConnection(DataSourceUtils.getConnection(database));
        }

        private void rollBack() {
            TransactionStatus open = status;
            status = null;
            if (open != null) {
                manager.rollback(open);
            }
        }
    }

    /** Marks the scheduled run as done, just before the transaction commits. */
    private record MarkDoneCallback(OpenSlot slot, Connection connection, TransactionStatus status)
            implements TransactionSynchronization {
        @Override
        public void beforeCommit(boolean readOnly) {
            status.flush();
            try {
                slot.markDone(connection);
            } catch (SQLException e) {
                throw new UncategorizedSQLException("recording the scheduled run as done", null, e);
            }
        }

        @Override
        public void afterCompletion(int outcome) {
            slot.end();
        }
    }
}
