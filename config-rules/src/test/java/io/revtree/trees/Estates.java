package io.revtree.trees;

import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.revtree.ConfigSnapshot;
import io.revtree.RuleViolationException;
import io.revtree.Violation;
import io.revtree.trees.estate.Estate;
import io.revtree.trees.estate.Port;
import io.revtree.trees.estate.Profile;
import io.revtree.trees.estate.Site;
import io.revtree.trees.estate.Vlan;
import java.util.ArrayList;
import java.util.List;

/** Messages of {@code estate.proto}, and ways to look at violations. */
final class Estates {

    static final String PORT = "/sites/a/ports/1";

    private Estates() {}

    /** Returns two sites, of which the first has a port with the profile {@code office} and VLAN 10. */
    static Estate estate() {
        return Estate.newBuilder()
                .addProfiles(profile("guest"))
                .addProfiles(profile("office"))
                .addSites(Site.newBuilder()
                        .setName("a")
                        .addVlans(Vlan.newBuilder().setId(10))
                        .addPorts(port("1").setProfile("office").addVlans(10).setAddress("10.0.0.1")))
                .addSites(Site.newBuilder()
                        .setName("b")
                        .addVlans(Vlan.newBuilder().setId(20)))
                .build();
    }

    static Profile profile(String name) {
        return Profile.newBuilder().setName(name).build();
    }

    static Port.Builder port(String name) {
        return Port.newBuilder().setName(name);
    }

    /** Returns the violations that refuse a commit; none if it lands. */
    static List<Violation> refusal(Runnable commit) {
        RuleViolationException refused = catchThrowableOfType(RuleViolationException.class, commit::run);
        return refused == null ? List.of() : refused.violations();
    }

    static List<Violation> violations(ConfigSnapshot state) {
        List<Violation> all = new ArrayList<>();
        state.checkRules(all::add);
        return all;
    }

    /** Returns path, field, value and rule of each violation. */
    static List<String> brief(List<Violation> violations) {
        return violations.stream()
                .map(each -> each.path() + " " + each.field() + "=" + each.value() + " " + each.rule())
                .toList();
    }
}
