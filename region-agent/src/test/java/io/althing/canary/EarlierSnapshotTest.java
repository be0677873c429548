package io.althing.canary;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.evidence.LogWealth;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The file holds 30 checks of two equal versions. The expected figures are those of the build that wrote it. */
class EarlierSnapshotTest {
    private static final CanarySettings P95 = CanarySettings.of(new MetricSettings("latency",
            new MetricKind.Quantile(new BigDecimal("0.95")), HarmDirection.INCREASE,
            new Limits(new Threshold.Relative(new BigDecimal("0.2")), Optional.empty(), Optional.empty()),
            Standing.ordinary()));

    private static CanaryAnalysis opened() throws IOException {
        return CanaryAnalysis.restore(P95,
                Files.readAllBytes(Path.of("src", "test", "resources", "memories", "quantile-format-9.bin")));
    }

    @Test
    void a_quantile_of_format_9_keeps_its_evidence_and_its_ratio() throws IOException {
        var evidence = CanaryAnalysis.restore(P95, opened().snapshot()).evidence();

        assertThat(evidence.rollback()).isEqualTo(new LogWealth(-2_991_086_351L));
        assertThat(evidence.of("latency").effect()).contains(new Effect(979_166_667, 882_352_941, 1_108_695_652));
    }

    @Test
    void it_goes_on_to_find_a_canary_that_has_become_slow() throws IOException {
        CanaryAnalysis analysis = opened();
        var random = new Random(2);
        for (int check = 0; check < 30; check++) {
            for (int user = 0; user < 400; user++) {
                boolean canary = user % 4 == 0;
                analysis.record(canary ? Arm.CANARY : Arm.STABLE, "latency",
                        (canary ? 100 : 50) * Math.exp(0.4 * random.nextGaussian()));
            }
            analysis.closeCheck(Instant.EPOCH);
        }

        assertThat(analysis.evidence().rollback().nanoNats() / 1e9).isGreaterThan(Math.log(1000));
        assertThat(analysis.evidence().of("latency").effect().orElseThrow().estimate()).isGreaterThan(1_200_000_000L);
    }
}
