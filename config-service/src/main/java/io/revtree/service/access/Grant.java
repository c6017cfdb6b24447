package io.revtree.service.access;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The rights that one rule gives. Paths are patterns as for a search: {@code /sites/a} is the own fields of that node, and
 * {@code /sites/a/**} is the node with everything below it. Immutable.
 *
 * @param read the nodes that may be read, on all branches and in all history
 * @param write the nodes that may be changed and read
 * @param reveal the nodes whose secrets may be read plain
 * @param approve the protected nodes whose changes may be approved
 * @param branches the branches on which {@code write} holds; a {@code *} in a name stands for any text
 * @param drive the targets whose calls an agent may fetch and report, by the name of their reconciler
 * @param propose the nodes that may be read, and whose changes may be proposed
 * @param steer the names of the reconcilers that may be paused, and whose roll-outs may be steered
 * @param extend whether the schema may be given further optional fields
 */
public record Grant(
        List<String> read,
        List<String> write,
        List<String> reveal,
        List<String> approve,
        List<String> branches,
        Map<String, List<String>> drive,
        List<String> propose,
        List<String> steer,
        boolean extend) {

    /** The value of {@link #branches} for a rule that holds on all of them. */
    public static final List<String> ALL_BRANCHES = List.of("*");

    /** Copies the lists. */
    public Grant {
        read = List.copyOf(read);
        write = List.copyOf(write);
        reveal = List.copyOf(reveal);
        approve = List.copyOf(approve);
        branches = List.copyOf(branches);
        drive = drive.entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, each -> List.copyOf(each.getValue())));
        propose = List.copyOf(propose);
        steer = List.copyOf(steer);
    }

    /**
     * Creates a grant without the rights to propose, steer and extend.
     *
     * @param read the nodes that may be read
     * @param write the nodes that may be changed and read
     * @param reveal the nodes whose secrets may be read plain
     * @param approve the protected nodes whose changes may be approved
     * @param branches the branches on which {@code write} holds
     * @param drive the targets whose calls an agent may fetch and report, by the name of their reconciler
     */
    public Grant(
            List<String> read,
            List<String> write,
            List<String> reveal,
            List<String> approve,
            List<String> branches,
            Map<String, List<String>> drive) {
        this(read, write, reveal, approve, branches, drive, List.of(), List.of(), false);
    }

    /**
     * Creates a grant without the rights to drive, propose, steer and extend.
     *
     * @param read the nodes that may be read
     * @param write the nodes that may be changed and read
     * @param reveal the nodes whose secrets may be read plain
     * @param approve the protected nodes whose changes may be approved
     * @param branches the branches on which {@code write} holds
     */
    public Grant(
            List<String> read, List<String> write, List<String> reveal, List<String> approve, List<String> branches) {
        this(read, write, reveal, approve, branches, Map.of());
    }

    /**
     * Returns the right to read some nodes.
     *
     * @param patterns the nodes
     * @return the grant
     */
    public static Grant reading(String... patterns) {
        return new Grant(List.of(patterns), List.of(), List.of(), List.of(), ALL_BRANCHES);
    }

    /**
     * Returns the right to read and change some nodes, on all branches.
     *
     * @param patterns the nodes
     * @return the grant
     */
    public static Grant writing(String... patterns) {
        return new Grant(List.of(), List.of(patterns), List.of(), List.of(), ALL_BRANCHES);
    }

    /**
     * Returns whether this lets its holder write anything on a branch.
     *
     * @param branch the name of the branch
     * @return true if it has patterns to write, and names the branch
     */
    public boolean writesOn(String branch) {
        return !write.isEmpty() && branches.stream().anyMatch(name -> BranchNames.matches(name, branch));
    }
}
