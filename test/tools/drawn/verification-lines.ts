import type { TribRun } from './trib-runs.ts'

const LINES = {
  verified: /^\[OK\] Verified/m,
  'not fully verified': /^\[WARNING\] Not fully verified/m,
  'verification failed': /^\[ERR\] Verification failed/m,
} as const
export type VerificationWord = keyof typeof LINES
export const VERIFICATION_WORDS = Object.keys(LINES) as VerificationWord[]

/** Whether trib said so in one of its runs. */
export function says({ finished: { stdout, stderr } }: Pick<TribRun, 'finished'>, word: VerificationWord): boolean {
  return LINES[word].test(`${stdout}\n${stderr}`)
}

export const FALSE_ALARM = 'FALSE ALARM'

/** Where trib's own verification was wrong, or did not take place. @param isLoss the servers lack a key, or have it wrong */
export function verificationComplaints(runs: readonly TribRun[], isLoss: boolean): string[] {
  const alarms = isLoss ? [] : runs.filter((run) => says(run, 'verification failed'))
  const silent = runs.filter(
    (run) => run.finished.code === 0 && run.hasMoved && !says(run, 'verified') && !says(run, 'not fully verified'),
  )
  return [
    ...alarms.map(({ argv }) => `${FALSE_ALARM}: the verification of trib ${argv[0]!} failed, and no key is lost`),
    ...silent.map(({ argv }) => `trib ${argv[0]!} ended with 0 and without a verification`),
  ]
}
