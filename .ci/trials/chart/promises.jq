# Lists what an installation relies on in rendered objects, one fact in each line: the objects themselves, which a tool that prunes would
# delete; the fields that Kubernetes cannot update; and the names, ports and paths that users' patches, Secrets and data refer to.

# The position of a named element in its list does not matter.
def by_name:
  walk(if type == "array" and length > 0 and all(type == "object" and (.mountPath // .name // .key))
    then INDEX(.mountPath // .name // .key) else . end);

def is_promised:
  test("^spec\\.(selector|podSelector|serviceName|podManagementPolicy|volumeClaimTemplates|clusterIP|accessModes)")
  or test("\\.(ports|volumeMounts|secretName|claimName|items)(\\.|$)");

.[]
| "\(.kind)/\(.metadata.name // .metadata.generateName)" as $object
| $object,
  (by_name | paths(type != "object" and type != "array") as $path
    | ($path | map(tostring) | join(".")) as $name
    | select(($name | is_promised) and getpath($path) != $path[-2])
    | "\($object) \($name) \(getpath($path) | tojson)")
