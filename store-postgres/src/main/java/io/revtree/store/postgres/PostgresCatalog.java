package io.revtree.store.postgres;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The tables that exist in the database. The first write creates them, so a reader with a wrong URL leaves nothing behind. Thread-safe. */
final class PostgresCatalog {

    private static final int NAMES_SHOWN = 10;

    private final PostgresRequests requests;
    private final PostgresTables tables;
    private final Sql existing;

    /** A table is never looked for again, so one that is dropped causes errors, and does not pass for an empty one. */
    private final Set<String> found = ConcurrentHashMap.newKeySet();

    /** Looks for the tables, while the store opens. */
    PostgresCatalog(PostgresRequests requests, PostgresTables tables) {
        this.requests = requests;
        this.tables = tables;
        existing = Sql.of(
                "SELECT name FROM (VALUES (?), (?), (?)) t (name) WHERE to_regclass(name) IS NOT NULL",
                tables.blobs(),
                tables.refs(),
                tables.moments());
        found.addAll(requests.open(existing, row -> row.getString(1)));
    }

    boolean has(String table) {
        if (!found.contains(table)) {
            found.addAll(requests.read(existing, row -> row.getString(1)));
        }
        return found.contains(table);
    }

    /** Looks for the tables first, since even {@code IF NOT EXISTS} needs the right to create them. */
    void createMissing() {
        if (!(has(tables.blobs()) && has(tables.refs()) && has(tables.moments()))) {
            // Without the lock, one of two processes that start together would fail.
            Sql create = Sql.of("SELECT pg_advisory_xact_lock(hashtext('revtree')); " + tables.definition());
            requests.read(create, row -> true); // as harmless to repeat as a read
        }
    }

    /** Names the trees and schemas that the user may have meant instead of a tree. */
    String alternativesTo(String tree) {
        List<String> trees = has(tables.refs())
                ? names(Sql.of(tables.sql("SELECT DISTINCT tree FROM {refs} WHERE tree <> ?"), tree))
                : List.of();
        List<String> schemas = names(Sql.of("""
                SELECT nspname FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
                WHERE relname = 'revtree_refs' AND c.oid IS DISTINCT FROM to_regclass(?)""", tables.refs()));
        List<String> parts = new ArrayList<>();
        if (!trees.isEmpty()) {
            parts.add("tree=" + String.join(", tree=", trees));
        }
        if (!schemas.isEmpty()) {
            parts.add("Revtree's tables in schema=" + String.join(", schema=", schemas));
        }
        return parts.isEmpty() ? "no other tree" : String.join(", and ", parts);
    }

    private List<String> names(Sql query) {
        return requests.read(
                query.followedBy(Sql.of(" ORDER BY 1 LIMIT ?", NAMES_SHOWN + 1)),
                row -> row.getRow() > NAMES_SHOWN ? "..." : row.getString(1));
    }
}
