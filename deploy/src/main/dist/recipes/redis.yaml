# The group for "baton run cache --recipe redis". Create it with "baton apply -f redis.yaml".

group: ${GROUP:-cache}
replication: asynchronous   # The only mode that this recipe supports.
