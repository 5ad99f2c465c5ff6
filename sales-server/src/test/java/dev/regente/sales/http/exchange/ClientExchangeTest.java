package dev.regente.sales.http.exchange;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.regente.sales.http.monitoring.EventId;
import dev.regente.sales.http.monitoring.EventSubscriber;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.junit.jupiter.api.Test;

/** Tests writing a response after its connection has closed. */
class ClientExchangeTest {
    /** Fails like a response of Jetty after another thread ended the exchange. */
    private static final Response GONE = mock(Response.class, any -> {
        throw new NullPointerException("stream is null");
    });

    private static final Request REQUEST =
            when(mock(Request.class).getMethod()).thenReturn("GET").getMock();

    private final ClientExchange exchange = new ClientExchange(REQUEST, GONE, null, null);

    @Test
    void writeToEndedExchangeFailsItsResultWithoutThrowing() {
        CompletableFuture<Void> written = exchange.write(false, new byte[1]).toCompletableFuture();
        assertThat(written).isCompletedExceptionally();
        assertThatThrownBy(exchange.whenResponseSent().toCompletableFuture()::join)
                .hasRootCauseInstanceOf(NullPointerException.class);
    }

    @Test
    void listenerOfEndedConnectionCanBeClosed() {
        EventSubscriber listener = new EventSubscriber(exchange, Optional.empty(), new EventId(0, 0));
        listener.send("retry: 1000\n\n");
        assertThat(listener.whenClosed()).isCompleted();
        listener.close();
        EventSubscriber closedFirst = new EventSubscriber(exchange, Optional.empty(), new EventId(0, 0));
        closedFirst.close();
        assertThat(closedFirst.whenClosed()).isCompleted();
    }
}
