import { chownSync, mkdirSync, mkdtempSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { IEnvVar, IServiceSpec, IVolume } from 'kubernetes-models/v1'
import type { ControlPlane } from './control-plane.ts'
import type { ExportLab } from './export-lab.ts'
import { PaperContainer, type Tools } from './paper-container.ts'
import { PaperPod, type PodObject } from './paper-pod.ts'

const SUBNET = '192.0.2'
const GATEWAY = `${SUBNET}.1`

/** Plays the kubelets and the DNS for one namespace: it runs the pods that the scheduler has placed, each at a new address, and reports their state. */
export class PaperKubelet {
  /** The next pods get these, by name, instead of new addresses. */
  readonly nextAddresses = new Map<string, string>()
  /** Every pod that has run. */
  readonly history: PaperPod[] = []
  readonly #plane: ControlPlane
  readonly #lab: ExportLab
  readonly #namespace: string
  readonly #tools: Tools
  readonly #pods = new Map<string, { readonly pod: PaperPod; reported?: boolean; ending?: Promise<unknown> }>()
  readonly #syncing: Promise<void>
  #isClosed = false

  constructor(plane: ControlPlane, lab: ExportLab, namespace: string, tools: Tools) {
    this.#plane = plane
    this.#lab = lab
    this.#namespace = namespace
    this.#tools = tools
    lab.network.addBridge('pods', GATEWAY)
    this.#syncing = this.#keepSyncing()
    // A test would otherwise wait in vain for its pods before it says why.
    this.#syncing.catch((error: unknown) => process.stderr.write(`The kubelet has stopped: ${String(error)}\n`))
  }

  get pods(): PaperPod[] {
    return [...this.#pods.values()].map(({ pod }) => pod)
  }

  pod(name: string): PaperPod {
    return this.pods.find(({ object }) => object.metadata.name === name)!
  }

  /** The pods end at once and without their hooks. Their StatefulSets replace them. */
  async lose(pods: readonly PaperPod[], meanwhile: () => void = () => undefined): Promise<void> {
    await Promise.all(pods.map((pod) => pod.vanish()))
    meanwhile()
    for (const pod of pods) this.#lab.network.unplug(pod.object.metadata.uid)
    for (const pod of pods) await this.#remove(pod)
  }

  volumeOf(claimName: string): string {
    return join(this.#lab.parent, 'volumes', claimName)
  }

  async close(): Promise<void> {
    this.#isClosed = true
    await this.#syncing
    await Promise.all(this.history.map((pod) => pod.vanish()))
  }

  async #keepSyncing(): Promise<void> {
    for (; !this.#isClosed; await sleep(500)) {
      for (const object of (await this.#api<{ items: PodObject[] }>('GET', 'pods')).items)
        if (object.spec.nodeName !== undefined) await this.#sync(object)
    }
  }

  async #sync(object: PodObject): Promise<void> {
    const { name, uid, deletionTimestamp, deletionGracePeriodSeconds } = object.metadata
    if (!this.history.some((pod) => pod.object.metadata.uid === uid)) await this.#start(object)
    const entry = this.#pods.get(uid)
    if (entry === undefined) return
    const { pod } = entry
    if (deletionTimestamp !== undefined) {
      entry.ending ??= pod
        .terminate(deletionGracePeriodSeconds!)
        .then(() => this.#lab.network.unplug(uid))
        .then(() => this.#remove(pod))
    } else if (entry.reported !== pod.isReady) {
      entry.reported = pod.isReady
      const conditions = [
        { type: 'Ready', status: pod.isReady ? 'True' : 'False', lastTransitionTime: new Date().toISOString() },
      ]
      await this.#api('PATCH', `pods/${name}/status`, {
        metadata: { uid },
        status: { phase: 'Running', podIP: pod.address, conditions },
      }).catch((error: unknown) => {
        // The pod may have been removed meanwhile.
        if (this.#pods.has(uid)) throw error
      })
      await this.#writeNames()
    }
  }

  async #start(object: PodObject): Promise<void> {
    const {
      metadata: { name, uid },
      spec,
    } = object
    const address = this.nextAddresses.get(name) ?? `${SUBNET}.${10 + this.history.length}`
    this.nextAddresses.delete(name)
    const fields = { 'status.podIP': address, 'metadata.name': name, 'metadata.namespace': this.#namespace }
    const env: Record<string, string> = {}
    const mounts: Record<string, string> = {}
    for (const variable of spec.containers[0]!.env!) env[variable.name] = await this.#valueOf(variable, fields)
    for (const mount of spec.containers[0]!.volumeMounts!)
      mounts[mount.mountPath] = await this.#folderOf(
        spec.volumes!.find((volume) => volume.name === mount.name)!,
        spec.securityContext!.fsGroup!,
      )
    this.#lab.network.plug(uid, 'pods', address, GATEWAY)
    const pod = new PaperPod(
      object,
      address,
      new PaperContainer(this.#lab, { place: uid, tools: this.#tools, mounts, env }),
      env,
    )
    this.history.push(pod)
    this.#pods.set(uid, { pod })
  }

  async #remove({ object: { metadata } }: PaperPod): Promise<void> {
    this.#pods.delete(metadata.uid)
    if (!this.#isClosed) await this.#api('DELETE', `pods/${metadata.name}`, { gracePeriodSeconds: 0 })
  }

  async #valueOf({ value, valueFrom }: IEnvVar, fields: Readonly<Record<string, string>>): Promise<string> {
    const secret = valueFrom?.secretKeyRef
    if (secret === undefined) return value ?? fields[valueFrom!.fieldRef!.fieldPath]!
    return Buffer.from((await this.#dataOf(`secrets/${secret.name}`))[secret.key]!, 'base64').toString()
  }

  /** A volume belongs to root, and to the pod's fsGroup. */
  async #folderOf({ configMap, secret, persistentVolumeClaim }: IVolume, gid: number): Promise<string> {
    const folder =
      persistentVolumeClaim === undefined
        ? join(mkdtempSync(join(this.#lab.parent, 'volume-')), 'files')
        : this.volumeOf(persistentVolumeClaim.claimName)
    mkdirSync(folder, { recursive: true })
    if (persistentVolumeClaim !== undefined) {
      chownSync(folder, gid, gid)
      return folder
    }
    for (const [file, text] of Object.entries(
      await this.#dataOf(secret === undefined ? `configmaps/${configMap!.name}` : `secrets/${secret.secretName}`),
    )) {
      writeFileSync(join(folder, file), Buffer.from(text, secret === undefined ? 'utf8' : 'base64'), {
        mode: (secret ?? configMap)!.defaultMode!,
      })
      chownSync(join(folder, file), 0, gid)
    }
    return folder
  }

  /** A name stays until the next change, as in a cache. */
  async #writeNames(): Promise<void> {
    const { items } = await this.#api<{ items: { metadata: { name: string }; spec: IServiceSpec }[] }>(
      'GET',
      'services',
    )
    const isNamed = ({ object, isReady }: PaperPod): boolean =>
      items.some(
        ({ metadata, spec }) =>
          metadata.name === object.spec.subdomain &&
          spec.clusterIP === 'None' &&
          (isReady || spec.publishNotReadyAddresses === true),
      )
    writeFileSync(
      join(this.#lab.shared, 'hosts.new'),
      this.pods
        .filter(isNamed)
        .map(({ address, object: { spec } }) => `${address} ${spec.hostname}.${spec.subdomain}\n`)
        .join(''),
    )
    renameSync(join(this.#lab.shared, 'hosts.new'), join(this.#lab.shared, 'hosts'))
  }

  async #dataOf(path: string): Promise<Readonly<Record<string, string>>> {
    return (await this.#api<{ data: Record<string, string> }>('GET', path)).data
  }

  #api<T>(method: string, path: string, body?: unknown): Promise<T> {
    return this.#plane.api<T>(method, `/api/v1/namespaces/${this.#namespace}/${path}`, body)
  }
}
