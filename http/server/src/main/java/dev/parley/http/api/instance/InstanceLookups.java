package dev.parley.http.api.instance;

import dev.parley.coordination.config.fleet.InstanceIdentity;
import dev.parley.coordination.config.fleet.RolloutExposure;
import dev.parley.coordination.config.rollout.InstanceStates;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.MapView;

/** Answers the questions of {@link InstanceStates} from the node's caches, with the memory of one request. */
record InstanceLookups(ApiRequest request, OpenRead read, LayerDigests digests, ExposureCache exposures)
        implements InstanceStates.Lookups {
    InstanceStates statesOf(String application) {
        return new InstanceStates(request.caller().user(), request.caller()::may, read, this, application);
    }

    @Override
    public RolloutExposure exposure(InstanceIdentity instance) {
        return exposures.of(read, instance);
    }

    @Override
    public String digest(MapView seen, Bytes layer, long revision) {
        long[] reserved = {0};
        try {
            return digests.of(read.at(revision, seen), layer, bytes -> {
                request.heap().require(bytes);
                reserved[0] += bytes;
            });
        } finally {
            request.heap().release(reserved[0]);
        }
    }
}
