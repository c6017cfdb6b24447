package io.revtree.it.release;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;

/** Runs the tests of saved trees on the engines that need a server. */
@DisplayName("Saved tree on a server")
@Tag("ci")
class SavedTreeOnServersIT extends SavedTreeIT {

    @Override
    List<TreeBackup> engines() {
        return TreeBackup.all().stream()
                .filter(engine -> !(engine instanceof RocksDbBackup))
                .toList();
    }
}
