import type { Bytes } from '../../../shared/bytes.ts'
import type { LogLevel } from '../../log.ts'
import type { SavedSetting } from './saved-settings.ts'

/** Save the configuration file. Always the first effect of a step: no vote and no address is told before it is on disk. */
export interface PersistEffect {
  readonly kind: 'persist'
  readonly settings: readonly SavedSetting[]
}

/** What must be done with connections. What is sent before a connection is open waits for it. */
export type ConnectionEffect =
  | { readonly kind: 'dial'; readonly connectionId: number; readonly host: Bytes; readonly port: number }
  | { readonly kind: 'send'; readonly connectionId: number; readonly args: readonly Bytes[] }
  | { readonly kind: 'close'; readonly connectionId: number }
  /** Find the IP of a host name, and say it with `name-resolved`. */
  | { readonly kind: 'resolve'; readonly hostname: Bytes }

export type ScriptEffect =
  | { readonly kind: 'run-script'; readonly scriptId: number; readonly path: Bytes; readonly args: readonly Bytes[] }
  | { readonly kind: 'kill-script'; readonly scriptId: number }

/** What observers may want to know. */
export type ObserverEffect =
  /** With `atMs`, the message ends with that time in local words, which the core can't know. */
  | { readonly kind: 'log'; readonly level: LogLevel; readonly message: Bytes; readonly atMs: number | undefined }
  /** Log it as `type text`, and publish it on the channel `type`, unless its level is `debug`. */
  | { readonly kind: 'event'; readonly level: LogLevel; readonly type: Bytes; readonly text: Bytes }
  /** SENTINEL SIMULATE-FAILURE asked for this. Nothing follows it. */
  | { readonly kind: 'crash' }

export type SentinelEffect = PersistEffect | ConnectionEffect | ScriptEffect | ObserverEffect
