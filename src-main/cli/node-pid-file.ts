import { rmSync, writeFileSync } from 'node:fs'
import { resolve } from 'node:path'
import type { NodeServices } from '../engine/node-services.ts'
import { systemPath } from '../engine/ports/system-path.ts'
import { bytesFromText } from '../shared/text.ts'

/** Of a daemon whose configuration names none (CONFIG_DEFAULT_PID_FILE). */
const USUAL_PID_FILE = '/var/run/redis.pid'

/**
 * Writes the `pidfile`. Like redis-server, the node also runs if that fails (createPidFile).
 * @returns the function that removes it; undefined if none was written
 */
export function writePidFile(node: Pick<NodeServices, 'config' | 'log'>, isDaemon: boolean): (() => void) | undefined {
  const { config } = node
  if (isDaemon && config.get('pidfile') === '') config.note('pidfile', USUAL_PID_FILE)
  if (config.get('pidfile') === '') return undefined
  const path = systemPath(resolve(config.get('dir'), config.get('pidfile')))
  const succeeds = (verb: string, act: () => void): boolean => {
    try {
      act()
      return true
    } catch (error) {
      node.log(
        'warning',
        `Failed to ${verb} PID file: ${bytesFromText(error instanceof Error ? error.message : String(error))}`,
      )
      return false
    }
  }
  if (!succeeds('write', () => writeFileSync(path, `${process.pid}\n`))) return undefined
  return () => void succeeds('remove', () => rmSync(path, { force: true }))
}
