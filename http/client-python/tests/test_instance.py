import random

from parley._instance import Instance, Version


def running(stable):
    instance, version = Instance(), Version("{}", stable, etag="1")
    instance.received(instance.next(), version)
    instance.accepted(version)
    return instance, version


def test_each_healthy_poll_of_a_rollout_needs_a_fresh_check():
    instance, version = running(stable=False)
    for waits in (False, True):
        assert instance.next().verdict == "trying"
        instance.checked(version, True)
        poll = instance.next()
        assert (poll.verdict, poll.waits, poll.for_retry().verdict) == ("healthy", waits, "trying")
        instance.unchanged(poll, "2")
    assert instance.next().headers()["If-None-Match"] == "2"


def test_a_rejection_names_the_version_that_ran_well():
    instance, _ = running(stable=True)
    bad = Version("{}", False, etag="2")
    instance.received(instance.next(), bad)
    instance.rejected(bad, "zu groß\r\n" * 1000)
    headers = instance.next().headers()
    assert (headers["If-None-Match"], headers["Parley-Running"]) == ("2", "1")
    assert headers["Parley-Reason"].startswith("zu%20gro%C3%9F%0D%0A") and len(headers["Parley-Reason"]) < 4000


def test_every_rejection_is_delivered_before_new_values_and_before_leaving():
    for seed in range(300):
        chance, instance, owed, refused = random.Random(seed), Instance(), [], []
        for step in range(60):
            if (poll := instance.next()) is None:
                break
            assert not (poll.verdict == "healthy" and poll.version in refused), seed
            # The program acts while the request is under way.
            offer, instance.offer = instance.offer, None
            if (suspect := offer or instance.running) and chance.random() < 0.3:
                instance.rejected(suspect, "bad")
                owed.append(suspect)
                refused.append(suspect)
            if offer:
                instance.accepted(offer)
                # A retry withdraws the rejection of stable values.
                if offer.stable and offer in refused:
                    refused.remove(offer)
            if instance.running:
                instance.checked(instance.running, chance.random() < 0.8)
            if chance.random() < 0.3:
                continue
            if poll.verdict == "rejected" and not poll.waits:
                assert owed.pop(0) is poll.version, seed
            if chance.random() < 0.5:
                instance.received(poll, Version("{}", chance.random() < 0.5, etag=str(step)))
            else:
                instance.unchanged(poll, "")
            assert not (owed and instance.offer), seed
            instance.leaving |= step > 40
        assert instance.next() or not owed, seed
