package dev.regente.kit.operations;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.NOPMDCAdapter;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/** The logging back end of this module's tests. It passes each line to the {@link #READERS}, and prints nothing. */
public final class LogTap implements SLF4JServiceProvider {
    static final List<BiConsumer<Level, String>> READERS = new CopyOnWriteArrayList<>();

    @Override
    public ILoggerFactory getLoggerFactory() {
        return name -> new TappedLogger();
    }

    @Override
    public IMarkerFactory getMarkerFactory() {
        return new BasicMarkerFactory();
    }

    @Override
    public MDCAdapter getMDCAdapter() {
        return new NOPMDCAdapter();
    }

    @Override
    public String getRequestedApiVersion() {
        return "2.0";
    }

    @Override
    public void initialize() {}

    private static final class TappedLogger extends LegacyAbstractLogger {
        private static final long serialVersionUID = 1L;

        @Override
        protected void handleNormalizedLoggingCall(
                Level level, Marker marker, String format, Object[] arguments, Throwable cause) {
            StringWriter line = new StringWriter().append(MessageFormatter.basicArrayFormat(format, arguments));
            if (cause != null) {
                cause.printStackTrace(new PrintWriter(line.append('\n')));
            }
            READERS.forEach(reader -> reader.accept(level, line.toString()));
        }

        @Override
        protected String getFullyQualifiedCallerName() {
            return null;
        }

        @Override
        public boolean isTraceEnabled() {
            return false;
        }

        @Override
        public boolean isDebugEnabled() {
            return false;
        }

        @Override
        public boolean isInfoEnabled() {
            return !READERS.isEmpty();
        }

        @Override
        public boolean isWarnEnabled() {
            return !READERS.isEmpty();
        }

        @Override
        public boolean isErrorEnabled() {
            return !READERS.isEmpty();
        }
    }
}
