package dev.regente.labs.source;

import java.util.List;

/** A file of a submission, in Java or Python. */
public interface SourceFile {
    /** Returns the file's path in the submission. */
    String name();

    String text();

    /** Returns the identifiers, keywords, literals and symbols in order, without comments. */
    List<String> tokens();
}
