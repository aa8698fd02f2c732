import { createContext } from 'svelte'
import { en, type Messages } from './en.ts'
import { zhCN } from './zh-CN.ts'
import { recall, remember } from '../app/remembered.ts'

const LANGUAGES = ['en', 'zh-CN'] as const
export type LanguageTag = (typeof LANGUAGES)[number]

const MESSAGES: Readonly<Record<LanguageTag, Messages>> = { en, 'zh-CN': zhCN }

/** The current language: the one the user chose, or else the first of the browser's languages that we support. */
export class Language {
  choice = $state<LanguageTag | 'system'>(recall('language', LANGUAGES) ?? 'system')
  readonly tag: LanguageTag = $derived(this.choice === 'system' ? languageOf(navigator.languages) : this.choice)

  get messages(): Messages {
    return MESSAGES[this.tag]
  }

  choose(choice: LanguageTag | 'system'): void {
    this.choice = choice
    remember('language', choice)
  }

  toggle(): void {
    this.choose(this.tag === 'en' ? 'zh-CN' : 'en')
  }
}

export function languageOf(preferred: readonly string[]): LanguageTag {
  const known = preferred.map((tag) => tag.toLowerCase()).find((tag) => tag.startsWith('zh') || tag.startsWith('en'))
  return known?.startsWith('zh') ? 'zh-CN' : 'en'
}

export const [getLanguage, setLanguage] = createContext<Language>()
