import { ChildProcess } from 'node:child_process'
import fs from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'

/** Preloaded (`node --import`): the system refuses what Windows refuses. */
const { fsyncSync } = fs
fs.fsyncSync = (descriptor) => {
  if (fs.fstatSync(descriptor).isDirectory())
    throw Object.assign(new Error('EPERM: operation not permitted, fsync'), { code: 'EPERM' })
  fsyncSync(descriptor)
}
syncBuiltinESMExports()

const { kill } = ChildProcess.prototype
ChildProcess.prototype.kill = function (signal) {
  if (signal === 'SIGSTOP' || signal === 'SIGCONT')
    throw Object.assign(new TypeError(`Unknown signal: ${signal}`), { code: 'ERR_UNKNOWN_SIGNAL' })
  return kill.call(this, signal)
}
