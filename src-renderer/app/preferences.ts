import type { App } from './app-state.svelte.ts'
import { limitsOf, PANES } from './layout.svelte.ts'
import { DEFAULT_SEPARATOR } from './settings/settings.svelte.ts'

/* All that the window remembers of how the user likes it. Connections, sandboxes and their data are no part of that. */

export type Preferences = ReturnType<typeof preferencesOf>

export function preferencesOf({ theme, language, settings, layout, slotMap }: App) {
  return {
    theme: theme.choice,
    language: language.choice,
    scanSpeed: settings.scanSpeed,
    separator: settings.separator,
    inspectorWanted: layout.inspectorWanted,
    timeLineShown: layout.timeLineShown,
    topologyMode: layout.topologyMode,
    sizes: { ...layout.sizes },
    slotShading: slotMap.shading,
  }
}

export const DEFAULT_PREFERENCES: Preferences = {
  theme: 'system',
  language: 'system',
  scanSpeed: 'normal',
  separator: DEFAULT_SEPARATOR,
  inspectorWanted: true,
  timeLineShown: true,
  topologyMode: 'graph',
  sizes: { rail: limitsOf('rail').initial, inspector: limitsOf('inspector').initial, dock: limitsOf('dock').initial },
  slotShading: 'keys',
}

export function prefer(wanted: Preferences, { theme, language, settings, layout, slotMap, timeLine }: App): void {
  theme.choose(wanted.theme)
  language.choose(wanted.language)
  settings.scanSpeed = wanted.scanSpeed
  settings.separator = wanted.separator
  layout.inspectorWanted = wanted.inspectorWanted
  layout.showTimeLine(wanted.timeLineShown)
  // Without the time line there would be no way back from the past.
  if (!wanted.timeLineShown) timeLine.goLive()
  layout.chooseTopologyMode(wanted.topologyMode)
  for (const pane of PANES) if (layout.sizes[pane] !== wanted.sizes[pane]) layout.resize(pane, wanted.sizes[pane])
  slotMap.shadeBy(wanted.slotShading)
}
