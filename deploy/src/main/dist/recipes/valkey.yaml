# The group for "baton run cache --recipe valkey". Create it with "baton apply -f valkey.yaml".

group: ${GROUP:-cache}
replication: asynchronous   # The only mode that this recipe supports.
