import { expect, it } from 'vitest'
import { MANIFEST, REFUSED_EDITS } from './manifest-cases.ts'
import { edited, foundBeside, reviewOf } from './reviewing.ts'

const found = foundBeside('addresses-not-kept')
const PODS = 'cache-0,cache-1,cache-2'
const good = {
  'cache.yaml': `apiVersion: v1
kind: ConfigMap
metadata: { name: conf }
data:
  redis.conf: "cluster-enabled yes\\nport 7000"
  start.sh: "#!/bin/sh\\nexec redis-server /conf/redis.conf \\"$@\\""
---
apiVersion: v1
kind: Service
metadata: { name: nodes }
spec: { clusterIP: None, selector: { app: cache }, ports: [{ port: 7000 }] }
---
apiVersion: v1
kind: Service
metadata: { name: clients }
spec: { selector: { app: "cache" }, ports: [{ port: 6379, targetPort: 7000 }] }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: cache }
spec:
  serviceName: nodes
  replicas: 3
  selector: { matchLabels: { app: cache } }
  volumeClaimTemplates: [{ metadata: { name: data }, spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }]
  template:
    metadata: { labels: { app: cache } }
    spec:
      volumes: [{ name: conf, configMap: { name: conf, defaultMode: 0755 } }]
      containers:
        - name: redis
          image: redis:7.2
          command: [/conf/start.sh]
          args: [--cluster-announce-ip, $(IP)]
          env: [{ name: IP, valueFrom: { fieldRef: { fieldPath: status.podIP } } }]
          readinessProbe: { tcpSocket: { port: 7000 } }
          volumeMounts: [{ name: conf, mountPath: /conf }, { name: data, mountPath: /data }]
---
apiVersion: batch/v1
kind: Job
metadata: { name: create }
spec:
  template:
    spec:
      restartPolicy: OnFailure
      containers: [{ name: create, image: "redis:7.2", command: [bash, -c, "redis-cli --cluster create cache-{0..2}.nodes.default.svc.cluster.local:7000 --cluster-yes"] }]
`,
}

const policy = (from: string): string =>
  `apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: { name: guard }\nspec: { podSelector: {}, ingress: [{ from: [${from}] }] }\n---\n`

it('finds only that a StatefulSet with its ConfigMap and a Job may get new addresses', () => {
  expect(reviewOf(good)).toMatchObject({
    kind: 'kubernetes',
    findings: [{ code: 'addresses-not-kept' }],
    shape: { primaries: 3, replicas: 0 },
    nodes: [{ name: 'cache-0', port: 7000 }, {}, {}],
  })
})

