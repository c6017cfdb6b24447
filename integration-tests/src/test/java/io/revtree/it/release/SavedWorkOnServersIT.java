package io.revtree.it.release;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;

/** Repeats all tests of the saved trees on the engines that need a server, once for each layout of keys and tables. */
@DisplayName("Work on a saved tree on a server")
@Tag("full")
class SavedWorkOnServersIT extends SavedTreeIT {

    @Override
    List<TreeBackup> engines() {
        return SavedTreeOnServersIT.engines();
    }

    /** Returns the last release of each layout. Release 0.2 changed the keys of Redis and Consul. */
    @Override
    List<Release> releases() {
        return List.of(Release.of("0.1"), Release.latest());
    }
}
