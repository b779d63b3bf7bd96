# Converts Maven's dependency BOM into the SBOM of a distribution, with exactly one component for each of $jars.

def enclosed($jar):
  . as $outer
  | [ $jar.enclosed[]
      | select(.name != $outer.name)
      | "pkg:maven/\(.group)/\(.name)@\(.version)?type=jar" as $purl
      | {type: "library", "bom-ref": "\($jar.path)!\($purl)"} + . + {$purl} ];

def component($jar):
  enclosed($jar) as $enclosed
  | del(.licenses[]?.license.text, .scope)
  + { type: "library",
      hashes: [{alg: "SHA-256", content: $jar.sha256}],
      evidence: {occurrences: [{location: $jar.path}]} }
  + if $enclosed == [] then {} else {components: $enclosed} end;

def file:
  "\(.name)-\(.version)\((.purl | capture("classifier=(?<word>[^&]+)") | "-" + .word) // "").jar";

.metadata.component as $command
| ([$command] + .components | map({key: file, value: .}) | from_entries) as $known
| [ $jars[]
    | . as $jar
    | $known[.path | sub(".*/"; "")] // error("\($jar.path) is not in Maven's dependency BOM")
    | component($jar) ] as $components
| [$components[]."bom-ref"] as $inside
| { bomFormat,
    specVersion,
    version: 1,
    metadata: {
      timestamp: ($ENV.SOURCE_DATE_EPOCH | tonumber | todate),
      component: {
        type: "application",
        "bom-ref": "baton",
        name: "baton",
        $version,
        licenses: ($command.licenses | del(.[].license.text)),
        properties: [{name: "commit", value: $commit}] } },
    $components,
    dependencies: (
      [{ref: "baton", dependsOn: [$command."bom-ref"]}]
      + ( [.dependencies[] | select(.ref | IN($inside[])) | .dependsOn |= ((. // []) | map(select(IN($inside[]))) | sort)]
          | sort_by(.ref) ) ) }
