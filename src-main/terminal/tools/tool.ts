import { setTimeout as sleep } from 'node:timers/promises'
import type { Bytes } from '../../shared/bytes.ts'
import type { RespValue } from '../../resp/reply-value.ts'
import type { ClusterClient } from '../../client/router/cluster-client.ts'
import type { OutputMode } from '../../client/replies/reply-format.ts'
import type { ToolOptions } from './tool-options.ts'

/* A tool is what redis-cli does in place of a command: --scan, --stat, --pipe and so on. Each prints what redis-cli 7.0 prints. */

/** Where a tool runs: in a shell, or at a prompt. */
export interface ToolConsole {
  /** Prints bytes that may come from a server. */
  print(bytes: Bytes): void
  problem(bytes: Bytes): void
  /** Prints our own text with its colours. */
  styled(text: string): void
  /** Shows a result in place of the last one, without ending the line. */
  status(text: string): void
  /** Ends the line of `status`, which stays. */
  keepStatus(ending: string): void
  /** Shows how far the work is, where somebody watches. It is no part of the output. */
  progress(text: string): void
  /** Reads a line; undefined if none will come. */
  ask(prompt: string): Promise<string | undefined>
  /** What --pipe sends. It ends with an error when the user stops the tool. */
  input(): AsyncIterable<Buffer>
  /** Runs a command as if the user had given it. @returns false when it failed */
  issue(args: readonly Bytes[]): Promise<boolean>
  readonly mode: OutputMode
  readonly mayOverwriteFiles: boolean
  /** Aborted by Ctrl-C. */
  readonly signal: AbortSignal
}

export interface ToolRun extends ToolConsole {
  readonly options: Readonly<ToolOptions>
  /** The tool's own connections. Its current node is the one that the user named. */
  readonly client: ClusterClient
}

/** @returns the exit code @throws ToolFailure, ConnectFailure */
export type Tool = (run: ToolRun) => Promise<number>

/** Ends a tool with exit code 1. The message is in bytes. */
export class ToolFailure extends Error {
  override readonly name = 'ToolFailure'
}

/** @param lead what is printed before an error reply @throws ToolFailure */
export function unlessError(reply: RespValue, lead: string): RespValue {
  if (reply.type === 'error') throw new ToolFailure(`${lead}: ${reply.message}`)
  return reply
}

/** Waits, but not beyond Ctrl-C. */
export async function pause({ signal }: ToolRun, durationMs: number): Promise<void> {
  if (durationMs > 0) await sleep(durationMs, undefined, { signal }).catch(() => undefined)
}

/** printf's `%.2f`. It rounds an exact half to the even digit, where `toFixed` rounds up. */
export function twoPlaces(value: number): string {
  return (value % 0.5 === 0.125 ? value - 0.001 : value).toFixed(2)
}
