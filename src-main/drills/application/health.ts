import type { Stage } from '../stage/stage.ts'

const ANSWER_TIMEOUT_MS = 2000

export function isHealthUrl(text: string): boolean {
  const url = URL.canParse(text) ? new URL(text) : undefined
  return url !== undefined && ['http:', 'https:'].includes(url.protocol) && url.username + url.password === ''
}

export async function isHealthy(url: string, { signal }: Pick<Stage, 'signal'>): Promise<boolean> {
  try {
    const response = await fetch(url, {
      redirect: 'manual',
      signal: AbortSignal.any([signal, AbortSignal.timeout(ANSWER_TIMEOUT_MS)]),
    })
    await response.body?.cancel()
    return response.ok
  } catch {
    // Whatever keeps it from answering, the application is not well.
    return false
  }
}
