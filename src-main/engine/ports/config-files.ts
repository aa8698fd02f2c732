import type { Bytes } from '../../shared/bytes.ts'

/** Where a node's configuration is read from. */
export interface ConfigFiles {
  /** The whole content of a configuration file. Throws with the system's reason if it can't be read. */
  readFile(path: Bytes): Bytes
  /** The content of each file in a folder that can be read. Throws with the system's reason if the folder can't. */
  readFolder?(path: Bytes): Bytes[]
  /** All of standard input, for a configuration given as `-`. */
  stdin(): Bytes
  /** The files that match a pattern with `*`, `?` or `[`, sorted. */
  glob?(pattern: Bytes): Bytes[]
  /** The folder the process started in. */
  folder?: Bytes
  /** The absolute path of the folder `to`, relative to `from`. Throws with the system's reason if it is not a folder. */
  enterFolder?(from: Bytes, to: Bytes): Bytes
}
