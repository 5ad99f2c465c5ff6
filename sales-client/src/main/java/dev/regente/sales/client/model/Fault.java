package dev.regente.sales.client.model;

/**
 * The server's reason for rejecting one sale of a batch.
 *
 * @param place the index of the sale in the batch, from zero
 * @param reason the key of the message, from the server
 * @param detail the server's message
 */
public record Fault(int place, String reason, String detail) {}
