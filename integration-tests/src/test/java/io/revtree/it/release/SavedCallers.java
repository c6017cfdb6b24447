package io.revtree.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;

/** Plays the callers of a server on a saved tree: the holders of its tokens, and its agents. */
final class SavedCallers {

    private final ServedRelease server;
    private final Client client;

    SavedCallers(ServedRelease server, Client client) {
        this.server = server;
        this.client = client;
    }

    void logIn() throws IOException, InterruptedException {
        expect("GET /v1/caller", "{status: 200, body: {name: ann, role: write}}");
        expect("GET /v1/caller | As: rob", "{status: 200, body: {name: rob, role: read}}");
        expect("GET /v1/caller | As: ida", "{status: 200, body: {name: 'Ida Müller', role: admin}}");
    }

    void logInWithChangedTokens() throws IOException, InterruptedException {
        expect("GET /v1/caller | As: replaced", "{status: 200, body: {name: ci, role: read}}");
        expect("GET /v1/caller | As: expiring", "{status: 200, body: {name: ci, role: read}}");
        expect("GET /v1/caller | As: expired", "{status: 401}");
    }

    /** The canary d1 has had its call. The others are freed, since a roll-out of 0.4 begins anew with a first wave. */
    void answerTheAgents() throws IOException, InterruptedException {
        expect("POST /v1/reconcilers/agents/rollout/now?path=/ | As: ida", "{status: 200}");
        expect("POST /v1/reconcilers/agents/call?path=/devices/d1&wait=1s | As: ida", "{status: 204}");
        expect(
                "POST /v1/reconcilers/agents/call?path=/devices/d3 | As: ida",
                "{status: 200, body: {wanted: {vlan: 2}}}");
        expect(
                "POST /v1/reconcilers/agents/report | As: ida | {\"path\": \"/devices/d3\", \"number\": <call>, \"exit_code\": 0}",
                "{status: 204}");
        expect("GET /v1/reconcilers/agents/target?path=/devices/d3", "{body: {state: APPLIED}}");
    }

    /** The agent of d1 has named an unknown call, so it gets none before a retry. */
    void endTheDispute() throws IOException, InterruptedException {
        expect("POST /v1/reconcilers/native/call?path=/devices/d1&wait=1s | As: ida", "{status: 204}");
        expect("POST /v1/reconcilers/native/retry?path=/devices/d1 | As: ida", "{status: 200}");
        expect(
                "POST /v1/reconcilers/native/call?path=/devices/d1 | As: ida",
                "{status: 200, body: {wanted: {vlan: 2}}}");
    }

    void readTheFormsOfFiles() throws IOException, InterruptedException {
        expect("GET /v1/tree/profiles/tasks?at=files&native=true", "{body: [first, second]}");
        expect("GET /v1/tree/vlans/1?at=files", "{body: {purpose: first, next_documents: [{purpose: second}]}}");
    }

    private void expect(String request, String members) throws IOException, InterruptedException {
        JsonObject answer = server.exchange(client, request).getAsJsonObject("answer");
        assertThat(JsonComparison.breaks(JsonParser.parseString(members), answer))
                .as("%s: %s", request, answer)
                .isEmpty();
    }
}
