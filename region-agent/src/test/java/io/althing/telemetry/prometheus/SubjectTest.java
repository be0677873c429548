package io.althing.telemetry.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SubjectTest {
    @Test
    void a_name_matches_only_itself_also_in_a_regular_expression() {
        var subject = new Subject(new ModelName("a.b"), "canary", Optional.of(new VersionId("1.2")));
        assertThat(subject.in("up{v=\"$version\",s=~\"$model-$version-.*$\",t!~ `$version`,a='$arm'}"))
                .isEqualTo("up{v=\"1.2\",s=~\"a[.]b-1[.]2-.*$\",t!~ `1[.]2`,a='canary'}");
    }

    @Test
    void a_version_that_kubernetes_cannot_name_is_found_by_its_workload() {
        var subject = new Subject(new ModelName("rank"), "canary", Optional.of(new VersionId("1.0")));
        assertThat(subject.in("up{s=~'models-$name-.*'}")).isEqualTo("up{s=~'models-rank-1-0-d0ff5974-.*'}");
    }
}
