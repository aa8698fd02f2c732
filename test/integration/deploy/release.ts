import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFailed } from 'vitest'
import { slotscope } from '../../tools/support/program.ts'
import { isValkey, type RealKind } from '../../tools/support/server-kinds.ts'
import { until } from '../../tools/support/until.ts'
import { Application } from './application.ts'
import type { ControlPlane } from './control-plane.ts'
import { ExportLab, expectSuccess, PASSWORD } from './export-lab.ts'
import { PaperKubelet } from './paper-kubelet.ts'
import type { PaperPod } from './paper-pod.ts'

/** An export in a namespace of its own. */
export class Release {
  readonly lab: ExportLab
  readonly kubelet: PaperKubelet
  readonly application: Application
  readonly #plane: ControlPlane
  readonly #namespace: string

  constructor(plane: ControlPlane, kind: RealKind, namespace: string) {
    this.#plane = plane
    this.#namespace = namespace.replace('.', '-')
    this.lab = new ExportLab(kind)
    this.kubelet = new PaperKubelet(plane, this.lab, this.#namespace, isValkey(kind) ? 'busybox' : 'debian')
    this.application = new Application(
      this.lab,
      'host',
      () => this.kubelet.pods.find(({ isReady }) => isReady)!.clientAddress,
      { SERVER_NAME: 'shop-client' },
    )
  }

  async start(hasTls: boolean, ...args: string[]): Promise<void> {
    await this.#plane.addNamespace(this.#namespace, 9)
    await this.lab.exportSandbox('kubernetes', hasTls, '--name', 'shop', ...args)
    for (const commands of this.lab.steps('Start')) await this.shell(commands)
    await this.application.fill()
  }

  /** A warning of the API server, such as one of Pod Security, fails the test. */
  async shell(commands: string): Promise<string> {
    const finished = await this.#plane.shell(this.#namespace, this.lab.folder, commands, { REDIS_PASSWORD: PASSWORD })
    expect(finished.stderr).toBe('')
    return expectSuccess(finished)
  }

  /** No kubelet serves `kubectl exec POD -c server -- WORDS`, so the test does. */
  async shellWithExec(commands: string): Promise<string> {
    this.lab.addStandIn('kubectl-exec', ([, pod, ...rest]) =>
      this.kubelet.pod(pod!.replace('pod/', '')).exec(rest.slice(rest.indexOf('--') + 1)),
    )
    return this.shell(
      `kubectl() { if [ "$1" = exec ]; then '${this.lab.shared}/bin/kubectl-exec' "$@"; else command kubectl "$@"; fi; }\n${commands}`,
    )
  }

  /** Applies a planned export with these options over the running one. */
  async applyPlan(...args: string[]): Promise<void> {
    const folder = mkdtempSync(join(this.lab.parent, 'plan-'))
    expectSuccess(await slotscope(['export', 'kubernetes', '--out', folder, '--name', 'shop', ...args]))
    await this.shell(`kubectl apply -f '${folder}/shop.yaml'`)
  }

  async startPlan(...args: string[]): Promise<void> {
    mkdirSync(this.lab.folder)
    await this.#plane.addNamespace(this.#namespace, 9)
    await this.shell('kubectl create secret generic shop --from-literal=password="$REDIS_PASSWORD"')
    await this.applyPlan(...args)
    await this.shell('kubectl rollout status statefulset --timeout=3m')
    await this.application.fill()
  }

  async ask(pod: PaperPod, ...words: string[]): Promise<string> {
    return expectSuccess(await pod.exec(['sh', '/etc/cluster/cli.sh', ...words]))
  }

  async primaryOf(shard: number): Promise<PaperPod> {
    const [first, second] = [0, 1].map((ordinal) => this.kubelet.pod(`shop-shard-${shard}-${ordinal}`))
    return (await this.ask(first!, 'role')).startsWith('master') ? first! : second!
  }

  async untilReady(podCount = 6): Promise<void> {
    await until(
      'all pods are ready',
      () => this.kubelet.pods.filter(({ isReady }) => isReady).length === podCount,
      100_000,
    )
  }

  /** Each replica has all that its primary has. */
  async untilCopied(): Promise<void> {
    const sizesOf = (shard: number): Promise<string[]> =>
      Promise.all([0, 1].map((ordinal) => this.ask(this.kubelet.pod(`shop-shard-${shard}-${ordinal}`), 'dbsize')))
    for (const shard of [0, 1, 2])
      await until('the replica has the keys', async () => new Set(await sizesOf(shard)).size === 1)
  }

  /** From now on, the servers of these pods wait before they start, as with a slow image pull. */
  holdBack(...podNames: string[]): void {
    writeFileSync(join(this.lab.shared, 'held'), podNames.map((name) => `${name}\n`).join(''))
    const path = join(this.lab.shared, 'bin/redis-server')
    const text = readFileSync(path, 'utf8')
    if (!text.includes('/lab/held'))
      writeFileSync(path, text.replace('\n', '\nwhile grep -qx "$POD_NAME" /lab/held; do sleep 0.3; done\n'))
  }

  showLogsOnFailure(): void {
    onTestFailed(async () => {
      for (const pod of this.kubelet.pods) {
        const { stdout } = await pod.exec(['sh', '/etc/cluster/cli.sh', 'cluster', 'nodes'])
        process.stderr.write(`--- ${pod.object.metadata.name} ${pod.address}\n${stdout}${pod.log.slice(-2500)}\n`)
      }
    })
  }

  async close(): Promise<void> {
    await this.kubelet.close()
    await this.lab.close()
  }
}
