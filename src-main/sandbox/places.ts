import { dirname } from 'node:path'
import { accessIn, ownCredentials } from './access/access.ts'
import { readTls, tlsFilesIn } from './access/tls-files.ts'
import type { DataFolder } from './data-folder.ts'
import { HOST } from './host.ts'
import type { NodePlace } from './modes/mode.ts'
import { configFileIn, passwordIn } from './node-files.ts'

/** How to reach the node of that folder. One that has a configuration file may have been given another password since it started. */
export function placeIn(nodeFolder: string, port: number): NodePlace {
  const sandboxPath = dirname(nodeFolder)
  const access = accessIn(sandboxPath)
  const credentials =
    access.users === undefined && configFileIn(nodeFolder) !== undefined
      ? { password: passwordIn(nodeFolder) }
      : ownCredentials(access)
  return { host: HOST, port, ...credentials, tls: access.tls ? readTls(tlsFilesIn(sandboxPath)) : undefined }
}

export function placeOf(folder: DataFolder, port: number): NodePlace {
  return placeIn(folder.nodeFolder(port), port)
}

export function placesOf(folder: DataFolder, ports: readonly number[]): NodePlace[] {
  return ports.map((port) => placeOf(folder, port))
}
