@import io.althing.page.Words
@param java.time.Instant at
<time datetime="${at.truncatedTo(java.time.temporal.ChronoUnit.SECONDS).toString()}">${Words.time(at)} UTC</time>