import { greatest } from '../../../shared/extremes.ts'
import type { Deployment } from '../../deployment.ts'
import { CHOOSE_BY_HAND } from '../../scripts/recovery-scripts.ts'
import { TLS_FILES } from '../../scripts/secrets-script.ts'
import { exportAgainCommand, nextFolder, NOT_FROM_A_PLAN } from '../export-again.ts'
import { chained, type Manual } from '../readme.ts'
import { CONF_FOLDER, namesOf, PORTS } from './names.ts'
import type { Sized } from './sizes.ts'

/** On the operator's machine, where a server of their own may have the usual port. */
const FORWARDED_PORT = 6390

export function kubernetesManual(deployment: Deployment, { memory, storage }: Sized): Manual {
  const {
    layout: { name, mayShareHosts, withMetrics },
    shards,
    needsPassword,
    tls,
  } = deployment
  const names = namesOf(deployment)
  // Helm gives the instance label alone to every part of a release.
  const selector = `-l ${Object.entries(names.labels)
    .map((pair) => pair.join('='))
    .join()}`
  const hostCount = 1 + greatest(shards.map(({ replicaCount }) => replicaCount))
  const createTlsSecret = `kubectl create secret generic ${names.tlsSecret} ${TLS_FILES.map((file) => `--from-file=secrets/${file}`).join(' ')}`
  const renewal =
    tls === undefined
      ? ''
      : ` Do so too after you have renewed the certificate with the same CA, before the old one expires, and run \`${createTlsSecret} --dry-run=client -o yaml | kubectl replace -f -\`.`
  const createSecrets = [
    ...(needsPassword
      ? [
          `tr -d '\\r\\n' < secrets/password | kubectl create secret generic ${names.passwordSecret} --from-file=password=/dev/stdin`,
        ]
      : []),
    ...(tls === undefined ? [] : [createTlsSecret]),
  ]
  return {
    start: [
      `Each pod gets ${memory} of memory, and a volume of ${storage} from the default storage class. The pods create the cluster when all of them run.${mayShareHosts === true || hostCount === 1 ? '' : ` Those of a shard never share a host, so some stay Pending with fewer than ${hostCount} hosts; for a trial on one, export with \`--allow-shared-hosts\`.`}`,
      chained(['./check-install.sh', ...createSecrets, `kubectl apply -f ${name}.yaml`, untilRolledOut(selector)]),
    ],
    connect: [
      [`kubectl exec -it ${names.statefulSet(0)}-0 -c server -- sh ${CONF_FOLDER}/cli.sh`],
      `Applications start from ${names.clientService}:${PORTS.client}${needsPassword ? `, with the key \`password\` of the secret ${names.passwordSecret}` : ''}. Nodes announce the addresses of their pods, at the port ${PORTS.client} plus the number of their shard, so clients must run in the same Kubernetes cluster${tls === undefined ? '' : `, and check the certificate against a fixed server name such as ${names.clientService}`}. The network policies admit this namespace, and namespaces with the label \`${names.clientService}=true\`.`,
      ...(withMetrics === true
        ? [
            `Each pod has metrics at port ${PORTS.metrics}, for this namespace and those with the label \`${names.metricsLabel}=true\`. Give that label to the namespace of your Prometheus.`,
          ]
        : []),
    ],
    change: changeSteps(deployment, selector, renewal),
    addReplicas: addReplicas(deployment, { memory, storage }),
    stop: stopSteps(deployment, selector),
    recover: recoverySteps(selector),
    notes: notesOn(deployment),
  }
}

function untilRolledOut(selector: string): string {
  return `kubectl rollout status statefulset ${selector} --timeout=15m`
}

/** @param renewal what to say of a new certificate */
function changeSteps(
  { layout: { name }, shards, isPersistent }: Deployment,
  selector: string,
  renewal: string,
): Manual['change'] {
  const whenReady = (command: string): string[] => [
    `kubectl wait --for=condition=Ready pod ${selector} --timeout=5m &&`,
    // A pod that is being replaced is still ready.
    `  ${untilRolledOut(selector)} &&`,
    `  ${command} &&`,
    `  ${untilRolledOut(selector)}`,
  ]
  return [
    ...(isPersistent || shards.every(({ replicaCount }) => replicaCount > 0)
      ? []
      : ['**A shard without a replica loses all its keys at each restart, because it has no persistence.**']),
    `Change the image or the resources in the file, but not the size of the volume, which a StatefulSet refuses. Then apply the file. Each shard replaces one pod at a time, and a primary fails over before it stops. Begin only while all pods are ready, because Kubernetes also deletes a primary whose replica is not. ${isPersistent ? 'Its slots are then down until it is back.' : 'That primary then stays Terminating, and serves its keys, for up to an hour: bring the replica back in that time, or the keys are lost.'}`,
    whenReady(`kubectl apply -f ${name}.yaml`),
    `After you edit the ConfigMap by hand and apply it, restart the pods in the same way.${renewal}`,
    whenReady(`kubectl rollout restart statefulset ${selector}`),
    `If a mistake in the file keeps a pod from starting, these commands wait in vain. Correct it, and run \`kubectl apply -f ${name}.yaml\` alone. If that pod still does not start, delete it, but no pod whose server runs.`,
    'Another number of replicas or shards alone restarts no pod. A pod that is removed first hands its slots to one that stays, so apply fewer replicas only while all pods are ready. Then remove the old ids with `slotscope trib forget`, and delete the volume claims of those pods. If a shard is left without a primary, apply the earlier file: the last writes may be on such a volume.',
  ]
}

