/* Manifests that test/integration/deploy/admission.test.ts also gives to a real API server. */

export const MANIFEST = `apiVersion: v1
kind: ConfigMap
metadata: { name: conf }
data: { PORT: "6379", SINCE: 2024-01-01, AT: 12:30 }
---
apiVersion: v1
kind: Secret
metadata: { name: login }
data: { password: cHc= }
---
apiVersion: v1
kind: Service
metadata: { name: nodes }
spec: { clusterIP: None, selector: { app: cache }, ports: [{ name: client, port: 6379 }] }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: cache, annotations: { example.com/scrape: "true" } }
spec:
  serviceName: nodes
  replicas: 1
  selector: { matchLabels: { app: cache } }
  volumeClaimTemplates: [{ metadata: { name: data }, spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }]
  template:
    metadata: { labels: { app: cache, version: "7.4" } }
    spec:
      enableServiceLinks: no
      volumes: [{ name: conf, configMap: { name: conf, defaultMode: 0755 } }, { name: scratch, emptyDir: { sizeLimit: 1Gi } }]
      containers:
        - name: redis
          image: redis:7.4
          args: [--appendonly, "yes"]
          env: [{ name: A, value: a }]
          resources: { requests: { cpu: 1 } }
          ports: [{ name: redis, containerPort: 6379 }]
          livenessProbe: { tcpSocket: { port: redis }, periodSeconds: 5 }
          volumeMounts: [{ name: data, mountPath: /data }, { name: conf, mountPath: /conf, readOnly: true }]
`

/** Each edit, and the field that is then refused. */
export const REFUSED_EDITS: readonly (readonly [from: string, to: string, field: string])[] = [
  ['"yes"', 'yes', 'command, args, env: yes → "yes"'],
  ['value: a', 'value: off', 'command, args, env: yes → "yes"'],
  ['value: a', 'value: 1_000', 'command, args, env: 1 → "1"'],
  ['value: a', 'value: a, valueFrom: { fieldRef: { fieldPath: metadata.name } }', 'containers.env.valueFrom'],
  ['PORT: "6379"', 'PORT: 6379', 'data.PORT'],
  ['PORT:', 'a/b:', 'data.a/b'],
  ['cHc=', 'secret', 'data.password'],
  ['v1\nkind: Secret', 'v2\nkind: Secret', 'apiVersion: v2 → v1'],
  ['name: login', 'name: Login', 'metadata.name: "Login"'],
  ['name: redis, c', 'name: redis-client-port, c', 'containers.ports.name: "redis-client-port"'],
  ['containerPort: 6379', 'containerPort: "6379"', 'containers.ports.containerPort: "6379"'],
  [', containerPort: 6379', '', 'containers.ports.containerPort'],
  ['"7.4"', '7.4', 'metadata.labels.version: 7.4'],
  ['"7.4"', 'redis:7', 'metadata.labels.version: "redis:7"'],
  ['"true"', 'true', 'metadata.annotations.example.com/scrape: true'],
  ['- name: redis', '- name: Redis_1', 'containers.name: "Redis_1"'],
  ['name: scratch', 'name: conf', 'volumes.name'],
  ['replicas: 1', 'replicas: "1"', 'spec.replicas: "1"'],
  ['0755', '755', 'volumes.configMap.defaultMode: 755'],
  ['readOnly: true', 'readOnly: "true"', 'containers.volumeMounts.readOnly: "true"'],
  ['mountPath: /conf', 'mountPath: /data', 'containers.volumeMounts.mountPath'],
  ['[{ name: A, value: a }]', '{ A: a }', 'containers.env → [ ]'],
  ['[{ name: A, value: a }]', '[A=a]', 'containers.env: "A=a"'],
  ['periodSeconds: 5', 'periodSeconds: 5s', 'containers.livenessProbe.periodSeconds: "5s"'],
  ['periodSeconds: 5', 'successThreshold: 2', 'containers.livenessProbe.successThreshold'],
  ['port: redis', 'port: "6379"', 'containers.livenessProbe.tcpSocket.port: "6379"'],
  ['clusterIP: None', 'clusterIP: None, type: LoadBalancer', 'spec.clusterIP: None'],
  ['port: 6379 }', 'port: 6379, nodePort: 30000 }', 'spec.ports.nodePort'],
  ['port: 6379 }', 'port: 6379, protocol: tcp }', 'spec.ports.protocol: "tcp"'],
  ['port: 6379 }', 'port: 6379 }, { port: 16379 }', 'spec.ports.name'],
  ['port: 6379 }', 'port: 6379 }, { name: again, port: 6379 }', 'spec.ports.port'],
]
