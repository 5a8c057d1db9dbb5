package dev.parley.client.instance;

import org.jspecify.annotations.Nullable;

/** @param running the version that the program ran well at the time. It equals {@code version} after a late failure */
record Rejection(ConfigVersion version, @Nullable ConfigVersion running, String reason) {}
