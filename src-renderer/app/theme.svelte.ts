import { createContext } from 'svelte'
import { recall, remember } from './remembered.ts'

const CHOICES = ['system', 'light', 'dark'] as const
export type ThemeChoice = (typeof CHOICES)[number]

/** Light or dark. Follows the system until the user chooses. */
export class Theme {
  choice = $state<ThemeChoice>(recall('theme', CHOICES) ?? 'system')
  #systemIsDark = $state(false)

  constructor() {
    const query = matchMedia('(prefers-color-scheme: dark)')
    this.#systemIsDark = query.matches
    query.addEventListener('change', (event) => {
      this.#systemIsDark = event.matches
      this.#apply()
    })
    this.#apply()
  }

  get shown(): 'light' | 'dark' {
    if (this.choice !== 'system') return this.choice
    return this.#systemIsDark ? 'dark' : 'light'
  }

  choose(choice: ThemeChoice): void {
    this.choice = choice
    this.#apply()
    remember('theme', choice)
  }

  /**
   * Not in an effect: code that paints on a canvas reads the colours from the document, and effects of child components run before
   * those of their parents.
   */
  #apply(): void {
    document.documentElement.dataset['theme'] = this.shown
  }

  /** Switches from system to light to dark and back to system. */
  next(): void {
    this.choose(CHOICES[(CHOICES.indexOf(this.choice) + 1) % CHOICES.length] ?? 'system')
  }
}

export const [getTheme, setTheme] = createContext<Theme>()
