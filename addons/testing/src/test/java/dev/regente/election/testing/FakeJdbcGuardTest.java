package dev.regente.election.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;

import dev.regente.election.fencing.JdbcGuard;
import dev.regente.election.fencing.StaleTokenException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class FakeJdbcGuardTest {
    private static final Duration LIMIT = Duration.ofSeconds(2);

    private final FakeJdbcGuard guard = new FakeJdbcGuard();

    @Test
    void workRunsUntilANewerLeaderSeals() throws Exception {
        List<String> done = new ArrayList<>();
        JdbcGuard configured = guard.inSchema("orders").neverCreateTables();
        configured.prepare(null);
        configured.runFencedAtCommit(null, 7, LIMIT, connection -> done.add("at commit"));
        configured.inTransaction(null, 7, connection -> done.add("first"));
        guard.seal(8);

        assertThatThrownBy(() -> configured.runFencedAtCommit(null, 7, LIMIT, connection -> done.add("stale")))
                .isInstanceOf(StaleTokenException.class);
        assertThatThrownBy(() -> configured.inTransaction(null, 7, connection -> done.add("stale")))
                .isInstanceOf(StaleTokenException.class);
        assertThatThrownBy(() -> configured.admit(null, 7)).isInstanceOf(StaleTokenException.class);
        assertThatThrownBy(() -> configured.admitAtCommit(null, null, 7, LIMIT))
                .isInstanceOf(StaleTokenException.class);
        assertThat(done).containsExactly("at commit", "first");
        assertThat(configured.highest(null)).isEqualTo(8);
    }

    @Test
    void sealDuringTheWorkRefusesItsCommit() {
        assertThatThrownBy(() -> guard.runFencedAtCommit(null, 7, LIMIT, connection -> guard.seal(8)))
                .isInstanceOf(StaleTokenException.class);
    }

    @Test
    void workThatUsesItsConnectionNeedsOneFromTheTest() throws Exception {
        assertThatThrownBy(() -> guard.inTransaction(null, 7, Connection::createStatement))
                .hasMessageContaining("new FakeJdbcGuard(connection)");
        Connection connection = mock(Connection.class);
        new FakeJdbcGuard(connection).inTransaction(null, 7, Connection::createStatement);
        verify(connection).createStatement();
    }

    @Test
    void noInheritedMethodReachesADatabase() {
        assertThat(Arrays.stream(FakeJdbcGuard.class.getMethods())
                        .filter(it ->
                                it.getDeclaringClass() == JdbcGuard.class && !Modifier.isStatic(it.getModifiers()))
                        .map(Method::getName))
                .containsExactlyInAnyOrder("tableDefinition", "inTransaction", "runFencedAtCommit");
    }

    @Test
    void clientCanReportARefusalThatNamesNoToken() {
        assertThat(new StaleTokenException("the receiver", 7))
                .hasMessage("the token 7 is stale: the receiver has seen the token of a newer leader")
                .returns(7L, StaleTokenException::token)
                .returns(0L, StaleTokenException::highest);
    }
}
