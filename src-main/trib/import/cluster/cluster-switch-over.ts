import { setTimeout as delay } from 'node:timers/promises'
import type { Bytes } from '../../../shared/bytes.ts'
import type { Message } from '../../../shared/message.ts'
import { importMessages } from '../../messages/import.ts'
import { tribMessages } from '../../messages/trib.ts'
import { TribRefusal } from '../../refusal.ts'
import { unlockSource } from '../live/source-unlock.ts'
import type { SwitchOverCue } from '../live/switch-over-cue.ts'
import { KEYS_AT_ONCE } from './cluster-copy.ts'
import { type Compared, compareSides } from './compare-sides.ts'
import { otherDatabasesOf } from './source-nodes.ts'
import { Follower } from './follower.ts'
import { followLibraries, type ImportEnd, type ImportRun } from './import-run.ts'
import { ClusterLock } from './source-nodes.ts'
import { isChanging, type Failures } from './failed-keys.ts'

const ROUND_MS = 50
const MAX_ATTEMPTS = 5
const MAX_ROUNDS = 5
/** A source that can't be locked must have had no write for so long. */
const QUIET_MS = 2000
const QUIET_TIMEOUT_MS = 60_000

/** Why it has to be tried again. */
interface Again {
  readonly again: Message
}

const SOMETHING_MISSED: Again = { again: importMessages.sideChanged }

/** Copies everything, follows the changes, and switches over at the user's word. @throws TribRefusal, ConnectFailure */
export async function copyLive(run: ImportRun, cue: SwitchOverCue): Promise<ImportEnd> {
  const follower = new Follower(run)
  try {
    for (let attempt = 1; ; await delay(ROUND_MS)) {
      cue.refuseSilence()
      await follower.copyAllIfNeeded()
      if (!(await follower.catchUp()) || !cue.isGiven) continue
      const end = await new SwitchOver(run, follower, attempt === MAX_ATTEMPTS).attempt()
      if (!('again' in end)) return end
      if (attempt++ === MAX_ATTEMPTS)
        throw new TribRefusal('MOVE_FAILED', [
          importMessages.notSwitchedOver(run.sides.source.name),
          tribMessages.detail(end.again),
        ])
      run.context.onEvent({ kind: 'note', text: importMessages.comparingAgain(end.again) })
      follower.touched = undefined
    }
  } finally {
    follower.close()
  }
}

/** Compares all keys while clients go on, ends their writes, and then compares the keys that have changed since. */
class SwitchOver {
  readonly #run: ImportRun
  readonly #follower: Follower
  readonly #isLast: boolean
  readonly #touched = new Set<Bytes>()

  constructor(run: ImportRun, follower: Follower, isLast: boolean) {
    this.#run = run
    this.#follower = follower
    this.#isLast = isLast
  }

