package dev.regente.election.platform;

import java.nio.file.Path;
import java.util.Properties;

/**
 * A mutual exclusion lock for the whole JVM, across class loaders. Take it before you open a file that this process may
 * have locked: a lock of the operating system belongs to the whole process, and on POSIX it ends as soon as the process
 * closes <em>any</em> descriptor of that file.
 *
 * <p>Code in different class loaders, such as two web applications, does not share static fields. So the state is a
 * system property, and the interned name of that property is the monitor. The state is text, because programs that
 * print all system properties expect text.
 */
public final class JvmLock {
    /**
     * The system properties. The reference is fetched only once, because tests replace the whole properties object and
     * later restore it.
     */
    private static final Properties SHARED = System.getProperties();

    private static final long NOBODY = 0;
    private static final long NO_VALUE = -1;

    private final String name;

    /**
     * The content of the property.
     *
     * @param owner the thread that has the lock; {@link #NOBODY} if it is reserved for a waiting thread
     * @param waiting the number of waiting threads
     * @param value see {@link JvmLock#publishedValue()}
     */
    private record State(long owner, int waiting, long value) {
        static State parse(String text) {
            String[] words = text.split(" ");
            return new State(Long.parseLong(words[0]), Integer.parseInt(words[1]), Long.parseLong(words[2]));
        }

        @Override
        public String toString() {
            return owner + " " + waiting + " " + value;
        }
    }

    private JvmLock(String name) {
        this.name = name.intern();
    }

    /** Returns the lock for a file or directory by its {@linkplain Path#toRealPath real path}. */
    public static JvmLock of(Path real) {
        return new JvmLock("regente.lock." + real);
    }

    /** Returns the monitor that guards {@link #publishedValue}. Hold it only briefly, and never while you wait for a lock. */
    public Object monitor() {
        return name;
    }

    private State readState() {
        String text = SHARED.getProperty(name);
        return text == null ? null : State.parse(text);
    }

    private void setState(State next) {
        if (next.owner == NOBODY && next.waiting == 0) {
            SHARED.remove(name);
        } else {
            SHARED.setProperty(name, next.toString());
        }
    }

    private static long currentThreadId() {
        return Thread.currentThread().threadId();
    }

    /** Takes the lock if it is free, and returns whether it did. The lock may later be released by another thread. */
    public boolean tryLock() {
        synchronized (name) {
            boolean free = readState() == null;
            if (free) {
                setState(new State(currentThreadId(), 0, NO_VALUE));
            }
            return free;
        }
    }

    /**
     * Waits for the lock. Waiting threads get it before threads that come later.
     *
     * @param millis how long this call may wait, 1 or more
     * @return whether this thread has the lock
     */
    public boolean tryLock(long millis) throws InterruptedException {
        synchronized (name) {
            if (tryLock()) {
                return true;
            }
            State now = readState();
            setState(new State(now.owner, now.waiting + 1, now.value));
            boolean acquired = false;
            try {
                if (readState().owner != NOBODY) {
                    name.wait(millis);
                }
                acquired = readState().owner == NOBODY;
                return acquired;
            } finally {
                State latest = readState();
                setState(new State(acquired ? currentThreadId() : latest.owner, latest.waiting - 1, latest.value));
            }
        }
    }

    /** Releases the lock. */
    public void unlock() {
        synchronized (name) {
            setState(new State(NOBODY, readState().waiting, NO_VALUE));
            name.notifyAll();
        }
    }

    /** Returns whether this thread took the lock. */
    public boolean isHeldByCurrentThread() {
        synchronized (name) {
            State now = readState();
            return now != null && now.owner == currentThreadId();
        }
    }

    /**
     * Returns the number that the holder of this lock has published with {@link #publishValue}, such as a cached value from
     * the locked file; negative if it has published none.
     */
    public long publishedValue() {
        synchronized (name) {
            State now = readState();
            return now == null ? NO_VALUE : now.value;
        }
    }

    /**
     * Sets the number that {@link #publishedValue} returns until the lock is released. A negative number means that there is no
     * value.
     */
    public void publishValue(long value) {
        synchronized (name) {
            State now = readState();
            setState(new State(now.owner, now.waiting, value));
        }
    }
}
