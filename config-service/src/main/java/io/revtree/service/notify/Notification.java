package io.revtree.service.notify;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import io.revtree.CommitId;
import io.revtree.internal.bridge.Bridge;
import io.revtree.status.RolloutHalt;
import java.net.URI;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

/** One event. Its texts and paths are cut, so that its JSON stays under 20 KB. Not thread-safe. */
public final class Notification {

    static final int PATHS_MAX = 20;
    private static final int PATHS_IN_LINE = 3;
    private static final int CHARS_MAX = 200;
    private static final int ROLLOUTS_MAX = 100;
    private static final int SUSPECTS_MAX = 3;
    private static final int COMMAND_CHARS_MAX = 800;
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}]");

    private final String type;
    private final Instant time;
    private final String heading;
    private final String route;
    private final JsonObject data = new JsonObject();

    /**
     * Creates an event without data.
     *
     * @param heading the beginning of its line for people
     * @param route its view in the web interface
     */
    Notification(String type, Instant time, String heading, String route) {
        this.type = type;
        this.time = time;
        this.heading = line(heading);
        this.route = route;
    }

    /** Returns the event that stands for lost ones. */
    static Notification gap(EventKind kind, Instant time, String reason) {
        String route = switch (kind) {
            case HALT, BRAKE -> "/reconcilers";
            case PROPOSAL, READY, COMMENT -> "/proposals?all=1";
            case ROLLBACK, COMMIT -> "/log";
        };
        return new Notification("gap", time, "Some " + kind.word() + " events may be missing", route)
                .with("kind", kind.word())
                .with("title", reason);
    }

    /** Returns the time of a record. */
    static Instant time(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }

    static String hex(ByteString id) {
        return HexFormat.of().formatHex(id.toByteArray());
    }

    /** Adds the first line of a text, unless it is empty. */
    Notification with(String member, String text) {
        String line = line(text);
        if (!line.isEmpty()) {
            data.addProperty(member, line);
        }
        return this;
    }

    Notification with(String member, long number) {
        data.addProperty(member, number);
        return this;
    }

    /** Adds the first paths, and the number of all. */
    Notification withPaths(List<String> first, long count) {
        JsonArray paths = new JsonArray();
        first.stream().limit(PATHS_MAX).map(Notification::line).forEach(paths::add);
        data.add("paths", paths);
        return with("count", count);
    }

    /** Adds the roll-outs of a halt, its suspects and its first remedy. That is never cut, since the rest of a command would be another one. */
    Notification explaining(RolloutHalt halt) {
        JsonArray rollouts = new JsonArray();
        halt.rollouts().stream().limit(ROLLOUTS_MAX).forEach(rollouts::add);
        data.add("rollouts", rollouts);
        JsonArray suspects = new JsonArray();
        for (RolloutHalt.CommitSummary each :
                halt.suspects().stream().limit(SUSPECTS_MAX).toList()) {
            JsonObject suspect = new JsonObject();
            suspect.addProperty("commit", each.commit().toString());
            suspect.addProperty("author", line(each.author()));
            suspect.addProperty("title", line(each.subject()));
            JsonArray paths = new JsonArray();
            each.paths().stream().map(Notification::line).forEach(paths::add);
            suspect.add("paths", paths);
            suspects.add(suspect);
        }
        data.add("suspects", suspects);
        halt.remedies().stream()
                .limit(1)
                .filter(first -> first.command().length() <= COMMAND_CHARS_MAX
                        && !INVISIBLE.matcher(first.command()).find())
                .forEach(first -> {
                    data.addProperty("remedy", "revtree " + first.command());
                    with("remedy_purpose", first.purpose());
                });
        return with("suspect_count", halt.suspects().size());
    }

    Notification from(EventOrigin origin) {
        return with("tree", origin.tree()).with("store", origin.store()).with("server", origin.server());
    }

    /** Says that the counts are lower bounds. */
    void markTruncated() {
        data.addProperty("truncated", true);
    }

    private static String line(String text) {
        String first = text.lines().findFirst().orElse("");
        return INVISIBLE
                .matcher(first.length() <= CHARS_MAX ? first : first.substring(0, CHARS_MAX - 1) + "…")
                .replaceAll(" ");
    }

    /** Returns the payload that Standard Webhooks recommends, given the URL of the web interface. */
    public JsonObject toJson(URI page) {
        JsonObject linked = data.deepCopy();
        linked.addProperty("link", page + route);
        JsonObject json = new JsonObject();
        json.addProperty("type", type);
        json.addProperty("timestamp", time.toString());
        json.add("data", linked);
        return json;
    }

    /** Returns the event as one line for a chat. */
    JsonObject toSlack(URI page) {
        String tree = data.has("tree") ? part("[", "tree") + "] " : "";
        String origin = part(" from ", "store") + part(" via ", "server");
        return SlackMessage.of(
                tree
                        + heading
                        + part(": ", "title")
                        + part(" — ", "author")
                        + part("; ", "reason")
                        + pathsInLine()
                        + part("; ", "remedy_purpose")
                        + part(": ", "remedy")
                        + suspectsInLine()
                        + (origin.isEmpty() ? "" : " ·" + origin),
                page,
                route);
    }

    private String part(String separator, String member) {
        return data.has(member) ? separator + data.get(member).getAsString() : "";
    }

    private String suspectsInLine() {
        StringBuilder text = new StringBuilder();
        for (JsonElement each : data.has("suspects") ? data.getAsJsonArray("suspects") : new JsonArray()) {
            JsonObject suspect = each.getAsJsonObject();
            text.append(" · suspect ")
                    .append(Bridge.shortId(CommitId.parse(suspect.get("commit").getAsString())))
                    .append(" by ")
                    .append(suspect.get("author").getAsString())
                    .append(": ")
                    .append(suspect.get("title").getAsString());
        }
        return text.toString();
    }

    private String pathsInLine() {
        if (!data.has("paths") || data.getAsJsonArray("paths").isEmpty()) {
            return "";
        }
        List<String> shown = data.getAsJsonArray("paths").asList().stream()
                .limit(PATHS_IN_LINE)
                .map(JsonElement::getAsString)
                .toList();
        long more = data.get("count").getAsLong() - shown.size();
        return " (" + String.join(", ", shown)
                + (more > 0 ? (data.has("truncated") ? " and over " : " and ") + more + " more)" : ")");
    }
}
