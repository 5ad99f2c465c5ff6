package dev.regente.sim.process;

import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ChildProcessTest {
    /** On Windows, the JDK lists the orphans of an earlier process with the same id as descendants, but not as children. */
    @Test
    void closeSparesTheOrphansOfAnEarlierProcess() {
        ProcessHandle own = mock();
        ProcessHandle child = mock();
        ProcessHandle grandchild = mock();
        ProcessHandle orphan = mock();
        Process process = mock();
        when(process.isAlive()).thenReturn(true);
        when(process.toHandle()).thenReturn(own);
        when(process.children()).thenReturn(Stream.of(child));
        when(process.descendants()).thenReturn(Stream.of(orphan, child, grandchild));
        when(child.descendants()).thenReturn(Stream.of(grandchild));

        new ChildProcess(process).close();

        Stream.of(own, child, grandchild).forEach(each -> verify(each).destroyForcibly());
        verify(orphan, never()).destroyForcibly();
    }
}
