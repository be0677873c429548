/** What the adapters to other people's proxies and clusters have in common. */
@NullMarked
package io.althing.router;

import org.jspecify.annotations.NullMarked;
