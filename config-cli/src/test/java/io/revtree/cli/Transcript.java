package io.revtree.cli;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonStreamParser;
import java.util.List;
import java.util.stream.IntStream;

/** The exit codes and the printed JSON of commands on a tree that a release saved. */
public final class Transcript {

    /**
     * The commands, with spaces between their arguments. None depends on the head of main, which a server moves when it takes back
     * the overdue commits of the saved tree. {@link WorkspaceScript} has the commands that write, or that print times.
     */
    static final List<String> COMMANDS = List.of(
            "get /",
            "get /racks --at v1.0",
            "get /racks/r2 --deep --at v1.0",
            "get /racks/a%2Fb%2Cc%25d/ports",
            "get /cables/r1,3",
            "get /notes/0",
            "export --at v1.0",
            "diff confirmed~1 confirmed --json-patch",
            "diff confirmed...confirmed~1 --json-patch",
            "get /devices/d6 --field routes",
            "get /devices/d6 --field routes[name=west].metric",
            "get /devices/d6 --field routes[name=none].metric",
            "find /devices/* routes[*].metric=3",
            "find /vlans/* number>1030 purpose~9$",
            "get /profiles --at migrated",
            "get / --at migrated~2",
            "diff migrated~2 migrated~1 --json-patch",
            "diff migrated~1 migrated --json-patch",
            "get /devices --at inheriting --effective",
            "find /devices/* ntp=base.example --at inheriting --effective",
            "diff inheriting~1 inheriting --effective --json-patch",
            "get /cables/r1,3 --native --at v1.0",
            "get /racks/r9 --at named",
            "comment 999 text",
            "rollout none",
            "check --json",
            "status none --json",
            "status --timeout 5m",
            "proposals 999 --json",
            "unconfirmed none --json",
            "plan no/such/folder",
            "get /racks/r9 --format json",
            "find /vlans/* purpose=voice",
            "find /racks/*/ports/* label=uplink --at v1.0",
            "find /vlans/* no_such_field=1",
            "get /racks/none",
            "get / --at none",
            "get",
            "get / --no-such-option",
            "get / --store nothing:",
            "get / --store rocksdb:./no/such/folder");

    private Transcript() {}

    /** Runs one command, and returns an object with the command, its exit code and its printed JSON. */
    public static JsonObject run(CommandLineRun revtree, String command) {
        CommandLineRun.Result result = revtree.run(command.split(" "));
        JsonArray printed = new JsonArray();
        if (command.startsWith("find ")) {
            for (String line : result.out().lines().toList()) {
                String[] pathAndNode = line.split("\t", 2);
                printed.add(pathAndNode[0]);
                printed.add(JsonParser.parseString(pathAndNode[1]));
            }
        } else if (!result.out().isEmpty()) {
            new JsonStreamParser(result.out()).forEachRemaining(printed::add);
        }
        JsonObject run = new JsonObject();
        run.add("command", new JsonPrimitive(command));
        run.add("code", new JsonPrimitive(result.code()));
        run.add("printed", printed);
        return run;
    }

    /** Returns whether new JSON is compatible: objects may have additional members, and everything else is equal. */
    public static boolean isKept(JsonElement before, JsonElement now) {
        if (before.isJsonObject() && now.isJsonObject()) {
            JsonObject members = now.getAsJsonObject();
            return before.getAsJsonObject().entrySet().stream()
                    .allMatch(member ->
                            members.has(member.getKey()) && isKept(member.getValue(), members.get(member.getKey())));
        }
        if (before.isJsonArray() && now.isJsonArray()) {
            JsonArray older = before.getAsJsonArray();
            JsonArray newer = now.getAsJsonArray();
            return older.size() == newer.size()
                    && IntStream.range(0, older.size()).allMatch(i -> isKept(older.get(i), newer.get(i)));
        }
        return before.equals(now);
    }
}
