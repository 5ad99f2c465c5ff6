package dev.regente.election.platform;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.WatchService;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.spi.FileSystemProvider;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** A {@link VolatileDisk} as one process sees it. Its paths equal those of no other process, so that static state is not shared. */
public final class ProcessFileSystem extends FileSystem {
    /** Thrown by each call once the process has ended. It is an error, so that the code under test cannot go on. */
    public static final class Killed extends Error {
        private static final long serialVersionUID = 1;
    }

    private final FileSystem cache;
    private final ProcessFileSystemProvider provider;
    private final String name = UUID.randomUUID() + ":";
    private int callsLeft;
    private volatile Runnable beforeFsync = () -> {};

    ProcessFileSystem(VolatileDisk disk, FileSystem cache, int calls) {
        this.cache = cache;
        this.provider = new ProcessFileSystemProvider(this, disk);
        this.callsLeft = calls;
    }

    /** Called before each change and each fsync. */
    void countCall() {
        if (callsLeft-- <= 0) {
            throw new Killed();
        }
    }

    private record Wrapper(ProcessFileSystem process, Path path) implements InvocationHandler {
        @Override
        public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
            return switch (method.getName()) {
                case "getFileSystem" -> process;
                case "toString" -> (path.isAbsolute() ? process.name : "") + path;
                case "equals" ->
                    arguments[0] instanceof Path other
                            && other.getFileSystem().equals(process)
                            && path.equals(unwrap(other));
                default -> forward(method, arguments == null ? new Object[0] : arguments);
            };
        }

        private Object forward(Method method, Object[] arguments) throws Throwable {
            try {
                Object result = method.invoke(
                        path,
                        Stream.of(arguments)
                                .map(each -> each instanceof Path it ? unwrap(it) : each)
                                .toArray());
                return result instanceof Path it ? process.wrap(it) : result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }
    }

    Path wrap(Path path) {
        return (Path) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Path.class}, new Wrapper(this, path));
    }

    static Path unwrap(Path path) {
        return path instanceof Proxy ? ((Wrapper) Proxy.getInvocationHandler(path)).path() : path;
    }

    /** Sets what each fsync of this process does first, such as waiting. */
    public void setBeforeFsync(Runnable action) {
        beforeFsync = action;
    }

    void beginFsync() {
        beforeFsync.run();
        countCall();
    }

    /** Lets the process make no more changes. */
    public void kill() {
        callsLeft = 0;
    }

    /** Ends the process, and with it the {@link JvmLock}s that it holds. */
    @Override
    public void close() {
        kill();
        System.getProperties().keySet().removeIf(key -> key.toString().contains(name));
    }

    @Override
    public FileSystemProvider provider() {
        return provider;
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public boolean isReadOnly() {
        return false;
    }

    @Override
    public String getSeparator() {
        return cache.getSeparator();
    }

    @Override
    public Set<String> supportedFileAttributeViews() {
        return cache.supportedFileAttributeViews();
    }

    @Override
    public Path getPath(String first, String... more) {
        return wrap(cache.getPath(first, more));
    }

    @Override
    public PathMatcher getPathMatcher(String pattern) {
        return path -> cache.getPathMatcher(pattern).matches(unwrap(path));
    }

    @Override
    public Iterable<Path> getRootDirectories() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Iterable<FileStore> getFileStores() {
        throw new UnsupportedOperationException();
    }

    @Override
    public UserPrincipalLookupService getUserPrincipalLookupService() {
        throw new UnsupportedOperationException();
    }

    @Override
    public WatchService newWatchService() {
        throw new UnsupportedOperationException();
    }
}
