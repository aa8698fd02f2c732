import type { Operation } from '../operation.ts'
import { backupAndRestore, importing } from './data.ts'
import { failover } from './failover.ts'
import { fix } from './fix.ts'
import { interruptedTwice } from './interrupted.ts'
import { add, addAgain, create } from './membership.ts'
import * as mixed from './mixed.ts'
import { drain, rebalance, reshard } from './slots.ts'

/** In the order in which a cluster lives through them. */
export const OPERATIONS: readonly Operation[] = [
  create,
  add,
  reshard,
  rebalance,
  drain,
  addAgain,
  fix,
  failover,
  importing,
  backupAndRestore,
  interruptedTwice,
]

/** For clusters of two kinds, under the same names. */
export const MIXED_OPERATIONS: readonly Operation[] = [
  create,
  add,
  reshard,
  mixed.rebalance,
  mixed.drain,
  mixed.fix,
  mixed.failover,
  importing,
  mixed.backupAndRestore,
  interruptedTwice,
]