function stopSteps({ layout: { name }, isPersistent }: Deployment, selector: string): Manual['stop'] {
  return [
    isPersistent
      ? [`kubectl delete -f ${name}.yaml`]
      : chained([
          `kubectl delete -f ${name}.yaml --cascade=orphan --ignore-not-found`,
          `kubectl delete pod ${selector} --now`,
        ]),
    `${isPersistent ? 'The volume claims stay, with the keys' : 'All keys are lost. Without `--now`, the last pod of each shard would wait an hour for a replica. A pod that is waiting already goes on until you send its server `SHUTDOWN NOSAVE`. The volume claims stay'}, and so do the secrets. \`kubectl apply -f ${name}.yaml\` starts the same cluster again.${isPersistent ? ' Stop the clients first, and start them only when all pods are ready: a primary takes writes for a minute after its replicas have stopped. With `cluster-replica-validity-factor 0`, such a replica could be elected at the next start, and those writes lost.' : ''}`,
  ]
}

function addReplicas(
  deployment: Deployment,
  { memory, storage }: Pick<Sized, 'memory' | 'storage'>,
): Manual['addReplicas'] {
  const { name, withMetrics, mayShareHosts } = deployment.layout
  const options = [
    `--name ${name} --memory ${memory} --storage ${storage}`,
    ...(withMetrics === true ? ['--metrics'] : []),
    ...(mayShareHosts === true ? ['--allow-shared-hosts'] : []),
  ]
  return [
    `In the file, change \`replicas\` in each StatefulSet, and the number after its name in the ConfigMaps \`${name}-shard-…\`. Then apply it as above. \`kubectl scale\` alone does not tell the other pods.`,
    `For more shards, or the scripts of a newer Slotscope, export the running cluster. ${NOT_FROM_A_PLAN} Keep \`kubectl port-forward pod/${namesOf(deployment).statefulSet(0)}-0 ${FORWARDED_PORT}:${PORTS.client}\` running, and add \`--masters\` or \`--replicas\` to change those numbers:`,
    [exportAgainCommand(deployment, `127.0.0.1:${FORWARDED_PORT}`, options)],
    `Your edits may be missing there, and its shards are numbered by their lowest slots, which a reshard may have changed. Compare with \`kubectl diff -f ${nextFolder(deployment)}/${name}.yaml\`, and repeat them in the new file. Then put it in the place of this one, and apply it as above.`,
  ]
}

function recoverySteps(selector: string): Manual['recover'] {
  return [
    `A pod with a new volume joins its shard as a replica; remove its old id with \`slotscope trib forget\`. If it was the primary, a replica takes over. Where it is not certain which has the newest keys, none does, and the log of the new pod says so. ${CHOOSE_BY_HAND}.`,
    'If all volumes of a shard are lost, no empty pod takes its slots by itself. Restore a volume if you can. To give the keys up, wait until all pods run, and list the nodes that are gone. Check that each was a pod of that shard:',
    [
      `pods=$(kubectl get pods ${selector} -o name)`,
      `ask() { pod=$1; shift; kubectl exec "$pod" -c server -- sh ${CONF_FOLDER}/cli.sh "$@"; }`,
      'ids=$(for pod in $pods; do ask "$pod" cluster myid; done)',
      'gone=$(for pod in $pods; do ask "$pod" cluster nodes; done | awk -v ids="$(echo $ids)" \'!index(ids, $1) && !seen[$1]++\')',
      'echo "$gone"',
    ],
    'Then, in the same shell, have every pod forget them. That must take less than a minute, or the pods learn them from each other again. A pod that does not know one replies `Unknown node`, which does no harm.',
    [
      'for id in $(echo "$gone" | cut -d " " -f 1); do for pod in $pods; do ask "$pod" cluster forget "$id"; done; done',
      `kubectl wait --for=condition=Ready pod ${selector} --timeout=5m`,
    ],
    'The shard takes the slots that it had when the cluster was created, and only if all of them are free. If slots have moved since, give its first pod those that have no owner, with `CLUSTER ADDSLOTS`.',
  ]
}

function notesOn({ isPersistent, needsPassword }: Deployment): Manual['notes'] {
  return [
    'A pod is ready when it sees the cluster as ok and, as a replica, is in sync. Its log says what it is waiting for. Any pod of a shard may be the primary.',
    ...(isPersistent
      ? [
          'To do without persistence, export again with `--no-persistence`. An edit of the ConfigMap does not give a stopping primary the time to wait for its replica.',
        ]
      : []),
    'Pods find each other by name at each start, so all may come back at new addresses.',
    'The cluster stops if it loses a host that has half of the primaries or more. Pods are spread so that this is not so at first, but a drain or a failover can change it, and nothing moves primaries back. Give each pod a host of its own, or run `CLUSTER FAILOVER` on a replica elsewhere.',
    'An export with other settings has a ConfigMap with another name, so running pods keep theirs. Delete the earlier one when no StatefulSet names it and the rollout has ended.',
    'Slots are dealt only when the cluster is created. A shard that you add later stays empty until `slotscope trib` moves slots to it. A shard that a new file lacks keeps running, unless you apply with `--prune`. Move all slots off it before you delete its StatefulSet, ConfigMap and NetworkPolicy, which have the same name.',
    ...(needsPassword
      ? [
          'Pods log in to each other with the password, so a rolling restart cannot change it. Stop the cluster, wait until its pods are gone, replace the secret, and apply the file.',
        ]
      : []),
  ]
}
