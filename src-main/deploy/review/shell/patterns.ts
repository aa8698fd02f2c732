import { NotFollowed } from '../unknown.ts'

/** Patterns come from the reviewed files. With more open repeats than this, or a repeated group, matching could take minutes. */
const MAX_REPEATS = 5
const CLASSES: Readonly<Record<string, string>> = {
  space: ' \\t-\\r',
  blank: ' \\t',
  digit: '0-9',
  alpha: 'A-Za-z',
  alnum: 'A-Za-z0-9',
  upper: 'A-Z',
  lower: 'a-z',
}

/** @throws NotFollowed */
function compiled(source: string, flags: string): RegExp {
  const plain = source.replace(/\[:(\w+):\]/g, (whole, name: string) => CLASSES[name] ?? whole)
  const bare = plain.replace(/\\.|\[[^\]]*\]/g, 'x')
  if (/\)([*+]|\{\d*,|\{\d\d)/.test(bare) || (bare.match(/[*+]|,\}/g) ?? []).length > MAX_REPEATS)
    throw new NotFollowed('a pattern with many repeats')
  try {
    return new RegExp(plain, flags)
  } catch {
    throw new NotFollowed('a pattern that is not valid')
  }
}

/** A regular expression of grep and sed. In the basic form, `\(` is a group and `(` is a character, as is a `$` that is not at the end. */
export function posixPattern(pattern: string, isExtended: boolean, flags = ''): RegExp {
  const swapped = (sign: string): string =>
    sign.length === 1 ? `\\${sign}` : /^\\[(){}+?|]$/.test(sign) ? sign[1]! : sign
  return compiled(
    isExtended ? pattern : pattern.replace(/\\.|\[\^?\]?(?:\[:\w+:\]|[^\]])*\]|[(){}+?|]|\$(?!$|\\[)|])/g, swapped),
    flags,
  )
}

export interface GlobUse {
  readonly before?: string
  readonly after?: string
  /** What `*` stands for. */
  readonly any?: string
  readonly flags?: string
}

/** A pattern of the shell, in which a backslash quotes. Unless told otherwise, it matches a whole text. */
export function globPattern(
  glob: string,
  { before = '^', after = '$', any = '[^]*', flags = '' }: GlobUse = {},
): RegExp {
  const source = glob.replace(/\\[^]|\[(?:\[:\w+:\]|[^\]])+\]|\*+|[^\w]/g, (sign) => {
    if (sign.startsWith('*')) return any
    if (sign.length > 2) return sign.replace(/^\[!/, '[^')
    return sign === '?' ? '[^]' : sign.at(-1)!.replace(/\W/, '\\$&')
  })
  return compiled(`${before}${source}${after}`, flags)
}

export function quotedForGlob(text: string): string {
  return text.replace(/[*?[\\]/g, '\\$&')
}
