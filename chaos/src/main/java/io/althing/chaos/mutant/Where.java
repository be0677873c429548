package io.althing.chaos.mutant;

import io.althing.chaos.stores.StoresDrill;

/** What a planted bug is hunted in. */
sealed interface Where {
    /** Simulated lives. */
    record Lives() implements Where {}

    /** Lives of users. */
    record Users() implements Where {}

    /** Lives of a version that gets all users at once. */
    record Probation() implements Where {}

    /** Random, hostile and plausible commands. */
    record Commands() implements Where {}

    /** Weeks in which regions come and go. */
    record Regions() implements Where {}

    /** Days of stable versions under the lasting watch. */
    record AfterRollouts() implements Where {}

    /** Late orders to the fence before a router. */
    record Orders() implements Where {}

    /** A schedule that real stores are led through. */
    record Stores(StoresDrill drill) implements Where {}

    /** A loss of power while a process does this work. */
    record Power(String work) implements Where {}
}