  async attempt(): Promise<ImportEnd | Again> {
    const { step, sides, copy, context } = this.#run
    this.#follower.touched = this.#touched
    await copy.untilAtRest()
    if (!(await copy.dropExtra())) return { again: importMessages.slotsMoving }
    const compared = await this.#compareWhileFollowing()
    if (compared === undefined) return SOMETHING_MISSED
    for (const key of compared.differing.keys()) this.#touched.add(key)
    // The fewer keys are left, the shorter the time in which clients can write nowhere.
    for (let round = 0; round === 0 || (round < MAX_ROUNDS && this.#touched.size > KEYS_AT_ONCE); round++)
      if (!(await this.#recheck())) return SOMETHING_MISSED
    if (compared.gaps.length > 0 && !this.#isLast) return { again: compared.gaps[0]! }
    copy.accepted.refuseGaps(compared.gaps)
    copy.accepted.refuseFailures(new Map([...this.#failures].filter(([, why]) => !isChanging(why))))
    await followLibraries(this.#run)
    for (const text of await otherDatabasesOf(sides.source, step.db)) context.onEvent({ kind: 'warning', text })
    return this.#endWrites(compared)
  }

  get #failures(): Failures {
    const { losses, failures } = this.#run.copy.mirror
    return new Map([...losses, ...failures])
  }

  /** @returns undefined if all keys must be gone through again */
  async #compareWhileFollowing(): Promise<Compared | undefined> {
    const { step, sides, context } = this.#run
    const [cancel, state] = [new AbortController(), { isOver: false }]
    const signal = AbortSignal.any([cancel.signal, ...(context.signal === undefined ? [] : [context.signal])])
    const comparing = compareSides(step, sides, { ...context, signal })
    const settled = Promise.allSettled([comparing]).then(() => (state.isOver = true))
    try {
      for (; !state.isOver; await delay(ROUND_MS)) if (!(await this.#follower.catchUp())) return undefined
      return await comparing
    } finally {
      cancel.abort()
      await settled
    }
  }

  /** Afterwards only those keys are touched that were not equal. @returns false if all keys must be gone through again */
  async #recheck(): Promise<boolean> {
    const { copy } = this.#run
    if (!(await this.#follower.catchUp(true))) return false
    const keys = [...this.#touched]
    this.#touched.clear()
    for (let at = 0; at < keys.length; at += KEYS_AT_ONCE) {
      const differences = await copy.mirror.differences(keys.slice(at, at + KEYS_AT_ONCE))
      for (const key of await copy.update([...differences.keys()], true)) this.#touched.add(key)
    }
    return true
  }

  /** Unless it ends as switched over, the source takes writes again. */
  async #endWrites({ equalCount, gaps }: Compared): Promise<ImportEnd | Again> {
    const { step, sides, context, copy, record } = this.#run
    const lock = new ClusterLock(context)
    try {
      const isLocked = step.pattern === '' && (await lock.set(sides.source, record))
      if (!isLocked) context.onEvent({ kind: 'note', text: importMessages.waitingForQuiet(sides.source.name) })
      if (!(await (isLocked ? this.#untilEqual() : this.#untilQuiet()))) return SOMETHING_MISSED
      const failures = new Map([...this.#stillDiffering(), ...this.#failures])
      copy.accepted.refuseFailures(failures)
      const doubts = [
        ...gaps,
        ...(await followLibraries(this.#run)),
        ...(await this.#follower.watch!.replicas.doubts()),
      ]
      doubts.push(...(await copy.sourceWatch.doubts()))
      if (this.#follower.watch!.isBlind) doubts.push(importMessages.targetWithoutInfo)
      if (isLocked) doubts.push(...(await lock.doubts()))
      if (!(await this.#follower.catchUp(true))) return SOMETHING_MISSED
      record.switched()
      if (isLocked) await lock.keep()
      return { equalCount, failures, doubts }
    } finally {
      lock.close()
      if (!record.isSwitched) await unlockSource(record, 'resume', sides.source.access, context, 'cluster')
    }
  }

  #stillDiffering(): Failures {
    return new Map([...this.#touched].map((key) => [key, importMessages.differsAfterCopy]))
  }

  #hasOnlyKnownFailures(): boolean {
    const failures = this.#failures
    return [...this.#touched].every((key) => failures.has(key))
  }

  /** A server tells of a write after it has answered others of the same moment, so there are at least two rounds. */
  async #untilEqual(): Promise<boolean> {
    for (let round = 0; round < 2 || (round < MAX_ROUNDS && !this.#hasOnlyKnownFailures()); round++)
      if (!(await this.#recheck())) return false
    return true
  }

  /** @throws TribRefusal if clients go on writing */
  async #untilQuiet(): Promise<boolean> {
    const { copy, sides } = this.#run
    const startedAtMs = performance.now()
    for (let [writeCount, sinceMs] = [-1, 0]; ; await delay(ROUND_MS)) {
      if (!(await this.#follower.catchUp())) return false
      if (writeCount !== copy.mirror.writeCount) [writeCount, sinceMs] = [copy.mirror.writeCount, performance.now()]
      else if (performance.now() - sinceMs > QUIET_MS) return this.#untilEqual()
      if (performance.now() - startedAtMs > QUIET_TIMEOUT_MS)
        throw new TribRefusal('MOVE_FAILED', [importMessages.neverQuiet(sides.source.name)])
    }
  }
}
