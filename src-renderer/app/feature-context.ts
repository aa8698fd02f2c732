import type { Bridge } from '../bridge.ts'
import type { Connections } from '../features/connect/connections.svelte.ts'
import type { Language } from '../i18n/language.svelte.ts'
import type { Layout } from './layout.svelte.ts'
import type { Notices } from '../ui/notices-state.svelte.ts'
import type { Settings } from './settings/settings.svelte.ts'

/** The parts of the window that the states of keys and figures use. */
export interface FeatureContext {
  readonly bridge: Bridge
  readonly connections: Connections
  readonly language: Language
  readonly layout: Layout
  readonly notices: Notices
  readonly settings: Settings
}
