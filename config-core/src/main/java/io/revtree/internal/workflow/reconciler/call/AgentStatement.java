package io.revtree.internal.workflow.reconciler.call;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The facts that an agent states about itself when it asks for a call. Numbers of calls repeat in a restored or copied tree, so the name
 * of a call includes its commit.
 *
 * @param number the number of the last call that it has received, however that has ended; 0 if it knows of none
 * @param commit the commit of this call, in hexadecimal digits
 * @param path the target of this call if the agent serves a pattern; otherwise empty
 * @param process tells two agents of a single target apart; may be empty
 * @param isLasting whether its state lasts as long as its host, so that a host without a call is a new one
 * @param hasChangedFile whether its file or its program differs from that of this call; without a call, whether no agent has written its file
 * @param effects the sum of {@link #WRITES_FILE} and {@link #RUNS_PROGRAM} for its calls; 0 if it does not say
 */
public record AgentStatement(
        long number,
        String commit,
        String path,
        String process,
        boolean isLasting,
        boolean hasChangedFile,
        int effects) {
    /** The header of the request for a call that has the statement. */
    public static final String HEADER = "Revtree-Agent";

    public static final int WRITES_FILE = 1;
    public static final int RUNS_PROGRAM = 2;

    private static final Pattern COMMIT = Pattern.compile("[0-9a-f]{64}");
    private static final int PROCESS_CHARS_MAX = 64;

    public static final AgentStatement NONE = new AgentStatement(0, "", "", "", false, false, 0);

    /**
     * Reads the value of the header, which has the form of a query. Unknown names are left to later releases.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static AgentStatement parse(String header) {
        Map<String, String> given = new HashMap<>();
        for (String pair : header.split("&", -1)) {
            String[] parts = pair.split("=", 2);
            given.put(parts[0], parts.length == 1 ? "" : URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
        }
        var read = new AgentStatement(
                Long.parseLong(given.getOrDefault("number", "0")),
                given.getOrDefault("commit", ""),
                given.getOrDefault("path", ""),
                given.getOrDefault("process", ""),
                "true".equals(given.get("lasting")),
                "true".equals(given.get("changed")),
                Integer.parseInt(given.getOrDefault("effects", "0")));
        boolean isName = read.number == 0
                ? read.commit.isEmpty()
                : read.number > 0 && COMMIT.matcher(read.commit).matches();
        if (!isName || read.process.length() > PROCESS_CHARS_MAX) {
            throw new IllegalArgumentException("not the statement of an agent");
        }
        return read;
    }

    public boolean namesCall() {
        return number != 0;
    }

    public boolean servesPattern() {
        return !path.isEmpty();
    }

    /** Returns the value of the header. */
    public String header() {
        return "number=" + number + pair("commit", commit) + pair("path", path) + pair("process", process)
                + (isLasting ? "&lasting=true" : "") + (hasChangedFile ? "&changed=true" : "")
                + (effects == 0 ? "" : "&effects=" + effects);
    }

    private static String pair(String name, String value) {
        return value.isEmpty() ? "" : "&" + name + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8);
    }
}
