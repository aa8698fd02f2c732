import { dirname } from 'node:path'
import { expect } from 'vitest'
import { IS_FULL } from '../../../tools/support/tier.ts'
import type { CrashLab } from './crash-lab.ts'
import type { CrashSubject } from './crash-subject.ts'

/** Multiples of it, taken modulo 1, are spread evenly however many there are. */
const GOLDEN = 0.618
/** A command of the reading that comes before every operation. */
const READING_POINT = 10

interface Tally {
  commands: number
  points: number
  beforeAnything: number
  afterAll: number
  resumed: number
  rolledBack: number
}

/** Every `stride`th command, a negative `from` counted from the last one. */
export interface Strides {
  readonly from: number
  readonly stride: number
  /** Of the commands after which a kill leaves the same on the servers and on disk, only the first counts. */
  readonly isByState?: boolean
}

/** So many commands, evenly spread over those that come once all is read and the operation begins; `turn` shifts them. */
export interface Spread {
  readonly count: number
  readonly turn?: number
}

/**
 * `npm test` tries a few points, and `npm run test:full` each state that a kill can leave. TRIB_CRASH_STRIDE=1 tries every command, 5 every
 * fifth, and TRIB_CRASH_FROM=100 begins at the hundredth.
 */
export function pointsOfTier(few: Spread, from?: number): Strides | Spread {
  const stride = Number(process.env['TRIB_CRASH_STRIDE'] ?? 0)
  if (stride > 0) return { stride, from: Number(process.env['TRIB_CRASH_FROM'] ?? from ?? stride) }
  return IS_FULL ? { stride: 1, from: 1, isByState: true } : few
}

/** Kills a run of `trib` after each of some commands it sends, and has resume and rollback in turn put right what is left. */
export async function tryCrashPoints(
  lab: CrashLab,
  subject: CrashSubject,
  which: Strides | Spread,
  name = subject.name,
): Promise<void> {
  await subject.prepare(lab)
  const counting = countingFor(lab, which)
  const tally: Tally = {
    commands: await lab.commandCount(subject, counting),
    points: 0,
    beforeAnything: 0,
    afterAll: 0,
    resumed: 0,
    rolledBack: 0,
  }
  await subject.expectDone(lab)
  const crash = (point: number): Promise<void> => crashAt(lab, subject, point, counting, tally)
  if ('count' in which) {
    await crashAt(lab, subject, READING_POINT, {}, tally)
    for (const point of spreadPoints(tally.commands, which)) await crash(point)
    // A run that has to wait less sends fewer commands, and may have ended before its point.
    for (let point = 1; tally.rolledBack === 0 && point <= 2; point++) await crash(point)
  } else for (const point of stridePoints(tally.commands, which)) await crash(point)
  if ('count' in which || which.isByState)
    expect(tally.rolledBack, 'rollbacks, of which each follows a resume').toBeGreaterThan(0)
  process.stdout.write(`crash points of ${name}: ${JSON.stringify(tally)}\n`)
}

function countingFor(lab: CrashLab, which: Strides | Spread): Record<string, string> {
  if ('count' in which) return { CRASH_JOURNALS: lab.journals }
  return which.isByState ? { CRASH_STATE: dirname(lab.journals) } : {}
}

function stridePoints(commandCount: number, { from, stride }: Strides): number[] {
  const first = from < 0 ? Math.max(1, commandCount + from) : from
  return Array.from(
    { length: Math.max(0, Math.ceil((commandCount + 1 - first) / stride)) },
    (_, i) => first + i * stride,
  )
}

function spreadPoints(commandCount: number, { count, turn = 0 }: Spread): number[] {
  const shift = (turn * GOLDEN) % 1
  return [...new Set(Array.from({ length: count }, (_, i) => 1 + Math.floor(((i + shift) * commandCount) / count)))]
}

async function crashAt(
  lab: CrashLab,
  subject: CrashSubject,
  point: number,
  counting: Record<string, string>,
  tally: Tally,
): Promise<void> {
  await subject.prepare(lab)
  const crashed = await lab.killable(subject, { CRASH_AFTER: String(point), ...counting })
  const operation = await lab.unfinished()
  tally.points++
  expect([null, 0], crashed.stderr).toContain(crashed.code)
  if (operation === undefined) {
    const isDone = lab.hasBegun()
    if (isDone) tally.afterAll++
    else tally.beforeAnything++
    return isDone ? subject.expectDone(lab) : subject.expectBefore(lab)
  }
  const isResumed = tally.resumed <= tally.rolledBack
  const verb = isResumed ? 'resume' : 'rollback'
  const healed = await lab.trib(verb, operation)
  expect(
    healed.exitCode,
    `${verb} of ${subject.name} killed after command ${point}: ${healed.stdout}${healed.stderr}`,
  ).toBe(0)
  if (isResumed) tally.resumed++
  else tally.rolledBack++
  await (isResumed ? subject.expectDone(lab) : subject.expectBefore(lab))
}
