import type { App } from '../app-state.svelte.ts'
import { KEY_PAGES } from '../../features/keys/keys.svelte.ts'
import { METRIC_PAGES } from '../../features/metrics/metrics.svelte.ts'
import type { PaletteCommand } from './palette-command.ts'
import { startTour, turnTour } from '../../features/learn/tour-actions.ts'
import { HOME_KEYS, SETTINGS_KEYS, SHORTCUTS_KEYS, viewKeys } from './shortcuts.ts'

export function dataCommands({ messages, layout, keys, metrics }: App): PaletteCommand[] {
  const {
    tabs,
    app: { colon },
  } = messages
  const keyPages = KEY_PAGES.map((page): PaletteCommand => ({
    name: `${tabs.keys}${colon}${messages.keys.pages[page]}`,
    icon: 'list',
    isAside: true,
    ...(page === keys.page ? { keys: viewKeys('keys') } : {}),
    run: () => {
      keys.page = page
      layout.view = 'keys'
    },
  }))
  const metricPages = METRIC_PAGES.map((page): PaletteCommand => ({
    name: `${tabs.figures}${colon}${messages.figures.pages[page]}`,
    icon: 'chart',
    isAside: true,
    words: ['figures'],
    ...(page === metrics.page ? { keys: viewKeys('figures') } : {}),
    run: () => {
      metrics.page = page
      layout.view = 'figures'
    },
  }))
  return [...keyPages, ...metricPages]
}

export function homeCommands(app: App): PaletteCommand[] {
  const { messages, layout } = app
  return [
    {
      name: messages.home.command,
      icon: 'home',
      keys: HOME_KEYS,
      words: ['overview', 'alerts', '概览', '告警'],
      isAside: true,
      run: () => (layout.view = 'home'),
    },
    {
      name: messages.settings.title,
      icon: 'gear',
      keys: SETTINGS_KEYS,
      words: ['preferences', 'options', '偏好'],
      isAside: true,
      run: () => layout.openSheet('settings'),
    },
    {
      name: messages.shortcuts.title,
      icon: 'keyboard',
      keys: SHORTCUTS_KEYS,
      words: ['help', '帮助'],
      isAside: true,
      run: () => layout.openSheet('shortcuts'),
    },
    {
      name: messages.glossary.title,
      icon: 'book',
      words: ['help', 'terms', '帮助'],
      isAside: true,
      run: () => layout.openSheet('glossary'),
    },
    ...(app.sandboxes.starting
      ? []
      : [
          {
            name: messages.tour.start,
            icon: 'flag' as const,
            words: ['help', '帮助'],
            isAside: true,
            run: () => void startTour(app),
          },
        ]),
  ]
}

/** The shortest way on by keyboard, once the focus has left the tour. */
export function tourCommands(app: App): PaletteCommand[] {
  const { tour, messages } = app
  if (tour.step === undefined) return []
  return [
    { name: messages.tour.nextCommand, icon: 'flag', run: () => void turnTour(1, app) },
    { name: messages.tour.leave, icon: 'close', run: () => tour.end() },
  ]
}
