package io.revtree.service.yaml;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Set;

/** The hints that only a schema can give about the value that an edited text is to have. They hold parts of the value by identity. Not thread-safe. */
public final class YamlHints {

    /** For each changed list, the ascending new positions of its old elements; less than 0 for a removed element. */
    public final IdentityHashMap<JsonElement, int[]> partners = new IdentityHashMap<>();

    /** The values of members that mean the same if they are left out. */
    public final Set<JsonElement> defaults = Collections.newSetFromMap(new IdentityHashMap<>());

    /** The texts, such as {@code 0644}, that get no quotes if the syntax allows that. */
    public final Set<JsonElement> unquoted = Collections.newSetFromMap(new IdentityHashMap<>());

    private final IdentityHashMap<JsonObject, Set<String>> unquotedNames = new IdentityHashMap<>();

    /** Notes that a name, such as the integer key of a map, gets no quotes in YAML. */
    public void unquote(JsonObject object, String name) {
        unquotedNames.computeIfAbsent(object, _ -> new HashSet<>()).add(name);
    }

    public boolean isUnquoted(JsonObject object, String name) {
        return unquotedNames.getOrDefault(object, Set.of()).contains(name);
    }
}
