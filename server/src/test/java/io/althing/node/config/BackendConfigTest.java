package io.althing.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.node.BackendWatch;
import io.althing.node.process.ConfigException;
import io.althing.serving.backend.Backend;
import io.althing.serving.openai.OpenAiSettings;
import io.althing.serving.runtime.Protocol;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackendConfigTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final String AGENT = """
            region: eu-west
            api: http://127.0.0.1:7720
            token: agent.token
            key: region.key
            policy: policy.yaml
            data: agent
            gateway: {host: 127.0.0.1, port: 7721}
            """;

    @TempDir
    Path dir = Path.of("");

    private Path written(String more) throws IOException {
        return Files.writeString(dir.resolve("agent.yaml"), AGENT + more);
    }

    @Test
    void entries_inherit_nothing_and_the_fields_beside_them_are_for_all_other_models() throws Exception {
        List<BackendConfig> entries = AgentConfig
                .read(written(
                        """
                                upstream: http://triton:8000
                                upstreamRequests: 4
                                backends:
                                  - {tags: [kind=chat], protocol: openai, upstream: 'http://llm:8000/v1', credentials: llm.token, loadSeconds: 900}
                                  - {models: [digits], modelMemory: 512, ownProcess: true}
                                  - {models: ["rank-*"], router: 'http://splitter/targets'}
                                  - {models: [churn], protocol: kserve-v1, upstream: 'http://127.0.0.1:$port', command: [serve, --workers, 2, $port]}
                                """))
                .entries();

        assertThat(entries.get(0).backend(TIMEOUT)).get().isInstanceOfSatisfying(Backend.Server.class, chat -> {
            assertThat(chat.credentials()).contains(dir.resolve("llm.token"));
            assertThat(chat.timeout()).isEqualTo(OpenAiSettings.WHOLE_ANSWER);
            assertThat(chat.requests()).isEmpty();
        });
        assertThat(entries.get(0).loading()).hasMinutes(15);
        assertThat(entries.get(1).backend(TIMEOUT)).contains(new Backend.Onnx(512L << 20, TIMEOUT, false));
        assertThat(entries.get(2).backend(TIMEOUT)).isEmpty();
        assertThat(entries.get(3).protocol()).contains(Protocol.KSERVE_V1);
        assertThat(entries.get(3).command()).contains(List.of("serve", "--workers", "2", "$port"));
        assertThat(entries.get(4).selector().models()).containsExactly("*");
        assertThat(entries.get(4).upstreamRequests()).contains(4);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            upstream: 'http://a:1' | it selects no model
            models: ['*-llm'] | a prefix followed by *
            tags: ['=chat'] | KEY or KEY=VALUE
            models: [m], protocol: openai | protocol has no effect without upstream
            models: [m], upstream: 'http://a:1', protocol: soap | kserve-v1
            models: [m], upstream: 'http://a:1', router: 'http://b:1' | upstream has no effect beside router
            models: [m], upstream: 'http://a:1', modelMemory: 512 | modelMemory has no effect
            models: [m], upstream: 'http://a:1', ownProcess: true | ownProcess has no effect
            models: [m], upstream: 'http://a:1', openai: {silenceSeconds: 5} | without `protocol: openai`
            models: [m], upstream: 'http://a:1', loadSeconds: 0 | loadSeconds must be 1 to 86400, not 0
            models: [m], upstream: 'http://a:1', command: [serve] | both must name $port
            models: [m], upstream: 'ftp://a:1' | upstream must be an address
            """)
    void a_mistake_is_named_with_its_entry(String fields, String words) {
        assertThatThrownBy(() -> AgentConfig.read(written("backends: [{models: [first]}, {" + fields + "}]\n")))
                .isInstanceOf(ConfigException.class).hasMessageContainingAll("backends[1]", words);
    }

    @Test
    void a_changed_list_is_used_once_and_a_faulty_one_never() throws Exception {
        List<Integer> used = new ArrayList<>();
        try (var watch = new BackendWatch(AgentConfig.read(written("")), config -> used.add(config.entries().size()))) {
            watch.read(written("# nothing but a comment\n"));
            watch.read(written("backends: [{models: [m]}]\n"));
            watch.read(written("backends: [{models: [m]}]\n"));
            watch.read(written("totalModelMemory: 512\nbackends: [{models: [m]}]\n"));
            assertThat(watch.fault()).isEmpty();

            watch.read(written("backends: [{models: [m]}, {model: n}]\n"));
            assertThat(watch.fault()).get().asString().contains("the former backends stay in use", "backends[1]");

            watch.read(written("name: other\ntotalModelMemory: 512\nbackends: [{models: [m]}]\n"));
            assertThat(watch.fault()).get().asString().contains("restart the agent");
        }
        assertThat(used).containsExactly(2, 2);
    }

    @Test
    void versions_are_moved_after_a_change_and_again_after_a_pause_until_all_are() throws Exception {
        var tries = new AtomicInteger();
        List<Integer> pulses = new ArrayList<>();
        try (var watch = new BackendWatch(AgentConfig.read(written("")), _ -> {})) {
            watch.moveIfDue(() -> pulses.add(-1));
            watch.read(written("backends: [{models: [m]}]\n"));
            for (int pulse = 0; pulse < 100; pulse++) {
                int now = pulse;
                watch.moveIfDue(() -> pulses.add(now) && tries.incrementAndGet() == 2);
            }
        }
        assertThat(pulses).containsExactly(0, 31);
    }
}