it.each<[string, string, string[]]>([
  ['apps/v1', 'apps/v1beta1', ['refused-manifest cache apiVersion: apps/v1beta1 → apps/v1']],
  ['matchLabels: { app: cache }', 'matchLabels: { app: redis }', ['refused-manifest cache spec.selector']],
  [', defaultMode: 0755', '', [`refused-manifest ${PODS} configMap.defaultMode: 0755`]],
  ['$(IP)]', '$(IP), --hz, 10]', [`refused-manifest ${PODS} command, args, env: 1 → "1"`]],
  [
    'port 7000',
    'port 7000 # clients',
    ['refused-setting conf/redis.conf line 2, port: a comment must have a line of its own'],
  ],
  [', targetPort: 7000', '', ['service-without-pods clients 6379 ≠ 7000']],
  ['app: "cache"', 'app: "redis"', ['service-without-pods clients selector']],
  ['tcpSocket: { port: 7000', 'tcpSocket: { port: 6379', [`probe-port ${PODS} 6379`]],
  [', { name: data, mountPath: /data }', '', [`state-not-kept ${PODS} nodes.conf`]],
  ['tcpSocket: { port: 7000', 'httpGet: { port: 7000', [`http-probe ${PODS} 7000`]],
  ['mountPath: /data }', 'mountPath: /data, readOnly: true }', [`read-only-data ${PODS} /data/nodes.conf`]],
  [
    'readinessProbe:',
    'resources: { requests: { memory: 2Gi }, limits: { memory: 1500Mi } }\n          readinessProbe:',
    [`refused-manifest ${PODS} resources.requests.memory > limits`, `no-maxmemory ${PODS} 1500 MiB`],
  ],
  [
    'readinessProbe:',
    'securityContext: { runAsNonRoot: true }\n          readinessProbe:',
    [`refused-manifest ${PODS} securityContext.runAsUser`],
  ],
  [
    'metadata: { name: conf }',
    'metadata: { name: conf, namespace: other }',
    ['unknown-value conf metadata.namespace: other ≠ default'],
  ],
  [', targetPort: 7000', ', targetPort: 7000, protocol: UDP', ['service-without-pods clients targetPort ≠ 7000']],
  ['      restartPolicy: OnFailure\n', '', ['refused-manifest create restartPolicy', 'create-repeats create']],
  [
    'fieldRef: { fieldPath: status.podIP } } }',
    'fieldRef: { fieldPath: status.podIP } } }, { name: B, valueFrom: { configMapKeyRef: { name: conf, key: b } } }',
    [`refused-manifest ${PODS} configMapKeyRef: b`],
  ],
  ['      volumes:', '      hostNetwork: true\n      volumes:', ['unread-part cache spec.hostNetwork: true']],
  ['      volumes:', '      dnsPolicy: None\n      volumes:', ['unread-part cache spec.dnsPolicy: None']],
  ['  replicas: 3', '  replicas: 3\n  ordinals: { start: 1 }', ['unread-part cache spec.ordinals']],
  [
    'storage: 1Gi',
    'storage: 1GB',
    ['unread-part cache spec.volumeClaimTemplates.spec.resources.requests.storage: 1GB'],
  ],
  ['mountPath: /data }', 'mountPath: /data, subPathExpr: $(IP) }', [`unread-part ${PODS} volumeMounts.subPathExpr`]],
  ['clusterIP: None,', 'clusterIP: None, externalName: a,', ['unread-part nodes spec.externalName']],
  [
    'readinessProbe:',
    'lifecycle: { preStop: { exec: { command: [redis-cli, flushall] } } }\n          readinessProbe:',
    [`run-time-step ${PODS} preStop`],
  ],
  ['readinessProbe:', 'lifecycle: { preStop: { exec: { command: [sleep, "5"] } } }\n          readinessProbe:', []],
  ['tcpSocket: { port: 7000 }', 'exec: { command: [sh, -c, "redis-cli -p 7000 ping | grep -q PONG"] }', []],
  [
    'tcpSocket: { port: 7000 }',
    'exec: { command: [sh, -c, "redis-cli -p 7000 cluster info | grep -q state:ok"] }',
    [`run-time-step ${PODS} readinessProbe`],
  ],
  [
    '      volumes:',
    '      initContainers: [{ name: first, image: acme/prepare }]\n      volumes:',
    [`run-time-step ${PODS} container first`],
  ],
  [
    'apiVersion: batch/v1',
    'apiVersion: v1\nkind: ResourceQuota\nmetadata: { name: few }\n---\napiVersion: batch/v1',
    ['unread-part few ResourceQuota'],
  ],
  ['apiVersion: batch/v1', `${policy('{ podSelector: {} }')}apiVersion: batch/v1`, []],
  [
    'apiVersion: batch/v1',
    `${policy('{ podSelector: { matchLabels: { app: shop } } }')}apiVersion: batch/v1`,
    ['unread-part guard NetworkPolicy'],
  ],
  [
    'cache-{0..2}.nodes.default.svc.cluster.local:7000',
    'cache-{0..1}.nodes:7000 nodes:7000',
    ['elsewhere create nodes:7000'],
  ],
  ['replicas: 3', 'replicas: 2', ['elsewhere create cache-2.nodes.default.svc.cluster.local:7000']],
  ['status.podIP', 'status.hostIP', [`unknown-value ${PODS} cluster-announce-ip`]],
  [
    'metadata: { name: conf }',
    'metadata: { name: other }',
    [
      `missing-file ${PODS} /conf/start.sh`,
      ...[0, 1, 2].map((n) => `elsewhere create cache-${n}.nodes.default.svc.cluster.local:7000`),
    ],
  ],
])('%j becomes %j', (from, to, findings) => expect(found(edited(good, 'cache.yaml', from, to))).toEqual(findings))

it('finds a script that needs a missing variable only at the second start', () => {
  const script = 'start.sh: "#!/bin/sh\\nif [ -f /data/nodes.conf ]; then [ -n \\"$NAME\\" ] || exit 1; fi\\nexec'
  const startingWith = (name: string): string[] =>
    found(edited(good, 'cache.yaml', 'start.sh: "#!/bin/sh\\nexec', script.replace('NAME', name)))
  expect([startingWith('IP'), startingWith('POD_IP')]).toEqual([[], [`fails-second-start ${PODS}`]])
})

it.each<[string, string, string[]]>([
  ['#!/bin/sh\\n', '', [`no-interpreter ${PODS} /conf/start.sh`]],
  ['#!/bin/sh\\n', '\\n#!/bin/sh\\n', [`no-interpreter ${PODS} /conf/start.sh`]],
  [
    'readinessProbe:',
    'resources: { limits: { memory: 1Gi } }\n          readinessProbe:',
    [`no-maxmemory ${PODS} 1024 MiB`],
  ],
  [
    '$(IP)]',
    '$(IP), --maxmemory, "0"]\n          resources: { limits: { memory: 1Gi } }',
    [`no-maxmemory ${PODS} 1024 MiB`],
  ],
  ['$(IP)]', '$(IP), --maxmemory, 500mb]\n          resources: { limits: { memory: 1Gi } }', []],
  [
    'apiVersion: batch/v1\nkind: Job\nmetadata: { name: create }\nspec:\n  template:\n    spec:\n      restartPolicy: OnFailure',
    'apiVersion: v1\nkind: Pod\nmetadata: { name: create }\nspec:',
    ['create-repeats create'],
  ],
])('%j becomes %j', (from, to, findings) => expect(found(edited(good, 'cache.yaml', from, to))).toEqual(findings))

