import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { RunReport, RunSettings } from '../../../src-main/drills/drill-data.ts'
import { ownTheatre } from '../../../src-main/drills/own-theatre.ts'
import { Rehearsal } from '../../../src-main/drills/rehearsal.ts'
import { freePortRow } from './free-ports.ts'
import { inEnglish } from './in-english.ts'

/** Runs a drill or an experiment to its end, on ports that no other test has. @throws Error if it doesn't get there */
export async function rehearse<S extends RunSettings>(settings: S): Promise<Extract<RunReport, { kind: S['kind'] }>> {
  const folder = mkdtempSync(join(tmpdir(), 'slotscope-drill-'))
  const { open, close } = ownTheatre(folder)
  const rehearsal = new Rehearsal(settings, {
    open: async (options) => open({ ...options, port: await freePortRow(options.masters! * (options.replicas! + 1)) }),
    close,
  })
  const { status, reason, report } = await rehearsal.finished
  await rehearsal.end()
  rmSync(folder, { recursive: true, force: true })
  if (status !== 'done') throw new Error(`The run has ${status}: ${inEnglish(reason)}`)
  return report as never
}
