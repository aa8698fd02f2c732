import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { vi } from 'vitest'
import { readStoredLine } from '../../../../../src-main/trib/backup/stored-key.ts'
import type { ImportLiveStep } from '../../../../../src-main/trib/plan/step.ts'
import { performStep } from '../../../../../src-main/trib/steps/step-specs.ts'
import { inEnglish } from '../../../../tools/support/in-english.ts'
import { tagOfSlot } from '../../../../tools/support/people-data/slot-tags.ts'
import { useStillTime } from '../../../../tools/support/still-time.ts'
import { temporaryFolder } from '../../command-line/paper-trib.ts'
import { PaperCluster } from '../../steps/paper/paper-cluster.ts'
import type { PaperNode } from '../../steps/paper/paper-node.ts'

export const [LEAST, LAG, LOCKED] = ['min-replicas-to-write', 'min-replicas-max-lag', '1000000000']
/** The first node of the cluster serves A and B, the second one C. */
export const [A, B, C] = [0, 1, 4].map((slot) => `{${tagOfSlot(slot)}}`) as [string, string, string]
export const PAUSE = /^CLIENT PAUSE 1000 WRITE$/
export const LOST = 'The connection to 127.0.0.1:7001 was lost. Looking for its primary, to compare all keys again.'
export const NO = new Error('NOPERM no')

export let cluster: PaperCluster
/** The old deployment, in a network of its own. */
export let old: PaperCluster
export let first: PaperNode,
  second: PaperNode,
  source: PaperNode,
  replica: PaperNode,
  third: PaperNode,
  sentinel: PaperNode
export let step: ImportLiveStep
export let folder: string
export let stop: AbortController

/** For `beforeEach`. */
export function setUp(): void {
  useStillTime({ ageMs: 60_000 })
  cluster = new PaperCluster(2)
  old = PaperCluster.ofStrangers(4)
  ;[first, second, source, replica, third, sentinel] = [...cluster.nodes, ...old.nodes] as [
    PaperNode,
    PaperNode,
    PaperNode,
    PaperNode,
    PaperNode,
    PaperNode,
  ]
  for (const node of old.nodes) {
    node.isAlone = true
    node.config.set(LEAST, '0').set(LAG, '7')
  }
  source.keysIn().set(A, 'a').set(C, 'c')
  folder = temporaryFolder()
  stop = new AbortController()
  step = { do: 'import-live', source: { ...at(source), db: 0 }, replace: false, recordPath: join(folder, 'copies') }
}

export function changeStep(changes: Partial<ImportLiveStep>): void {
  step = { ...step, ...changes }
}

export const at = ({ host, port }: PaperNode) => ({ host, port })
export const contextOf = () =>
  cluster.context({ sourceAccess: old.context().access, asideFolder: folder, signal: stop.signal, touched: [[0, 0]] })
export const inCluster = () => Object.fromEntries(cluster.nodes.flatMap((node) => [...node.keysIn()]))
export const told = (kind: string): string[] =>
  inEnglish(cluster.events.flatMap((event) => (event.kind === kind && 'text' in event ? [event.text] : [])))
export const replicaInfo = (port: number, host = '127.0.0.1'): string =>
  `role:slave\r\nmaster_host:${host}\r\nmaster_port:${port}`
export const replicasInfo = (...ports: number[]): string =>
  ports.map((port, i) => `slave${i}:ip=127.0.0.1,port=${port}`).join('\r\n')
export const locks = () => [source, replica, third].map(({ config }) => config.get(LEAST))
export const fill = (count: number): void =>
  Array.from({ length: count }).forEach((_, i) => source.keysIn().set(`${B}${i}`, 'x'))

export function savedValues(ending = ''): string[] {
  const path = join(folder + ending, 'keys-aside.jsonl')
  return existsSync(path)
    ? readFileSync(path, 'utf8')
        .split('\n')
        .flatMap((line) => readStoredLine(line)?.dump ?? [])
    : []
}

/** A client writes a key at the source, or deletes it. */
export function write(key: string, value?: string): void {
  if (value === undefined) source.keysIn().delete(key)
  else source.keysIn().set(key, value)
  source.tell('invalidate', [key])
}

/** Does something when the source is told to hold its writes. */
export function atLastMoment(act: () => unknown, times = 1): void {
  source.next(
    PAUSE,
    () => {
      act()
      return 'OK'
    },
    times,
  )
}

/** Runs the import. Each time it says that it follows, the next of these happens; then the user says to switch over. */
export function run(...happenings: (() => unknown)[]): Promise<void> {
  for (const node of old.nodes)
    node.next(/^(CLIENT (TRACKING ON BCAST|PAUSE 1000 WRITE|UNPAUSE)|CONFIG REWRITE)$/, 'OK', Infinity)
  let answer: (isWanted: boolean) => void
  const word = new Promise<boolean>((resolve) => (answer = resolve))
  return performStep(step, {
    ...contextOf(),
    askSwitchOver: () => word,
    onEvent: (event) => {
      cluster.events.push(event)
      if (event.kind !== 'following') return
      const happening = happenings.shift()
      if (happening === undefined) return answer(true)
      happening()
      vi.advanceTimersByTime(5000)
    },
  })
}

/** The sentinel watches "shop". */
export function watch(primary: () => PaperNode): void {
  sentinel.info = 'redis_mode:sentinel'
  sentinel.next(/^SENTINEL MASTERS$/, [['name', 'shop']], Infinity)
  sentinel.next(/^SENTINEL GET-MASTER-ADDR-BY-NAME shop$/, () => [primary().host, String(primary().port)], Infinity)
  step = { ...step, source: { ...step.source, sentinels: { name: 'shop', addresses: [at(sentinel)] } } }
}
