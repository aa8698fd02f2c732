import { type Look, PICTURES } from '../tools/support/browser.ts'
import { IS_FULL } from '../tools/support/tier.ts'

type LookName = `${'en' | 'zh'} ${Look['colorScheme']} ${1440 | 1024}`

export const THEMES = ['light', 'dark'] as const
export const SIZES = [
  { width: 1440, height: 900 },
  { width: 1024, height: 700 },
]
const ALL: readonly Look[] = (['en-US', 'zh-CN'] as const).flatMap((locale) =>
  THEMES.flatMap((colorScheme) => SIZES.map((size) => ({ ...size, colorScheme, locale }))),
)

/** The languages, themes and sizes in which a story is told: these, or all eight in the full tier and for pictures. */
export function storyLooks(...usual: readonly LookName[]): readonly Look[] {
  return ALL.filter(
    ({ locale, colorScheme, width }) =>
      IS_FULL ||
      PICTURES !== undefined ||
      usual.some((name) => name === `${locale.slice(0, 2)} ${colorScheme} ${width}`),
  )
}
