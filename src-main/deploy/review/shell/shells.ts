import { NotFollowed } from '../unknown.ts'

export const SHELL = /^(ba|a|da|z)?sh$/

function isLikeBash(shell: string): boolean {
  return shell === 'bash' || shell === 'zsh'
}

/** The shell that a script's `#!` line names, if it has one that does. */
export function shellNamedBy(text: string): string | undefined {
  return /^#!.*?\b((?:ba|a|da|z)?sh)\b/.exec(text)?.[1]
}

/** How a script is run. */
export interface Interpreter {
  readonly isBash: boolean
  readonly options: readonly string[]
}

/** @param isCalledByBash without `#!`, the calling shell runs it */
export function interpreterOf(text: string, isCalledByBash: boolean): Interpreter {
  const shell = shellNamedBy(text)
  if (shell === undefined) return { isBash: isCalledByBash, options: [] }
  const words = /^#!(.*)/.exec(text)![1]!.match(/[^ \t]+/g)!
  if (words.length > 2 && words[1] !== '-S')
    throw new NotFollowed('a #! line with several arguments, which Linux passes as one')
  return { isBash: isLikeBash(shell), options: words.slice(1) }
}

/** A shell's command line. The first operand is a script's text with `-c`, and otherwise its path. */
export function invocationOf(
  shell: string,
  args: readonly string[],
): Interpreter & { readonly operands: readonly string[]; readonly isText: boolean } {
  const at = args.findIndex((arg, index) => !arg.startsWith('-') && !/^-[a-zA-Z]*o$/.test(args[index - 1] ?? ''))
  const options = at === -1 ? args : args.slice(0, at)
  const isText = options.some((option) => /^-[a-zA-Z]*c[a-zA-Z]*$/.test(option))
  return { isBash: isLikeBash(shell), options, operands: args.slice(options.length), isText }
}
