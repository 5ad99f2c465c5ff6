package dev.regente.labs.node;

import dev.regente.election.kernel.MalformedMessage;
import dev.regente.election.kernel.MessageCodec;
import dev.regente.election.kernel.Value;
import dev.regente.labs.program.KernelInputInterner;
import dev.regente.sim.algorithm.paper.CountedMessage;
import dev.regente.sim.process.JsonMessage;
import dev.regente.sim.process.JsonValues;
import dev.regente.sim.process.RecordValueConverter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;

/**
 * Encodes and decodes the messages of a student's algorithm for the network. Java and Python solutions use the same
 * JSON format, so a Java record and a Python dataclass are compatible if they have the same class name and field names.
 *
 * @param reader converts a parsed JSON value to a message
 */
public record StudentMessageCodec(Function<Value, Object> reader) implements MessageCodec<Object> {
    public static final StudentMessageCodec PYTHON = new StudentMessageCodec(JsonMessage::new);

    /** Returns the codec for a Java solution. When decoding, it instantiates only the given classes. */
    public static StudentMessageCodec forJava(List<Class<?>> classes, KernelInputInterner interner) {
        RecordValueConverter records = new RecordValueConverter(classes, interner::internField);
        return new StudentMessageCodec(value -> records.fromValue(value, Object.class));
    }

    static String typeOf(Object message) {
        return message instanceof CountedMessage counted
                ? counted.type()
                : message.getClass().getSimpleName();
    }

    @Override
    public byte[] encode(Object message) {
        Value value = message instanceof JsonMessage json ? json.content() : RecordValueConverter.toValue(message);
        return JsonValues.write(value).getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public Object decode(byte[] bytes) throws MalformedMessage {
        try {
            return reader.apply(JsonValues.read(bytes));
        } catch (IllegalArgumentException e) {
            throw new MalformedMessage("the received message matches no message type of this solution");
        }
    }
}
