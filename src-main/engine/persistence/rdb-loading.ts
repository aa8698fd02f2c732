import type { Config } from '../config/config.ts'
import type { Keyspace } from '../keyspace/keyspace.ts'
import type { LogLevel } from '../log.ts'
import type { AppendDisk } from '../ports/append-disk.ts'
import { systemReason } from '../ports/system-error.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { DatasetLoader, type LoadReport } from '../replication/dataset-loader.ts'
import { RdbChecksumError, RdbFormatError } from '../replication/rdb/rdb-format-error.ts'
import type { LoadSteps } from './load-turns.ts'

/** The file can't be loaded. The node must not start with only part of its data. */
export class RdbLoadError extends Error {
  override readonly name = 'RdbLoadError'
}

export interface RdbLoadingDeps {
  readonly disk: AppendDisk
  readonly config: Config
  readonly databases: readonly Keyspace[]
  /** Skip keys that expired before this time (Unix ms); undefined loads them all. */
  readonly dropExpiredAtMs: number | undefined
  readonly onExpired?: ((dbIndex: number, key: Bytes) => void) | undefined
  readonly log: (level: LogLevel, message: string) => void
  /** Called before the first key is loaded. The report is filled in during the load. */
  readonly onBegin: (report: LoadReport) => void
}

/**
 * Loads an RDB file key by key (rdbLoad). Logs what is wrong with it in Redis's words.
 * @throws RdbLoadError if the file is damaged or can't be read
 */
export function* rdbLoading(fileName: string, deps: RdbLoadingDeps): Generator<number, LoadReport> {
  const { disk, config, databases, dropExpiredAtMs, onExpired } = deps
  const loader = new DatasetLoader(undefined, {
    databases,
    dropExpiredAtMs,
    onExpired,
    verifiesChecksum: config.boolean('rdbchecksum'),
  })
  const pieces = disk.chunks(fileName)[Symbol.iterator]()
  deps.onBegin(loader.report)
  try {
    yield* loadPieces(loader, pieces)
    return loader.report
  } catch (error) {
    throw refusal(error, loader.takenBytes, deps)
  } finally {
    pieces.return?.()
  }
}

/** Loads a file chunk by chunk, so that it is never in memory as a whole. Each step loads a key, and yields the bytes read so far. */
export function* loadPieces(loader: DatasetLoader, pieces: Iterator<Buffer>): Generator<number, void> {
  while (!loader.step(1)) {
    if (!loader.isStarved) {
      yield loader.takenBytes
      continue
    }
    const next = pieces.next()
    if (next.done === true) loader.end()
    else loader.push(next.value)
  }
  // The next save would replace the file with one that lacks these keys.
  const { unsupported, unsupportedKeys } = loader.report
  if (unsupported[0] !== undefined)
    throw new RdbFormatError(
      'unsupported',
      `${unsupportedKeys} of its keys can't be held here; the first: '${unsupported[0].key}' (${unsupported[0].why})`,
    )
}

/** Runs a load and passes its report to `onEnd`. */
export function* stepsOf(
  loading: Generator<number, LoadReport>,
  onEnd: (report: LoadReport) => void,
): Generator<number, void> & LoadSteps {
  onEnd(yield* loading)
}

function refusal(error: unknown, atByte: number, { log }: RdbLoadingDeps): RdbLoadError {
  if (!(error instanceof RdbFormatError))
    return logged(log, `Fatal error loading the DB: ${systemReason(error)}. Exiting.`)
  if (error.fault === 'unsupported')
    return logged(log, `The RDB file is not loaded, and stays as it is: ${error.message}`)
  if (error.fault === 'truncated') log('warning', 'Short read or OOM loading DB. Unrecoverable error, aborting now.')
  if (error instanceof RdbChecksumError) log('warning', `${error.message}. Aborting now.`)
  const what =
    error instanceof RdbChecksumError
      ? 'RDB CRC error'
      : error.fault === 'truncated'
        ? `Unexpected EOF reading RDB file: ${error.message}`
        : error.message
  log('warning', `Internal error in RDB reading offset ${atByte} -> ${what}`)
  log('warning', `--- RDB ERROR DETECTED --- [offset ${atByte}] ${what}`)
  return logged(log, 'Terminating server after rdb file reading failure.', `the RDB file cannot be read: ${what}`)
}

function logged(log: RdbLoadingDeps['log'], line: string, message = line): RdbLoadError {
  log('warning', line)
  return new RdbLoadError(message)
}
