package dev.regente.applications;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.concurrent.ScheduledFuture;
import org.junit.jupiter.api.Test;
import org.springframework.scheduling.config.ScheduledTask;

/** Without this field of Spring, the starter could neither see a cancellation nor move the call after an extra run. */
class ScheduledTaskIT {
    @Test
    void futureCanBeReadAndReplaced() throws Exception {
        Field future = ScheduledTask.class.getDeclaredField("future");
        assertThat(future.getType()).isEqualTo(ScheduledFuture.class);
        assertThat(Modifier.isVolatile(future.getModifiers())).isTrue();
    }
}
