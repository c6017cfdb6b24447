package io.revtree.spring;

import io.revtree.CommitId;
import io.revtree.CommitOptions;
import io.revtree.ConfigRoot;
import io.revtree.examples.access.Adapter;
import io.revtree.status.Confirmations;
import io.revtree.status.DeadlineStatus;
import java.time.Duration;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** The manual's example of commits with a deadline. */
@RestController
class TrialController {

    private final ConfigRoot root;
    private final Confirmations confirmations;

    TrialController(ConfigRoot root, Confirmations confirmations) {
        this.root = root;
        this.confirmations = confirmations;
    }

    @PostMapping("/trials")
    CommitId tryOut(@RequestBody Adapter adapter) {
        return root.with(CommitOptions.standard().confirmWithin(Duration.ofMinutes(10)))
                .prepare(edits -> edits.add("/adapters", adapter))
                .submit()
                .commit()
                .id();
    }

    @PostMapping("/trials/{commit}/confirm")
    DeadlineStatus confirm(@PathVariable("commit") String commit) {
        return confirmations.confirm(commit);
    }
}
