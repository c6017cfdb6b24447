package io.revtree.service.request;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A search for nodes.
 *
 * @param pattern their paths, with wildcards
 * @param where conditions such as {@code vlan>7}, which must all hold; the value {@code null} means unset
 * @param after the path of the last node that the caller has; null to begin with the first
 */
public record Search(
        String pattern, List<String> where, @Nullable String after) {}
