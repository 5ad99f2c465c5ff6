package dev.regente.sales.client.model;

/**
 * The server's reason for rejecting one sale of a batch.
 *
 * @param place the index of the sale in the batch, starting at 0
 * @param reason the server's error code, which is also the key for translating the message
 * @param detail the server's message
 */
public record RejectedSale(int place, String reason, String detail) {}
