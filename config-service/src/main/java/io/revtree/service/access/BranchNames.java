package io.revtree.service.access;

/** Names of branches in a policy, in which a {@code *} stands for any text. */
final class BranchNames {

    private BranchNames() {}

    static boolean matches(String pattern, String branch) {
        String[] parts = pattern.split("\\*", -1);
        if (parts.length == 1 || !branch.startsWith(parts[0])) {
            return pattern.equals(branch);
        }
        int at = parts[0].length();
        for (int i = 1; i < parts.length - 1 && at >= 0; i++) {
            int found = branch.indexOf(parts[i], at);
            at = found < 0 ? -1 : found + parts[i].length();
        }
        String last = parts[parts.length - 1];
        return at >= 0 && branch.length() - last.length() >= at && branch.endsWith(last);
    }
}
