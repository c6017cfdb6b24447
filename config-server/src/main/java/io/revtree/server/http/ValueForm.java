package io.revtree.server.http;

import io.revtree.service.TreeService;
import io.revtree.service.json.BinaryValues;
import io.revtree.service.json.TreeJson;
import java.util.Set;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.server.Request;

/**
 * The form in which a client wants nodes: as JSON, or with {@code Revtree-Values: binary} as {@link BinaryValues}.
 *
 * @param isBinary whether nodes are sent as bytes
 * @param knownSchemas the ids of the schemas that the client has
 */
public record ValueForm(boolean isBinary, Set<String> knownSchemas) {

    private static final ValueForm JSON = new ValueForm(false, Set.of());

    /** Returns the form that the headers of a request ask for. */
    public static ValueForm of(Request request) {
        HttpFields headers = request.getHeaders();
        return headers.contains(BinaryValues.HEADER, BinaryValues.FORM)
                ? new ValueForm(true, Set.copyOf(headers.getCSV(BinaryValues.KNOWN_HEADER, false)))
                : JSON;
    }

    /** Returns the writer for one answer or event. */
    public TreeJson json(TreeService tree) {
        return isBinary ? new TreeJson(new BinaryValues(tree::schemaOf, knownSchemas)) : new TreeJson(tree);
    }
}
