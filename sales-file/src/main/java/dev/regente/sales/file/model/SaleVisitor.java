package dev.regente.sales.file.model;

/**
 * Receives the sales and the invalid lines of a file while the file is being read.
 *
 * @param <E> the exception that the visitor may throw to stop reading
 */
public interface SaleVisitor<E extends Exception> {
    /** Called for each sale. */
    void onSale(SaleRow row) throws E;

    /** Called for each line that is not a valid sale. */
    default void onInvalidLine(BadLine line) throws E {}

    /**
     * Called with information for the user on how the file was read.
     *
     * @param messageKey the key of the message
     * @param arguments the arguments of the message
     */
    default void onNote(String messageKey, Object... arguments) {}
}
