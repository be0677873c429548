package io.althing.serving.openai;

import java.math.BigDecimal;

/**
 * What a million tokens cost, in any currency.
 *
 * @param input The price of a million tokens of prompts. Range: 0 or more.
 * @param output The price of a million generated tokens. Range: 0 or more.
 */
public record Prices(BigDecimal input, BigDecimal output) {
    /** @throws IllegalArgumentException if one is below 0 */
    public Prices {
        if (input.signum() < 0 || output.signum() < 0) {
            throw new IllegalArgumentException("prices must be 0 or more, for a million tokens");
        }
    }

    /** Of a thousand such requests. */
    double perThousand(long inputTokens, long outputTokens) {
        return (inputTokens * input.doubleValue() + outputTokens * output.doubleValue()) / 1_000;
    }
}
