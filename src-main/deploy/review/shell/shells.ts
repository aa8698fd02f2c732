export const SHELL = /^(ba|a|da|z)?sh$/

export function isLikeBash(shell: string): boolean {
  return shell === 'bash' || shell === 'zsh'
}

/** The shell that a script's `#!` line names, if it has one that does. */
export function shellNamedBy(text: string): string | undefined {
  return /^#!.*?\b((?:ba|a|da|z)?sh)\b/.exec(text)?.[1]
}

/** A shell's arguments after its options. The first is a script's text with `-c`, and otherwise its path. */
export function operandsOfShell(args: readonly string[]): {
  readonly operands: readonly string[]
  readonly isText: boolean
} {
  const at = args.findIndex((arg, index) => !arg.startsWith('-') && !/^-[a-z]*o$/.test(args[index - 1] ?? ''))
  return {
    operands: at === -1 ? [] : args.slice(at),
    isText: args.slice(0, at).some((arg) => /^-[a-z]*c[a-z]*$/.test(arg)),
  }
}
