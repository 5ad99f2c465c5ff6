package dev.regente.labs;

import java.util.List;

/** A file of a submission, in Java or Python. */
interface SourceFile {
    /** The file's path in the submission. */
    String name();

    String text();

    /** Names, numbers, texts and signs, in their order, without comments. */
    List<String> tokens();
}
