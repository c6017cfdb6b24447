package io.revtree.service.text;

import io.revtree.internal.proto.json.JsonSource;
import io.revtree.service.yaml.YamlText;
import java.util.Locale;

/** The syntax in which commands read and print nodes: JSON or YAML. */
public enum Format {
    JSON,
    YAML;

    /** Returns the format that the ending of a file name says; JSON for names without a known one. */
    public static Format ofFile(String file) {
        String name = file.toLowerCase(Locale.ROOT);
        return name.endsWith(".yaml") || name.endsWith(".yml") ? YAML : JSON;
    }

    /** Returns the value in a text of this format. */
    public JsonSource source(String text) {
        return this == YAML ? new YamlText(text) : JsonSource.ofJson(text);
    }

    /** Returns the name that users write. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
