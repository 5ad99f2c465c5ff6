package dev.regente.applications;

import java.util.List;

/** A real message broker on loopback. A queue is what Kafka calls a topic, with one partition. */
interface Broker {
    /** Returns the properties that connect an application, and let its listener read this queue. */
    List<String> properties(String queue);

    void create(String queue) throws Exception;

    /** Sends the messages together, so that a listener fetches them at once. */
    void send(String queue, String... messages) throws Exception;
}
