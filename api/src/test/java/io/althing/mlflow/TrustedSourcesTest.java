package io.althing.mlflow;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TrustedSourcesTest {
    private final TrustedSources sources = new TrustedSources(List.of("https://files.test", "/mnt/models/", "hdfs://"),
            Optional.of(
                    new TrackingServer(URI.create("http://runs.test:5000/team"), Optional.empty(), Optional.empty())));

    @ParameterizedTest
    @ValueSource(strings = {"s3://b/m", "gs://b/m", "runs:/r/m", "mlflow-artifacts:/1/m",
            "wasbs://c@a.blob.core.windows.net/m",
            "https://files.test/m", "http://runs.test:5000/api/m", "mlflow-artifacts://runs.test:5000/m",
            "/mnt/models/m",
            "file:///mnt/models/m", "hdfs://any:8020/m"})
    void object_stores_the_tracking_server_and_what_is_listed_are_trusted(String address) {
        assertThatCode(() -> sources.require(address)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(strings = {"https://other.test/m", "HTTP://other.test/m", "http://files.test/m",
            "https://files.test.other.test/m",
            "https://files.test@other.test/m", "https://files.test:8443/m", "mlflow-artifacts://other.test/m",
            "mlflow-artifacts:/\t/other.test/m", "ftp://other.test/m", "r2://b@other.test/m",
            "runs://other@databricks/r/m",
            "models://other/m/1", "/mnt/models-2/m", "file:///etc", "file://other/mnt/models/m", "model", "C:\\m"})
    void other_hosts_and_local_paths_are_refused(String address) {
        assertThatThrownBy(() -> sources.require(address)).hasMessageContaining("api.mlflowSources");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "files.test", "https://*.test", "models"})
    void the_list_takes_only_what_an_address_can_begin_with(String place) {
        assertThatIllegalArgumentException().isThrownBy(() -> TrustedSources.requirePlace(place));
    }
}
