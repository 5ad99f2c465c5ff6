package dev.regente.election.platform;

import java.io.File;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Loads the library again, as a second web application in this JVM does: it shares no static field with ours. */
public final class SecondLoader implements AutoCloseable {
    private final URLClassLoader loader;

    /** Creates the class loader, without loading a class. */
    public SecondLoader() throws MalformedURLException {
        List<URL> urls = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            urls.add(Path.of(entry).toUri().toURL());
        }
        loader = new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    /** Returns this class as the second application sees it. */
    public Class<?> load(Class<?> ours) throws ClassNotFoundException {
        return loader.loadClass(ours.getName());
    }

    @Override
    public void close() throws java.io.IOException {
        loader.close();
    }
}
