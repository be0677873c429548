package io.althing.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class PolicySizeTest {
    private static PolicyFile.Result read(int windows, String zone) {
        String window = "      - {kind: deny, schedule: 0 18 * * 5, duration: 62h, timeZone: " + zone + "}\n";
        String text = """
                apiVersion: althing.io/v1
                kind: RegionPolicy
                metadata: {region: eu-west}
                spec:
                  gates:
                    windows:
                """ + window.repeat(windows);
        return PolicyFile.read("eu-west.yaml", text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void a_short_file_whose_windows_fit_no_audit_entry_is_at_fault() {
        assertThat(read(40, "Europe/Dublin")).isInstanceOfSatisfying(PolicyFile.Result.Faulty.class,
                faulty -> assertThat(faulty.text()).contains("eu-west.yaml: is too large", "timeZone"));
    }

    @Test
    void fewer_windows_fit_and_so_do_those_without_summer_time() {
        assertThat(read(30, "Europe/Dublin")).isInstanceOf(PolicyFile.Result.ForRegion.class);
        assertThat(read(40, "UTC")).isInstanceOf(PolicyFile.Result.ForRegion.class);
    }
}
