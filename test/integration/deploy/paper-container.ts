import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, statSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { type Finished, onPath, type Running } from '../../tools/support/program.ts'
import { serverProgram } from '../../tools/support/server-kinds.ts'
import { until } from '../../tools/support/until.ts'
import type { ExportLab } from './export-lab.ts'
import { type Env, signal } from './paper-network.ts'

/** What Debian's slim image and Alpine both have. */
const IMAGE_TOOLS = [
  'sh',
  'awk',
  'cat',
  'cut',
  'date',
  'dirname',
  'grep',
  'mkdir',
  'mv',
  'od',
  'rm',
  'sed',
  'seq',
  'sleep',
  'sort',
  'tail',
  'timeout',
  'touch',
  'tr',
]

/** In the place of docker-init, or of a pod's pause process: a shell that waits reaps every child. */
export const INIT = ['sh', '-c', `"$@" & trap 'kill $!' TERM; while kill -0 $! 2>/dev/null; do wait $!; done`, 'init']

/** The tools of an image, or `machine` for all that this machine has. */
export type Tools = 'debian' | 'busybox' | 'machine'

export interface ContainerSpec {
  /** Its network namespace. */
  readonly place: string
  readonly tools: Tools
  /** Files and folders of this machine, by their paths inside. */
  readonly mounts: Readonly<Record<string, string>>
  readonly env: Env
}

/** With a table, one process mounts them all. Each probe of a pod pays for that again. */
function mountTable(root: string, mounts: ContainerSpec['mounts']): string {
  const binds = Object.entries(mounts).map(([target, source]) => [source, `${root}${target}`, 'none', 'bind'])
  return [...binds, ['proc', `${root}/proc`, 'proc', 'defaults']]
    .map((fields) => `${fields.map((field) => field.replaceAll(' ', '\\040')).join(' ')}\n`)
    .join('')
}

/** A root folder of its own with this machine's /usr. Only root can write outside the mounts. */
export class PaperContainer {
  readonly root: string
  readonly #lab: ExportLab
  readonly #spec: ContainerSpec

  constructor(lab: ExportLab, spec: ContainerSpec) {
    this.#lab = lab
    this.#spec = spec
    this.root = join(mkdtempSync(join(lab.parent, 'container-')), 'root')
    const servers = realpathSync(join(dirname(serverProgram('redis-6.2')), '..'))
    const mounts = {
      '/usr': '/usr',
      '/dev': '/dev',
      '/etc/alternatives': '/etc/alternatives',
      [servers]: servers,
      '/lab': lab.shared,
      ...spec.mounts,
    }
    for (const [target, source] of Object.entries(mounts)) {
      const isFolder = statSync(source).isDirectory()
      mkdirSync(join(this.root, isFolder ? target : dirname(target)), { recursive: true })
      if (!isFolder) writeFileSync(join(this.root, target), '')
    }
    for (const name of ['bin', 'sbin', 'lib', 'lib64']) symlinkSync(`usr/${name}`, join(this.root, name))
    for (const name of ['proc', 'tools']) mkdirSync(join(this.root, name))
    for (const tool of IMAGE_TOOLS)
      symlinkSync(realpathSync(onPath(spec.tools === 'busybox' ? 'busybox' : tool)!), join(this.root, 'tools', tool))
    symlinkSync('/usr/bin/getent', join(this.root, 'tools/getent'))
    symlinkSync('/lab/hosts', join(this.root, 'etc/hosts'))
    writeFileSync(join(this.root, 'etc/nsswitch.conf'), 'hosts: files\n')
    writeFileSync(`${this.root}.fstab`, mountTable(this.root, mounts))
  }

  run(words: readonly string[], uid: number): Promise<Finished> {
    return this.#lab.network.run(this.#spec.place, this.#entering(words, uid), this.#spec.env)
  }

  /** Among the processes of `main`, whose process 1 inherits its orphans. */
  async runBeside(main: MainProcess, words: readonly string[], uid: number): Promise<Finished> {
    const pid = await until('the container runs', () => main.firstPid)
    const joining = ['nsenter', '--target', String(pid), '--pid']
    return this.#lab.network.run(this.#spec.place, [...joining, ...this.#entering(words, uid)], this.#spec.env)
  }

  /** As process 1, so all that it starts ends with it. */
  start(words: readonly string[], uid: number): MainProcess {
    return new MainProcess(
      this.#lab.network.start(
        this.#spec.place,
        ['unshare', '--pid', '--fork', ...this.#entering(words, uid)],
        this.#spec.env,
      ),
    )
  }

  /** `ip netns exec` gives each command its own mounts, so none is left behind. */
  #entering(words: readonly string[], uid: number): string[] {
    const path = this.#spec.tools === 'machine' ? '/lab/bin:/usr/bin' : '/lab/bin:/tools'
    const script = [
      `mount -n --all --fstab '${this.root}.fstab'`,
      `exec chroot --userspec=+${uid}:+${uid} --groups= '${this.root}' /usr/bin/env PATH=${path} "$@"`,
    ]
    return ['sh', '-ec', script.join('\n'), 'sh', ...words]
  }
}

export class MainProcess {
  readonly ended: Promise<unknown>
  readonly output: () => string
  readonly #parent: Running

  constructor(parent: Running) {
    this.#parent = parent
    this.ended = once(parent.child, 'close')
    this.output = parent.output
  }

  get isRunning(): boolean {
    return this.#parent.child.exitCode === null && this.#parent.child.signalCode === null
  }

  /** Of its process 1, as this machine sees it. */
  get firstPid(): number | undefined {
    const { pid } = this.#parent
    return (this.isRunning && Number(readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8'))) || undefined
  }

  async stop(name: NodeJS.Signals): Promise<void> {
    if (this.isRunning) signal(this.firstPid ?? this.#parent.pid, name)
    await this.ended
  }
}
