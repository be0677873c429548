package io.althing.watch;

/** So much loss in so many observations. */
record Share(double loss, double count) {
    static final Share NONE = new Share(0, 0);

    Share plus(Share other) {
        return new Share(loss + other.loss, count + other.count);
    }

    double mean() {
        return count == 0 ? 0 : loss / count;
    }

    /** The end of Wilson's interval, so many standard deviations above the mean; below it if they are negative. */
    double bound(double deviations) {
        double square = deviations * deviations;
        return (loss + square / 2 + deviations * Math.sqrt(Math.max(0, loss * (1 - mean())) + square / 4))
                / (count + square);
    }
}
