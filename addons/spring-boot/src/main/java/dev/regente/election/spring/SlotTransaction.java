package dev.regente.election.spring;

import static dev.regente.election.spring.ExactlyOnceRules.refusal;

import dev.regente.election.schedule.JdbcSlots;
import dev.regente.election.schedule.OpenSlot;
import dev.regente.election.schedule.ScheduledJob;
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

/** Runs a {@link LeaderOnly#exactlyOnce} method in a transaction of the application's manager, which also marks the slot as done. */
final class SlotTransaction implements ScheduledJob.CommittingWork {
    /** The timeout of a transaction that waits for the next attempt. It is longer than any pause, and all drivers accept it. */
    private static final int WAITING_TIMEOUT_SECONDS = 24 * 60 * 60;

    private final LeaderOnlyMethod method;
    private final PlatformTransactionManager manager;
    private final TransactionDefinition definition;
    /** As the manager knows it, and binds its connections. */
    private final DataSource database;

    /** Fails unless the method's writes and its slot can be committed together. */
    SlotTransaction(LeaderOnlyMethod method, JdbcSlots slots, BeanFactory beans) {
        this.method = method;
        this.manager = managerIn(beans);
        this.definition = definitionIn(beans);
        // the managers of JDBC, JPA and Hibernate have this property, and no common type
        BeanWrapper properties = new BeanWrapperImpl(manager);
        if (!(properties.isReadableProperty("dataSource")
                        && properties.getPropertyValue("dataSource") instanceof DataSource own)
                || unwrap(own) != unwrap(slots.database())) {
            throw refusal(
                    method.name(),
                    "the transaction manager " + manager.getClass().getSimpleName()
                            + " is not one of the DataSource that stores the slots",
                    "mark a JDBC or JPA transaction manager of that DataSource as @Primary");
        } else if (ApplicationDatabase.isRouting(own)) {
            throw refusal(
                    method.name(),
                    "the DataSource is a routing one, so its writes and its slot may lie in different databases",
                    "mark a DataSource that does not route, and its transaction manager, as @Primary");
        }
        this.database = own;
    }

    private PlatformTransactionManager managerIn(BeanFactory beans) {
        TransactionManagementConfigurer configurer =
                beans.getBeanProvider(TransactionManagementConfigurer.class).getIfUnique();
        TransactionManager usual = configurer == null
                ? beans.getBeanProvider(PlatformTransactionManager.class).getIfUnique()
                : configurer.annotationDrivenTransactionManager();
        if (usual instanceof PlatformTransactionManager found) {
            return found;
        }
        throw refusal(
                method.name(),
                "the application has no transaction manager, or several",
                "add spring-boot-starter-jdbc or -data-jpa, or mark one manager as @Primary");
    }

    /** Returns what {@code @Transactional} says on the method or its class. */
    private TransactionDefinition definitionIn(BeanFactory beans) {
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
            why = "is read-only, and cannot mark the slot";
        } else if (declared.getPropagationBehavior() != TransactionDefinition.PROPAGATION_REQUIRED) {
            why = "has another propagation than REQUIRED";
        } else if (StringUtils.hasText(qualifier)
                && BeanFactoryAnnotationUtils.qualifiedBeanOfType(beans, TransactionManager.class, qualifier)
                        != manager) {
            why = "names another transaction manager than the application's usual one, " + qualifier;
        }
        if (why != null) {
            throw refusal(method.name(), "its @Transactional " + why, "give the method a plain @Transactional");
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
        method.runSlot(slot.time(), slot.token(), new Attempts(slot)::commit);
    }

    private int timeoutSeconds() {
        return definition.getTimeout() == TransactionDefinition.TIMEOUT_DEFAULT
                        && manager instanceof AbstractPlatformTransactionManager withDefault
                ? withDefault.getDefaultTimeout()
                : definition.getTimeout();
    }

    /** The pause before an attempt must not use up its timeout, and Hibernate has a deadline of its own that cannot be moved later. */
    private TransactionDefinition waitingDefinition() {
        DefaultTransactionDefinition waiting = new DefaultTransactionDefinition(definition);
        if (timeoutSeconds() != TransactionDefinition.TIMEOUT_DEFAULT) {
            waiting.setTimeout(WAITING_TIMEOUT_SECONDS);
        }
        return waiting;
    }

    /** Lets the timeout of the current transaction count from now. A new transaction would lose what advice has written in this one. */
    private void restartTimeout() {
        if (timeoutSeconds() == TransactionDefinition.TIMEOUT_DEFAULT) {
            return;
        }
        for (Object resource :
                TransactionSynchronizationManager.getResourceMap().values()) {
            if (resource instanceof ResourceHolderSupport holder && holder.hasTimeout()) {
                holder.setTimeoutInSeconds(timeoutSeconds());
            }
        }
    }

    /**
     * The transactions of one slot. Advice of the application may call the method several times, so a failed call is rolled back at once,
     * and a new transaction begins for whatever that advice does next.
     */
    private final class Attempts {
        private final OpenSlot slot;
        private final Thread thread = Thread.currentThread();
        /** Null between two transactions. */
        private @Nullable TransactionStatus status;
        /** Why no transaction could follow a failed attempt, or null. */
        private @Nullable Exception obstacle;

        Attempts(OpenSlot slot) {
            this.slot = slot;
        }

        @Nullable
        Object commit() throws Exception {
            try {
                begin(definition);
                method.callForJob(call -> AttemptInvocation.proceed((ProxyMethodInvocation) call, this::attempt));
                checkMayContinue();
                // registered after those of the method, so that the row of the slot is locked for the shortest time
                TransactionSynchronizationManager.registerSynchronization(new MarkDone(slot, connection(), status));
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

        private @Nullable Object attempt(MethodInvocation call) throws Throwable {
            checkMayContinue();
            restartTimeout();
            try {
                return call.proceed();
            } catch (Throwable e) {
                try {
                    rollBack();
                    slot.checkRolledBack();
                    begin(waitingDefinition());
                } catch (SQLException | RuntimeException alsoFailed) {
                    obstacle = alsoFailed;
                }
                throw e;
            }
        }

        private void checkMayContinue() throws Exception {
            if (!thread.equals(Thread.currentThread())) {
                throw new IllegalStateException(
                        "advice has moved " + method.name()
                                + " to another thread, where it would run outside the transaction of its slot: remove that advice");
            } else if (obstacle != null) {
                throw obstacle;
            }
        }

        private void begin(TransactionDefinition wanted) throws SQLException {
            status = manager.getTransaction(wanted);
            if (!status.isNewTransaction() || !TransactionSynchronizationManager.hasResource(database)) {
                throw new IllegalStateException(
                        "the transaction manager has not begun a transaction of its own with a JDBC"
                                + " connection. With JPA, it needs the JpaDialect of your provider");
            }
            slot.begin(DataSourceUtils.getConnection(database));
        }

        private Connection connection() {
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

    private record MarkDone(OpenSlot slot, Connection connection, TransactionStatus status)
            implements TransactionSynchronization {
        @Override
        public void beforeCommit(boolean readOnly) {
            status.flush();
            try {
                slot.markDone(connection);
            } catch (SQLException e) {
                throw new UncategorizedSQLException("marking the slot as done", null, e);
            }
        }

        @Override
        public void afterCompletion(int outcome) {
            slot.end();
        }
    }
}
