package dev.regente.labs.judge;

import dev.regente.labs.text.PlainText;
import java.util.List;

/**
 * Stands for an exception that a student's code has thrown. Its stack trace contains only the line of the student's
 * code that was running, and none of the simulator's frames.
 */
public final class StudentException extends RuntimeException {
    private static final List<String> FRAMEWORK_PACKAGES = List.of("java.", "javax.", "jdk.", "sun.", "dev.regente.");

    /** Creates the exception. The stack trace consists of the given frame, or is empty if none is given. */
    public StudentException(String text, StackTraceElement... line) {
        super(text);

        setStackTrace(line);
    }

    /**
     * Converts an exception of the student's code. Keeps its text, shortened if it is long, and the innermost stack
     * frame that belongs to a student's class.
     */
    public static StudentException of(Throwable thrown) {
        return new StudentException(
                PlainText.truncate(String.valueOf(thrown)), findStudentFrame(thrown.getStackTrace()));
    }

    /** Returns the innermost stack frame that belongs to a student's class, or an empty array if there is none. */
    public static StackTraceElement[] findStudentFrame(StackTraceElement... trace) {
        for (StackTraceElement frame : trace) {
            if (FRAMEWORK_PACKAGES.stream().noneMatch(frame.getClassName()::startsWith)) {
                // The copy omits the names of the class loader and the module.
                return new StackTraceElement[] {
                    new StackTraceElement(
                            frame.getClassName(), frame.getMethodName(), frame.getFileName(), frame.getLineNumber())
                };
            }
        }
        return new StackTraceElement[0];
    }

    /** Returns the text of the student's exception, without the name of this class. */
    @Override
    @SuppressWarnings("OverrideThrowableToString") // the simulator reports an exception by this text
    public String toString() {
        return getMessage();
    }
}
