package io.althing.chaos.drill;

import java.util.List;

/**
 * What came of hurting a cluster.
 *
 * @param held whether everything was as promised
 * @param findings what was seen, one sentence each
 */
public record Outcome(boolean held, List<String> findings) {
    public Outcome {
        findings = List.copyOf(findings);
    }
}
