package dev.parley.http.api.route;

import java.util.List;

/** Serves one subject of the API, under one path or several. */
public interface Resource {
    List<Route> routes();
}
