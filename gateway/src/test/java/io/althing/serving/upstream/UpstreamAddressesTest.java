package io.althing.serving.upstream;

import static io.althing.serving.route.TrafficRouterContract.DIGITS;
import static io.althing.serving.route.TrafficRouterContract.V1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.registry.values.VersionId;
import io.althing.serving.gateway.UpstreamSetUp;
import io.althing.serving.runtime.ModelLoadException;
import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class UpstreamAddressesTest extends UpstreamSetUp {
    @Test
    void a_query_that_a_client_did_not_escape_reaches_the_server() throws Exception {
        assertThat(ask("?tags=a|b%20{c}\u00fc\u20ac", "ann", ROW)).startsWith("HTTP/1.1 200");
        assertThat(tags).isEqualTo("a|b {c}\u00fc\u20ac");
    }

    @Test
    void a_password_in_the_address_is_never_shown() {
        status = 401;

        assertThatThrownBy(() -> gateway.install(DIGITS, V1, FILE)).hasMessageContaining("401")
                .hasMessageNotContaining("secret");
    }

    @Test
    void a_name_that_makes_no_host_is_refused_with_the_remedy() {
        try (var named = new UpstreamRuntime(URI.create("http://$model-$version.models"), Duration.ofSeconds(1))) {
            assertThatThrownBy(() -> named.load(DIGITS, new VersionId("v_1"), FILE))
                    .isInstanceOf(ModelLoadException.class).hasMessageContaining("without underscores");
        }
    }

    @Test
    void a_query_that_cannot_be_passed_on_does_not_show_the_servers_address() throws Exception {
        assertThat(ask("?tags=a#b#c", "ann", ROW)).startsWith("HTTP/1.1 400").doesNotContain("127.0.0.1");
    }
}
