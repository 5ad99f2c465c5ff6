package dev.regente.applications;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.MessageProperties;
import dev.regente.support.Programs;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The installed RabbitMQ, one for all tests. AMQP, Erlang's distribution and its port mapper listen on free loopback ports. */
final class RabbitMq implements Broker {
    private static final String INSTALLATION = "apt-get install rabbitmq-server";
    /** Debian's command on the PATH changes to the user and the directories of its service. */
    private static final Path DEBIAN_SERVER = Path.of("/usr/lib/rabbitmq/bin/rabbitmq-server");

    private static RabbitMq shared;

    private final int port = Processes.freePort();

    private RabbitMq() throws Exception {
        Path server = Files.exists(DEBIAN_SERVER) ? DEBIAN_SERVER : Programs.require("rabbitmq-server", INSTALLATION);
        Path portMapper = Programs.require("epmd", INSTALLATION);
        Processes processes = new Processes();
        Path home = processes.directory();
        // a port mapper that Erlang starts itself would outlive the tests
        int mapperPort = Processes.freePort();
        ProcessBuilder mapper =
                new ProcessBuilder(portMapper.toString(), "-address", "127.0.0.1", "-port", "" + mapperPort);
        processes.awaitPort(processes.start(mapper), mapperPort);

        Path settings = Files.writeString(home.resolve("rabbitmq.conf"), """
                listeners.tcp.1 = 127.0.0.1:%d
                distribution.listener.interface = 127.0.0.1
                handshake_timeout = 300000
                """.formatted(port));
        ProcessBuilder builder = new ProcessBuilder(server.toString());
        Map<String, String> environment = builder.environment();
        environment.keySet().removeIf(name -> name.startsWith("RABBITMQ_"));
        environment.put("HOME", home.toString());
        environment.put("ERL_EPMD_ADDRESS", "127.0.0.1");
        environment.put("ERL_EPMD_PORT", "" + mapperPort);
        environment.put("RABBITMQ_NODENAME", "regente@localhost");
        environment.put("RABBITMQ_DIST_PORT", "" + Processes.freePort());
        environment.put("RABBITMQ_SCHEDULER_BIND_TYPE", "u");
        // also for the short-lived Erlang nodes that the server starts
        environment.put("ERL_FLAGS", "-start_epmd false -kernel inet_dist_use_interface {127,0,0,1}");
        environment.put("RABBITMQ_CONFIG_FILE", settings.toString());
        for (String place : List.of(
                "CONF_ENV_FILE",
                "CONFIG_FILES",
                "ADVANCED_CONFIG_FILE",
                "ENABLED_PLUGINS_FILE",
                "MNESIA_BASE",
                "LOG_BASE")) {
            environment.put("RABBITMQ_" + place, home.resolve(place).toString());
        }
        processes.awaitPort(processes.start(builder), port);
    }

    static synchronized RabbitMq shared() throws Exception {
        if (shared == null) {
            shared = new RabbitMq();
        }
        return shared;
    }

    @Override
    public List<String> properties(String queue) {
        return List.of("queue=" + queue, "spring.rabbitmq.addresses=127.0.0.1:" + port);
    }

    private Connection connect() throws Exception {
        ConnectionFactory factory = new ConnectionFactory();
        factory.setHost("127.0.0.1");
        factory.setPort(port);
        factory.setHandshakeTimeout(300_000);
        return factory.newConnection();
    }

    @Override
    public void create(String queue) throws Exception {
        try (Connection connection = connect()) {
            connection.createChannel().queueDeclare(queue, true, false, false, null);
        }
    }

    void replaceWithQuorumQueue(String queue, int deliveryLimit) throws Exception {
        delete(queue);
        Map<String, Object> arguments = Map.of("x-queue-type", "quorum", "x-delivery-limit", deliveryLimit);
        try (Connection connection = connect()) {
            connection.createChannel().queueDeclare(queue, true, false, false, arguments);
        }
    }

    void delete(String queue) throws Exception {
        try (Connection connection = connect()) {
            connection.createChannel().queueDelete(queue);
        }
    }

    @Override
    public void send(String queue, String... messages) throws Exception {
        try (Connection connection = connect()) {
            Channel channel = connection.createChannel();
            channel.confirmSelect();
            for (String message : messages) {
                channel.basicPublish("", queue, MessageProperties.TEXT_PLAIN, message.getBytes(StandardCharsets.UTF_8));
            }
            channel.waitForConfirmsOrDie();
        }
    }
}
