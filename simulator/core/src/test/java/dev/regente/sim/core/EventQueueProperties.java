package dev.regente.sim.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

class EventQueueProperties {
    /** A step adds an item for this time; a negative one takes the first item. */
    @Property(tries = 200)
    void itemsAreOrderedByTimeThenByInsertion(
            @ForAll @Size(min = 50, max = 500) List<@IntRange(min = -15, max = 20) Integer> steps) {
        EventQueue queue = new EventQueue();
        List<QueuedEvent> expected = new ArrayList<>();
        for (int step : steps) {
            if (step < 0) {
                assertFirst(queue, expected);
            } else {
                QueuedEvent item = new QueuedEvent.Step(QueuedEvent.Kind.ACTION, null, null, -1, cause -> {});
                queue.add(item, step);
                expected.add(item);
                expected.sort(Comparator.comparingLong(each -> each.time)); // stable
            }
        }
        while (!expected.isEmpty()) {
            assertFirst(queue, expected);
        }
        assertFirst(queue, expected);
    }

    private static void assertFirst(EventQueue queue, List<QueuedEvent> expected) {
        assertThat(queue.poll(Long.MAX_VALUE)).isSameAs(expected.isEmpty() ? null : expected.remove(0));
    }
}
