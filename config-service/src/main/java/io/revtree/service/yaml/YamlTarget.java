package io.revtree.service.yaml;

import com.google.gson.JsonElement;
import java.util.IdentityHashMap;
import java.util.Set;

/**
 * The value that an edited text is to have, with the hints that only a schema can give. The hints hold parts of the value by identity.
 *
 * @param value the value; its unchanged parts are those that were parsed from the text
 * @param partners for each changed list, the ascending new positions of its old elements; less than 0 for a removed element
 * @param defaults the values of members that mean the same if they are left out
 */
public record YamlTarget(JsonElement value, IdentityHashMap<JsonElement, int[]> partners, Set<JsonElement> defaults) {}
