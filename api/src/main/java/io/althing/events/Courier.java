package io.althing.events;

import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;

/** Brings a letter to a webhook's address once, and reads from the answer whether to come again. */
final class Courier {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    /** As much of an answer is shown to people. */
    private static final int SHOWN = 300;
    /** Java's client says only this of a 204 that has {@code Transfer-Encoding} or a length, as that of some servers has. */
    private static final String NO_CONTENT_WITH_LENGTH = "unexpected content length header with 204 response";

    private final HttpClient http;
    private final InstantSource clock;

    Courier(HttpClient http, InstantSource clock) {
        this.http = http;
        this.clock = clock;
    }

    /** What the receiver made of a letter. */
    sealed interface Answer {
        /** It has the letter. */
        record Taken() implements Answer {}

        /**
         * It may take the letter another time.
         *
         * @param pause what the receiver asked for; zero if nothing
         */
        record NotNow(String why, Duration pause) implements Answer {}

        /** It will not take this letter, whenever it comes. */
        record Never(String why) implements Answer {}

        /** It probably will not take this letter, but also answers so while it is set up. */
        record HardlyEver(String why, Duration pause) implements Answer {}
    }

    Answer bring(Webhook webhook, WebhookMessages.Letter letter) throws InterruptedException {
        return bring(webhook, letter, (status, said) -> {});
    }

    /** @param heard told the status and the beginning of the receiver's answer, if there is one */
    Answer bring(Webhook webhook, WebhookMessages.Letter letter, BiConsumer<Integer, String> heard)
            throws InterruptedException {
        try {
            if (!webhook.allowed()) {
                return new Answer.NotNow(
                        webhook.whyNotAllowed(),
                        Duration.ZERO);
            }
            HttpRequest.Builder request = HttpRequest.newBuilder(webhook.address())
                    .header("Content-Type", letter.type())
                    .POST(HttpRequest.BodyPublishers.ofByteArray(Proof.body(webhook, letter)));
            Proof.add(webhook, letter, clock.instant().getEpochSecond(), request);
            return ask(webhook, request.build(), heard);
        } catch (UnknownHostException | IllegalArgumentException e) {
            return new Answer.NotNow(e.toString(), Duration.ZERO);
        }
    }

    /** The status decides, even if the rest of the answer never comes. */
    private Answer ask(Webhook webhook, HttpRequest request, BiConsumer<Integer, String> heard)
            throws InterruptedException {
        var head = new CompletableFuture<HttpResponse.ResponseInfo>();
        var said = new ByteArrayOutputStream();
        Map<String, String> secrets = secrets(webhook);
        // a character has up to three bytes
        int kept = 3 * (SHOWN + secrets.keySet().stream().mapToInt(String::length).sum());
        var exchange = http.sendAsync(request, info -> {
            head.complete(info);
            return HttpResponse.BodySubscribers.ofByteArrayConsumer(part -> part.ifPresent(
                    bytes -> said.write(bytes, 0, Math.min(bytes.length, kept - said.size()))));
        });
        try {
            exchange.get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            if (!head.isDone()) {
                String why = String.valueOf(e.getCause());
                return why.endsWith(NO_CONTENT_WITH_LENGTH)
                        ? new Answer.Taken()
                        : new Answer.NotNow(why, Duration.ZERO);
            }
        } catch (TimeoutException e) {
            if (!head.isDone()) {
                return new Answer.NotNow("no answer in " + PATIENCE.toSeconds() + " s", Duration.ZERO);
            }
        } finally {
            exchange.cancel(true);
        }
        String text = shown(secrets, said.toString(StandardCharsets.UTF_8));
        heard.accept(head.join().statusCode(), text);
        return judged(webhook, head.join(), text);
    }

    private Answer judged(Webhook webhook, HttpResponse.ResponseInfo info, String said) {
        int status = info.statusCode();
        String why = webhook.address().getHost() + " answers " + status
                + info.headers().firstValue("Location").map(to -> moved(webhook, to)).orElse("")
                + (said.isEmpty() ? "" : ": " + said);
        Duration pause = info.headers().firstValue("Retry-After").map(this::pause).orElse(Duration.ZERO);
        return switch (status) {
            case 400, 410, 413, 422 -> new Answer.Never(why);
            case 401, 403, 407, 408, 425, 429 -> new Answer.NotNow(why, pause);
            default -> switch (status / 100) {
                case 2 -> new Answer.Taken();
                case 4 -> new Answer.HardlyEver(why, pause);
                default -> new Answer.NotNow(why, pause);
            };
        };
    }

    /** What servers may quote in their errors and no log may hold, each with what is shown instead. */
    private static Map<String, String> secrets(Webhook webhook) {
        URI address = webhook.address();
        Map<String, String> secrets = new LinkedHashMap<>();
        Optional.of(address.getRawPath()).filter(path -> path.length() > 1).ifPresent(path -> secrets.put(path, "/…"));
        Optional.ofNullable(address.getRawQuery()).ifPresent(query -> secrets.put("?" + query, "?…"));
        Proof.login(webhook).ifPresent(login -> secrets.put(login, "…"));
        Optional.of(webhook.key()).filter(key -> !key.isEmpty()).ifPresent(key -> secrets.put(key, "…"));
        return secrets;
    }

    /** The answer's beginning. */
    private static String shown(Map<String, String> secrets, String said) {
        var shown = new StringBuilder();
        for (int at = 0; at < Math.min(SHOWN, said.length());) {
            String rest = said.substring(at);
            String part = secrets.keySet().stream().filter(rest::startsWith).findFirst().orElse(rest.substring(0, 1));
            shown.append(secrets.getOrDefault(part, part));
            at += part.length();
        }
        return shown.toString().replaceAll("\\s+", " ").strip();
    }

    /** Where it is now, without login and path: they may be the secret. */
    private static String moved(Webhook webhook, String location) {
        try {
            URI to = webhook.address().resolve(location);
            return " and has moved to " + to.getScheme() + "://"
                    + String.valueOf(to.getRawAuthority()).replaceFirst(".*@", "")
                    + "; put the new address into the webhook's 'url'";
        } catch (IllegalArgumentException e) {
            return " and has moved; put the new address into the webhook's 'url'";
        }
    }

    /** Seconds or a date, as HTTP has it. */
    private Duration pause(String asked) {
        try {
            Duration pause = asked.matches("[0-9]{1,9}")
                    ? Duration.ofSeconds(Long.parseLong(asked))
                    : Duration.between(clock.instant(),
                            Instant.from(ZonedDateTime.parse(asked, DateTimeFormatter.RFC_1123_DATE_TIME)));
            return pause.isNegative() ? Duration.ZERO : pause;
        } catch (DateTimeException e) {
            return Duration.ZERO;
        }
    }
}
