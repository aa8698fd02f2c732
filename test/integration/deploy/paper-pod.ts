import { setTimeout as sleep } from 'node:timers/promises'
import type { IContainer, IPodSpec, IProbe } from 'kubernetes-models/v1'
import type { Finished } from '../../tools/support/program.ts'
import { INIT, type MainProcess, type PaperContainer } from './paper-container.ts'
import type { Env } from './paper-network.ts'

export interface PodObject {
  readonly metadata: {
    readonly name: string
    readonly uid: string
    readonly deletionTimestamp?: string
    readonly deletionGracePeriodSeconds?: number
  }
  readonly spec: IPodSpec
}

const RESTART_DELAY_MS = 500

/** The first container of a pod with its probes and its hook, as the kubelet runs them. */
export class PaperPod {
  readonly object: PodObject
  readonly address: string
  isReady = false
  /** What the kubelet would report as a warning. */
  readonly troubles: string[] = []
  readonly #container: PaperContainer
  readonly #spec: IContainer
  readonly #words: readonly string[]
  #main: MainProcess
  #isEnding = false

  constructor(object: PodObject, address: string, container: PaperContainer, env: Env) {
    this.object = object
    this.address = address
    this.#container = container
    this.#spec = object.spec.containers[0]!
    const init = object.spec.shareProcessNamespace === true ? INIT : []
    const words = [...this.#spec.command!, ...(this.#spec.args ?? [])].map((word) =>
      word.replaceAll(/\$\((\w+)\)/g, (whole, name: string) => env[name] ?? whole),
    )
    this.#words = [...init, ...words]
    this.#main = this.#run()
    void this.#probe(this.#spec.readinessProbe!, (mayRetry) => (this.isReady = mayRetry))
    void this.#probe(
      this.#spec.livenessProbe!,
      (mayRetry) => mayRetry || this.troubles.push(`${object.metadata.name} is not live`),
    )
  }

  get clientAddress(): string {
    return `${this.address}:${this.#spec.ports!.find(({ name }) => name === 'client')!.containerPort}`
  }

  get log(): string {
    return this.#main.output()
  }

  exec(words: readonly string[]): Promise<Finished> {
    return this.#container.run(words, this.object.spec.securityContext!.runAsUser!)
  }

  /** The container starts again, in the same pod. */
  crash(): Promise<void> {
    return this.#main.stop('SIGKILL')
  }

  async terminate(graceSeconds: number): Promise<void> {
    this.#isEnding = true
    const killing = setTimeout(
      () => void this.crash().then(() => this.troubles.push(`${this.object.metadata.name} was killed`)),
      graceSeconds * 1000,
    )
    // A hook ends with its container.
    const { code, stderr } = await Promise.race([
      this.exec(this.#spec.lifecycle!.preStop!.exec!.command!),
      this.#main.ended.then(() => ({ code: 0, stderr: '' })),
    ])
    if (code !== 0) this.troubles.push(`preStop of ${this.object.metadata.name}: ${stderr}`)
    await this.#main.stop('SIGTERM')
    clearTimeout(killing)
  }

  /** As when its host loses power. */
  vanish(): Promise<void> {
    this.#isEnding = true
    return this.crash()
  }

  #run(): MainProcess {
    const main = this.#container.start(this.#words, this.object.spec.securityContext!.runAsUser!)
    void main.ended.then(async () => {
      this.isReady = false
      await sleep(RESTART_DELAY_MS)
      if (!this.#isEnding) this.#main = this.#run()
    })
    return main
  }

  async #probe(
    { exec, initialDelaySeconds = 0, periodSeconds, failureThreshold }: IProbe,
    onResult: (mayRetry: boolean) => unknown,
  ): Promise<void> {
    await sleep(initialDelaySeconds * 1000, undefined, { ref: false })
    for (let failures = 0; !this.#isEnding; await sleep(periodSeconds! * 1000)) {
      failures = (await this.exec(exec!.command!)).code === 0 ? 0 : failures + 1
      if (failures === 0 || failures >= failureThreshold!) onResult(failures === 0)
    }
  }
}
