package io.althing.events;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Shows a webhook's receiver who sends. */
final class Proof {
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private Proof() {}

    /** What is sent. PagerDuty reads its key in the body, and the key may change while a letter waits. */
    static byte[] body(Webhook webhook, WebhookMessages.Letter letter) {
        if (webhook.format() != Format.PAGERDUTY) {
            return letter.body();
        }
        try {
            return JSON.writeValueAsBytes(
                    JSON.readValue(letter.body(), ObjectNode.class).put("routing_key", webhook.key()));
        } catch (IOException e) {
            throw new IllegalStateException("every letter is a JSON object", e);
        }
    }

    /** @param second when it is sent, since 1970 */
    static void add(Webhook webhook, WebhookMessages.Letter letter, long second, HttpRequest.Builder request) {
        login(webhook).ifPresent(login -> request.header("Authorization", "Basic " + login));
        switch (webhook.format()) {
            case CLOUDEVENTS -> request.header("webhook-id", letter.id())
                    .header("webhook-timestamp", Long.toString(second))
                    .header("webhook-signature", signatures(webhook, letter, second));
            case MLFLOW -> {
                request.header("X-MLflow-Delivery-Id", letter.id()).header("X-MLflow-Timestamp", Long.toString(second));
                webhook.secret().ifPresent(secret -> request.header("X-MLflow-Signature",
                        "v1," + sign(secret.shown().getBytes(StandardCharsets.UTF_8), letter, second)));
            }
            case ALERTMANAGER, OPENTELEMETRY ->
                webhook.secret().ifPresent(token -> request.setHeader("Authorization", token.bearer()));
            case SLACK, PAGERDUTY -> {
            }
        }
    }

    /** The address's user and password, as Basic authentication sends them. */
    static Optional<String> login(Webhook webhook) {
        return Optional.ofNullable(webhook.address().getUserInfo()).map(user -> user.contains(":") ? user : user + ":")
                .map(login -> Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)));
    }

    /** A signature by each key that a receiver may have; one that verifies is enough for it. */
    private static String signatures(Webhook webhook, WebhookMessages.Letter letter, long second) {
        return webhook.secret().stream().flatMap(known -> known.all().stream())
                .flatMap(secret -> Webhook.keys(secret).stream())
                .map(key -> "v1," + sign(key, letter, second)).collect(Collectors.joining(" "));
    }

    private static String sign(byte[] key, WebhookMessages.Letter letter, long second) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            mac.update((letter.id() + "." + second + ".").getBytes(StandardCharsets.UTF_8));
            return Base64.getEncoder().encodeToString(mac.doFinal(letter.body()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has HMAC with SHA-256", e);
        }
    }
}
