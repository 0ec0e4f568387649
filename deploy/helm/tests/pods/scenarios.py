"""What happens to an ensemble on Kubernetes. Each scenario begins with three members that are ready."""

import re
from collections import Counter

from pods.basics import require, say, until
from pods.ensemble import Ensemble
from pods.helm import HookError
from pods.pod import Pod


async def _replace(ensemble: Ensemble, old: Pod, claim: str | None = None) -> Pod:
    ensemble.kubernetes.delete(old, claim)
    await ensemble.settle()
    return ensemble.kubernetes.pods[old.name]


async def new_address(ensemble: Ensemble) -> None:
    """Delete the leader's pod, which comes back at another address."""
    await ensemble.check(await _replace(ensemble, await ensemble.leader()))


async def rolling_update(ensemble: Ensemble) -> None:
    """Change a setting, so that all pods are replaced one by one."""
    before = set(ensemble.pods())
    await ensemble.release.apply({r"settings.session\.timeout\.max": "2m"})
    await ensemble.settle()
    require(not before & set(ensemble.pods()), "a pod still has the old setting")
    for pod in ensemble.pods():
        # A member logs this for each other one after every ten seconds of silence.
        silences = Counter(re.findall(r"event=peer_unresponsive peer=(\S+)", pod.log.read_text()))
        require(min(silences[it.name] for it in ensemble.pods() if it != pod) < 2, f"{pod.name} was found late")
    await ensemble.check(ensemble.pod(0))


async def lost_node(ensemble: Ensemble) -> None:
    """Lose the node of the member that leads and serves the client; its pod comes back when it is deleted by force."""
    lost = next(pod for pod in ensemble.pods() if pod.link.is_connected_with(ensemble.witness.pod.link))
    await ensemble.grove("members", "transfer", lost.name)
    lost.lose()
    await ensemble.witness.writes()
    await until("the pod is not ready", lambda: not lost.is_ready)
    await ensemble.check(await _replace(ensemble, lost))


async def emptied_volume(ensemble: Ensemble) -> None:
    """Delete the leader's pod and its claim while the client writes."""
    old = await ensemble.leader()
    new = await _replace(ensemble, old, f"data-{old.name}")
    await until(
        "the member has its vote back",
        lambda: any("step=vote_returned" in it.log.read_text() for it in ensemble.pods()),
    )
    await ensemble.check(new)


async def stuck_update(ensemble: Ensemble) -> None:
    """Give a setting with which no member starts: the update stops at the first pod, and the others are not hurt."""
    first, others = ensemble.pod(2), [ensemble.pod(0), ensemble.pod(1)]
    await ensemble.release.apply({"settings.tick": "never"})
    await until("the first pod is replaced", lambda: ensemble.kubernetes.pods.get(first.name, first) != first)
    await until("the new one fails twice", lambda: len(ensemble.pod(2).exit_codes) > 1)
    await ensemble.witness.writes()
    require(not any(pod.is_deleted for pod in others), "the update went on")
    # Without this member there is no majority, so it has to come back with the settings that it had.
    ends = len(others[1].exit_codes)
    others[1].kill()
    await until("the container has ended", lambda: len(others[1].exit_codes) > ends)
    await until("it runs again", lambda: others[1].is_ready or len(others[1].exit_codes) > ends + 1)
    require(others[1].is_ready, "a pod that was not updated got the new settings")
    await ensemble.release.apply({"settings.tick": "null"})
    await ensemble.settle()
    require(not any(pod.is_deleted for pod in others), "taking the setting back replaced pods that never had it")
    await ensemble.check(ensemble.pod(2))


async def backup_and_restore(ensemble: Ensemble) -> None:
    """Take a backup by the CronJob. A second release refuses a half of it, and begins with the whole."""
    store = ensemble.kubernetes.store
    await ensemble.release.apply({"backup.schedule": "@daily"})
    store.put(
        {"kind": "Job", "metadata": {"name": "now"}} | store.get("CronJob", "grove-backup")["spec"]["jobTemplate"]
    )
    await ensemble.settle()
    (whole,) = store.claim("grove-backup").iterdir()
    whole.with_name("half.grove").write_bytes(whole.read_bytes()[: whole.stat().st_size // 2])

    restored = ensemble.release.beside("restored")
    before = set(store.objects)
    try:
        await restored.apply({"replicas": 1, "restore.from": "grove-backup/half.grove"})
    except HookError as refusal:
        say(f"refused: {refusal}".strip())
        require(re.fullmatch(r"grove: .*half\.grove.*\n", str(refusal)), "this is not one sentence about the file")
    require(set(store.objects) == before, "a backup that is cut short was installed")

    await restored.apply({"replicas": 1, "restore.from": f"grove-backup/{whole.name}"})
    await until("the second release is ready", lambda: ensemble.controllers.is_rolled_out("restored"))
    found = set((await ensemble.grove("ls", "/", at=ensemble.kubernetes.pods["restored-0"])).split())
    require(found & {"written", "alive"} == {"written"}, f"the second release has {found}")
    await ensemble.check(ensemble.pod(0))
    await restored.uninstall()


async def more_and_fewer(ensemble: Ensemble) -> None:
    """Go to five members, to three, and to five again on the old volumes."""
    await ensemble.release.apply({"replicas": 5})
    await ensemble.settle()
    await ensemble.check(ensemble.pod(4))

    # One of the two learns that it was removed. The other does not, so that its volume looks like that of a member.
    await ensemble.grove("members", "transfer", "grove-3")
    ensemble.pod(4).lose()
    await ensemble.release.apply({"replicas": 3})
    require(len(await ensemble.members()) == 3, "the pods go before their members have left")
    await ensemble.settle()
    await ensemble.check(ensemble.pod(2))

    # The second upgrade takes the job of the first one away before it has let anybody in.
    await ensemble.release.apply({"replicas": 5})
    await ensemble.release.apply({})
    await ensemble.settle()
    for number in (3, 4):
        kept = ensemble.kubernetes.store.claim(f"data-grove-{number}") / "data.removed"
        require(kept.is_dir(), f"the old folder of grove-{number} was not kept")
    await ensemble.check(ensemble.pod(4))


ALL = {
    it.__name__: it
    for it in (new_address, rolling_update, lost_node, emptied_volume, stuck_update, backup_and_restore, more_and_fewer)
}
