import { stepActionText } from '../../features/drills/drill-words.ts'
import { dueAction } from '../../features/drills/runs.ts'
import type { App } from '../app-state.svelte.ts'
import { DRILL_PAGES } from '../../features/drills/drills.svelte.ts'
import type { PaletteCommand } from './palette-command.ts'

const SEARCH_WORDS = ['drill', 'experiment', '演练', '实验']

export function drillCommands({ messages, layout, drills }: App): PaletteCommand[] {
  return DRILL_PAGES.map((page) => ({
    name: messages.drills.commands[page],
    icon: 'alert',
    words: [...SEARCH_WORDS, messages.drills.pages[page]],
    isAside: true,
    run: () => {
      layout.view = 'drills'
      drills.turnTo(page)
    },
  }))
}

export function drillStepCommands({ messages, drills }: App): PaletteCommand[] {
  const { going } = drills
  const action = dueAction(going)
  return going === undefined || action === undefined
    ? []
    : [
        {
          name: messages.drills.drill.actCommand(stepActionText(action, messages)),
          icon: 'arrow',
          run: () => void drills.act(going),
        },
      ]
}
