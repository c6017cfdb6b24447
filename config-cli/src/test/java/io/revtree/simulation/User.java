package io.revtree.simulation;

import io.revtree.service.access.AccessPolicy;
import io.revtree.service.access.Grant;
import io.revtree.service.access.Identity;
import io.revtree.service.access.Protection;
import java.util.List;
import java.util.Locale;

/** The users of the simulated tree. Each team owns one site, and both share the profiles. Only team A may reveal its secrets. */
enum User {
    A,
    B,
    ADMIN;

    static final List<User> TEAMS = List.of(A, B);

    /** The profile that only approved proposals change. */
    static final String PROTECTED = "/profs/core";

    /** The token that must approve each change of the teams' own profiles. */
    static final String CHECK = "ci";

    /** The device that some scripts protect too. */
    static final String PROTECTED_DEVICE = "/sites/a/devs/edge";

    /** The rights of all users. */
    record Policy(boolean protectsDevice) implements AccessPolicy {
        @Override
        public List<Grant> grants(Identity caller) {
            if (caller.name().equals(CHECK)) {
                return List.of(new Grant(
                        List.of("/profs/**"), List.of(), List.of(), List.of("/profs/**"), Grant.ALL_BRANCHES));
            }
            User team = valueOf(caller.name().toUpperCase(Locale.ROOT));
            String site = team.site() + "/**";
            return List.of(new Grant(
                    List.of(),
                    List.of(site, "/profs/**"),
                    team == A ? List.of(site) : List.of(),
                    List.of(site, PROTECTED, "/profs/edge", team.profile()),
                    List.of("main", team + "/*")));
        }

        @Override
        public List<Protection> protections() {
            return List.of(
                    new Protection(
                            "main", protectsDevice ? List.of(PROTECTED, PROTECTED_DEVICE) : List.of(PROTECTED), 1),
                    new Protection("main", List.of(A.profile(), B.profile()), 1, List.of("token:" + CHECK)));
        }
    }

    static boolean hasPassword(String text) {
        return TEAMS.stream().anyMatch(team -> text.contains(team.marker() + "pw"));
    }

    Identity identity() {
        return new Identity(toString(), this == ADMIN ? Identity.Ceiling.ADMIN : Identity.Ceiling.WRITE);
    }

    User otherTeam() {
        return this == A ? B : A;
    }

    String site() {
        return "/sites/" + this;
    }

    /** Returns the profile that only this team approves. */
    String profile() {
        return "/profs/of-" + this;
    }

    String branch() {
        return this + "/work";
    }

    /** Returns the beginning of the names and values that only this team may see. */
    String marker() {
        return "team-" + this + "-";
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
