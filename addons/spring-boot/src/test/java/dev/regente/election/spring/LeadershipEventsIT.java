package dev.regente.election.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;

/** {@code Elected} and {@code Revoked} come in pairs, whatever a listener does to its context. */
class LeadershipEventsIT {
    @ImportAutoConfiguration({ApplicationAvailabilityAutoConfiguration.class, ElectionAutoConfiguration.class})
    static class Application {
        final List<String> events = new CopyOnWriteArrayList<>();
        final CompletableFuture<Runnable> inFirstEvent = new CompletableFuture<>();
        final CompletableFuture<Void> done = new CompletableFuture<>();

        @EventListener
        void elected(LeadershipEvent.Elected event) {
            events.add("elected " + event.lead().token());
            if (!done.isDone()) {
                inFirstEvent.join().run();
                done.complete(null);
            }
        }

        @EventListener
        void revoked(LeadershipEvent.Revoked event) {
            events.add("revoked " + event.lead().token());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void eventsArePaired(boolean closes) throws Exception {
        Consumer<ConfigurableApplicationContext> action = closes
                ? ConfigurableApplicationContext::close
                : context -> {
                    context.stop();
                    context.start();
                };
        ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .properties("regente.peers=1=127.0.0.1:0", "spring.main.banner-mode=off")
                .run();
        Application application = context.getBean(Application.class);
        application.inFirstEvent.complete(() -> action.accept(context));
        application.done.get();
        while (!closes && application.events.size() < 3) {
            Thread.sleep(10);
        }
        context.close();
        assertThat(String.join(",", application.events) + ",").matches("(elected (\\d+),revoked \\2,)+");
    }
}
