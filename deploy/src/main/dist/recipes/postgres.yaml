# A group for `baton run db --recipe postgres`. Create it with `baton apply -f postgres.yaml`.
group: db
replication: synchronous    # A failover loses no acknowledged commit. With asynchronous, commits are faster, and a
                            # failover can lose the latest ones.
