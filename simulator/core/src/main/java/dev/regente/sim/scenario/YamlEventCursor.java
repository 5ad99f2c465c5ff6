package dev.regente.sim.scenario;

import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;

/**
 * A cursor over SnakeYAML's parser events that yields only content: scalars, aliases, and the starts and ends of lists
 * and maps.
 */
final class YamlEventCursor {
    final YamlAnchors anchors = new YamlAnchors();
    private final ParserImpl parser;
    private Event current;

    YamlEventCursor(String yaml) {
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(Integer.MAX_VALUE); // no limit here, because ScenarioYaml limits the size
        parser = new ParserImpl(new StreamReader(yaml), options);
    }

    /** Advances to the next event and returns it; null at the end. */
    Event next() {
        for (Event next = parser.getEvent(); next != null; next = parser.getEvent()) {
            if (!next.is(Event.ID.StreamStart)
                    && !next.is(Event.ID.StreamEnd)
                    && !next.is(Event.ID.DocumentStart)
                    && !next.is(Event.ID.DocumentEnd)
                    && !next.is(Event.ID.Comment)) {
                current = next;
                return next;
            }
        }
        return null;
    }

    /** Returns the current event. */
    Event current() {
        return current;
    }
}
