import baton


def post_worker_init(worker: object) -> None:
    from work import consume

    baton.while_active(consume)
