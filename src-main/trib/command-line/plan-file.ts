import { readFileSync, writeFileSync } from 'node:fs'
import { textOfFile } from '../../shared/user-text.ts'
import type { OperationPlan } from '../api.ts'
import { UsageError } from './arguments.ts'

/** Saves a plan as JSON, to be run later. */
export function savePlan(path: string, plan: OperationPlan): void {
  writeFileSync(path, `${JSON.stringify(plan, undefined, 2)}\n`, { mode: 0o600 })
}

/** @throws UsageError if the file cannot be read or is not a plan of this version */
export function loadPlan(path: string): OperationPlan {
  let plan: unknown
  try {
    plan = JSON.parse(textOfFile(readFileSync(path)))
  } catch (error) {
    throw new UsageError(`Cannot read the plan ${path}: ${error instanceof Error ? error.message : String(error)}`)
  }
  if (!isPlan(plan)) throw new UsageError(`${path} is not a plan of this version`)
  return plan
}

function isPlan(value: unknown): value is OperationPlan {
  if (typeof value !== 'object' || value === null) return false
  const { version, kind, nodes, steps } = value as Partial<OperationPlan>
  return (
    version === 1 &&
    typeof kind === 'string' &&
    Array.isArray(nodes) &&
    Array.isArray(steps) &&
    steps.every((step) => typeof (step as { do?: unknown }).do === 'string')
  )
}