it('takes a script without #! that a shell starts', () => {
  expect(
    found(
      edited(edited(good, 'cache.yaml', '#!/bin/sh\\n', ''), 'cache.yaml', 'command: [/conf', 'command: [sh, /conf'),
    ),
  ).toEqual([])
})

it.each<[string, string, string[]]>([
  ['', '', ['same-data-file main,copy-1,copy-2 keys/dump.rdb']],
  ['--appendonly yes', '--appendonly yes', ['same-data-file main,copy-1,copy-2 keys/appendonlydir/appendonly.aof']],
  [
    '',
    '--appendonly yes --appendfilename $HOSTNAME.aof',
    [
      'same-data-file main,copy-1,copy-2 keys/dump.rdb',
      ...['copy-1', 'copy-2'].map((pod) => `named-after-container ${pod} /data/appendonlydir/${pod}.aof`),
    ],
  ],
  ['--appendonly yes', '--save ""', ['same-data-file main,copy-1,copy-2 keys/dump.rdb']],
  [
    '',
    '--dbfilename $HOSTNAME.rdb',
    ['copy-1', 'copy-2'].map((pod) => `named-after-container ${pod} /data/${pod}.rdb`),
  ],
  ['', '--dbfilename $POD.rdb', ['unread-part copy-1,copy-2 fieldRef: metadata.name']],
])('pods with one claim, a primary with %j and replicas with %j', (ofPrimary, ofReplicas, findings) => {
  const workload = (
    name: string,
    count: number,
    options: string,
  ): string => `apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: ${name} }\nspec: { replicas: ${count}, selector: { matchLabels: { app: ${name} } }, template: { metadata: { labels: { app: ${name} } }, spec: {
    volumes: [{ name: data, persistentVolumeClaim: { claimName: keys } }], containers: [{ name: redis, image: "redis:7.2", env: [{ name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }], command: [sh, -c, 'redis-server ${options}'], volumeMounts: [{ name: data, mountPath: /data }] }] } } }\n---\n`
  const service =
    'apiVersion: v1\nkind: Service\nmetadata: { name: main }\nspec: { selector: { app: main }, ports: [{ port: 6379 }] }'
  expect(
    found({
      'all.yaml': workload('main', 1, ofPrimary) + workload('copy', 2, `--replicaof main 6379 ${ofReplicas}`) + service,
    }),
  ).toEqual(findings)
})

it('finds volumes that are one folder', () => {
  const withVolumes = (...paths: string[]): string[] =>
    found({
      ...good,
      'volumes.yaml': paths
        .map(
          (path, at) =>
            `apiVersion: v1\nkind: PersistentVolume\nmetadata: { name: pv${at} }\nspec: { accessModes: [ReadWriteMany], capacity: { storage: 1Gi }, nfs: { server: nas, path: ${path} } }`,
        )
        .join('\n---\n'),
    })
  expect([withVolumes('/a', '/b', '/c'), withVolumes('/a', '/b', '/a')]).toEqual([
    [],
    ['same-volume-folder pv0,pv2 nas:/a'],
  ])
})

it('takes a manifest that the API server takes', () =>
  expect(found({ 'all.yaml': MANIFEST })).toEqual(['standalone cache-0']))

it.each(REFUSED_EDITS)('refuses a manifest in which %j becomes %j', (from, to, field) => {
  expect(reviewOf(edited({ 'all.yaml': MANIFEST }, 'all.yaml', from, to)).findings).toContainEqual(
    expect.objectContaining({ code: 'refused-manifest', detail: field }),
  )
})

it.each([
  ['"7.4"', '$VERSION', 'unknown-value cache metadata.labels.version: "$VERSION"'],
  ['clusterIP: None', 'clusterIP: 10.0.0.9', 'unread-part nodes spec.clusterIP: 10.0.0.9'],
  ['data: { PORT', 'date: { PORT', 'unread-part conf date'],
  ['annotations:', 'anotations:', 'unread-part cache metadata.anotations'],
])('does not judge a manifest in which %j becomes %j', (from, to, finding) =>
  expect(found(edited({ 'all.yaml': MANIFEST }, 'all.yaml', from, to))).toContain(finding),
)
