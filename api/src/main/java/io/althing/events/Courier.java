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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Brings a letter to a webhook's address once, and reads from the answer whether to come again. */
final class Courier {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    /** As much of an answer is shown to people. */
    private static final int SHOWN = 300;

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

    Answer bring(Webhook webhook, Letters.Letter letter) throws InterruptedException {
        try {
            if (!webhook.allowed()) {
                return new Answer.NotNow(
                        webhook.address().getHost() + " is in a private network; allow it with \"anywhere\": true",
                        Duration.ZERO);
            }
            HttpRequest.Builder request = HttpRequest.newBuilder(webhook.address())
                    .header("Content-Type", letter.type())
                    .POST(HttpRequest.BodyPublishers.ofByteArray(Proof.body(webhook, letter)));
            Proof.add(webhook, letter, clock.instant().getEpochSecond(), request);
            return ask(webhook, request.build());
        } catch (UnknownHostException | IllegalArgumentException e) {
            return new Answer.NotNow(e.toString(), Duration.ZERO);
        }
    }

    /** The status decides, even if the rest of the answer never comes. */
    private Answer ask(Webhook webhook, HttpRequest request) throws InterruptedException {
        var head = new CompletableFuture<HttpResponse.ResponseInfo>();
        var said = new ByteArrayOutputStream();
        // a character has up to three bytes
        int kept = 3 * SHOWN + webhook.address().toASCIIString().length();
        var exchange = http.sendAsync(request, info -> {
            head.complete(info);
            return HttpResponse.BodySubscribers.ofByteArrayConsumer(part -> part.ifPresent(
                    bytes -> said.write(bytes, 0, Math.min(bytes.length, kept - said.size()))));
        });
        try {
            exchange.get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            if (!head.isDone()) {
                return new Answer.NotNow(String.valueOf(e.getCause()), Duration.ZERO);
            }
        } catch (TimeoutException e) {
            if (!head.isDone()) {
                return new Answer.NotNow("no answer in " + PATIENCE.toSeconds() + " s", Duration.ZERO);
            }
        } finally {
            exchange.cancel(true);
        }
        return judged(webhook, head.join(), shown(webhook.address(), said.toString(StandardCharsets.UTF_8)));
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

    /** The answer's beginning. Servers quote the path and the query in their errors, and both may be the secret. */
    private static String shown(URI address, String said) {
        String path = address.getRawPath();
        String query = "?" + address.getRawQuery();
        var shown = new StringBuilder();
        for (int at = 0; at < Math.min(SHOWN, said.length());) {
            if (path.length() > 1 && said.startsWith(path, at)) {
                shown.append("/…");
                at += path.length();
            } else if (address.getRawQuery() != null && said.startsWith(query, at)) {
                shown.append("?…");
                at += query.length();
            } else {
                shown.append(said.charAt(at++));
            }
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
