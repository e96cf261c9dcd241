package dev.workhorse.autoconfigure.internal.endpoint.store;

import java.util.List;

import dev.workhorse.autoconfigure.internal.endpoint.route.ExtendedDescriptor;
import dev.workhorse.autoconfigure.internal.endpoint.route.Route;
import dev.workhorse.autoconfigure.internal.golive.GoLive;

/**
 * The endpoint's route that runs the go-live check on the node that answers.
 */
public final class GoLiveRoutes {

	private final GoLive goLive;

	public GoLiveRoutes(GoLive goLive) {
		this.goLive = goLive;
	}

	public List<Route> routes() {
		return List.of(Route.get("go-live").httpOnly().to((request) -> new ExtendedDescriptor(this.goLive.run())));
	}

}
