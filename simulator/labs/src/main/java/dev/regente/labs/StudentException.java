package dev.regente.labs;

import java.util.List;

/** What a student's class threw, with the line of that class and without the lines of the simulator. */
final class StudentException extends RuntimeException {
    private static final List<String> OURS = List.of("java.", "javax.", "jdk.", "sun.", "dev.regente.");

    /** Creates the exception. The stack trace has the given line, or none. */
    StudentException(String text, StackTraceElement... line) {
        super(text);

        setStackTrace(line);
    }

    static StudentException of(Throwable thrown) {
        return new StudentException(PlainText.brief(String.valueOf(thrown)), line(thrown.getStackTrace()));
    }

    /** Returns the innermost line of a student's class; an empty array if there is none. */
    static StackTraceElement[] line(StackTraceElement... trace) {
        for (StackTraceElement frame : trace) {
            if (OURS.stream().noneMatch(frame.getClassName()::startsWith)) {
                // without the names of class loader and module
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
