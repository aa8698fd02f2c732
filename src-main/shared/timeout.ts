/** Waits for an answer, but not for longer than `limitMs`. A later one is ignored. @returns undefined if it is late */
export function withTimeout<T>(answer: Promise<T>, limitMs: number): Promise<T | undefined> {
  let timer: NodeJS.Timeout | undefined
  const late = new Promise<undefined>((resolve) => {
    timer = setTimeout(() => resolve(undefined), limitMs)
  })
  return Promise.race([answer, late]).finally(() => clearTimeout(timer))
}
