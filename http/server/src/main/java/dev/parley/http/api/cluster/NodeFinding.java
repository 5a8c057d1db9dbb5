package dev.parley.http.api.cluster;

/**
 * Something on a node that needs an operator.
 *
 * @param what a sentence without its subject, which is the node
 */
record NodeFinding(String kind, String what, String remedy) {}
