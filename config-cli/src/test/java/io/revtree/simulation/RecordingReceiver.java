package io.revtree.simulation;

import com.google.gson.JsonObject;
import io.revtree.service.notify.EventReceiver;
import io.revtree.service.notify.Notification;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A receiver of notifications in simulated time. */
final class RecordingReceiver implements EventReceiver.Endpoint {

    /** The data of the accepted events, each with its type and id. */
    final List<JsonObject> events = new ArrayList<>();

    final List<String> attempts = new ArrayList<>();
    ToIntFunction<JsonObject> status = event -> 204;
    Duration pause = Duration.ZERO;

    @Override
    public EventReceiver.Answer send(String id, Notification event) {
        JsonObject json = event.toJson(URI.create("https://page"));
        JsonObject data = json.getAsJsonObject("data");
        data.add("type", json.get("type"));
        data.addProperty("id", id);
        attempts.add(id);
        int answer = status.applyAsInt(data);
        if (answer == 204) {
            events.add(data);
        }
        return new EventReceiver.Answer(answer, pause);
    }

    /** Returns some members of each event, as a line. */
    List<String> lines(String... members) {
        return events.stream()
                .map(event -> Stream.of(members)
                        .filter(event::has)
                        .map(event::get)
                        .map(value -> value.toString().replace("\"", ""))
                        .collect(Collectors.joining(" ")))
                .toList();
    }
}
