import { createContext } from 'svelte'
import type { ScanSpeed } from '../../../src-main/contract/model.ts'
import { recall, recallData, remember } from '../remembered.ts'

export const SCAN_SPEEDS = ['gentle', 'normal', 'fast'] as const
export const LONGEST_SEPARATOR = 8
export const DEFAULT_SEPARATOR = ':'

/** The user's choices for keys and figures, which hold for all connections. */
export class Settings {
  #scanSpeed = $state<ScanSpeed>(recall('scanSpeed', SCAN_SPEEDS) ?? 'normal')
  #separator = $state(recalledSeparator())

  get scanSpeed(): ScanSpeed {
    return this.#scanSpeed
  }

  set scanSpeed(speed: ScanSpeed) {
    this.#scanSpeed = speed
    remember('scanSpeed', speed)
  }

  /** What divides a key's name into folders. Never empty. */
  get separator(): string {
    return this.#separator
  }

  set separator(separator: string) {
    if (!isSeparator(separator)) return
    this.#separator = separator
    remember('separator', JSON.stringify(separator))
  }
}

function recalledSeparator(): string {
  const stored = recallData('separator')
  return isSeparator(stored) ? stored : DEFAULT_SEPARATOR
}

export function isSeparator(text: unknown): text is string {
  return typeof text === 'string' && text !== '' && text.length <= LONGEST_SEPARATOR
}

export const [getSettings, setSettings] = createContext<Settings>()
