# The group for "baton run cache --recipe redis". Create it with "baton apply -f redis.yaml".

group: ${GROUP:-cache}
replication: asynchronous   # The only mode that this recipe supports.
ttl: 10s                    # The failover time after the primary's machine fails.
max-lag: 1048576            # A replica that is known to lack more bytes than this is not promoted automatically.
gather: 10s                 # After all nodes were down, how long to wait for the latest primary.
