import { english, isCoded, JOINED, type Message } from '../../../src-main/shared/message.ts'

type Translation = string | ((...params: never[]) => string)

/** Without a translation, as for a code from another version's journal, the English text is shown. */
export function renderMessage(
  message: Message,
  areas: Readonly<Record<string, Readonly<Record<string, Translation>>>>,
  join: (parts: readonly string[], separator: string) => string,
): string {
  if (typeof message === 'string') return message
  // JSON has turned undefined into null.
  const params = message.params.map((param) =>
    isCoded(param) ? renderMessage(param, areas, join) : (param ?? undefined),
  )
  if (message.code === JOINED) return join(params.slice(1) as string[], params[0] as string)
  const [area = '', name = ''] = message.code.split('.')
  const translation = areas[area]?.[name] ?? english(message)
  return typeof translation === 'string' ? translation : translation(...(params as never[]))
}
