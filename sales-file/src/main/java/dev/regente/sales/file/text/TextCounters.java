package dev.regente.sales.file.text;

import java.util.BitSet;

/**
 * A counter for each text of a sorted {@link HashedTextList}, which counts at most as high as the text occurs there. It
 * marks that many of the text's occurrences, and so needs only one bit for each. A text is given by its {@linkplain
 * HashedTextList#indexOf index}.
 */
public final class TextCounters {
    private final HashedTextList texts;
    private final BitSet marked = new BitSet();

    public TextCounters(HashedTextList texts) {
        this.texts = texts;
    }

    public int get(int text) {
        int low = 0;
        int high = marked.get(text) ? texts.countOccurrences(text) : 0;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (marked.get(text + middle)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Adds one, and returns true, unless the counter is at its maximum. */
    public boolean increment(int text) {
        int count = get(text);
        boolean hasRoom = count < texts.countOccurrences(text);
        if (hasRoom) {
            marked.set(text + count);
        }
        return hasRoom;
    }

    /** Subtracts one, and returns true, unless the counter is zero. */
    public boolean decrement(int text) {
        int count = get(text);
        if (count > 0) {
            marked.clear(text + count - 1);
        }
        return count > 0;
    }
}
