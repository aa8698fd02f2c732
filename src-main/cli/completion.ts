import { text } from 'node:stream/consumers'
import { SUBCOMMAND_HELP } from './help.ts'
import { helpOf, optionsIn, subcommandsIn } from './help-pages.ts'
import type { CliCommand, CliIo } from './io.ts'

const HELP = `Usage: slotscope completion bash|zsh|fish

Prints a script that lets Tab complete subcommands and options. Put its line into your shell's start file:
    ~/.bashrc                    eval "$(slotscope completion bash)"
    ~/.zshrc, after compinit     eval "$(slotscope completion zsh)"
    ~/.config/fish/config.fish   slotscope completion fish | source
`

/** Each passes the words up to the cursor on standard input, where a password among them stays out of the list of processes. */
const SCRIPTS: ReadonlyMap<string | undefined, string> = new Map([
  [
    'bash',
    `_slotscope() {
  COMPREPLY=($(printf '%s\\n' "\${COMP_WORDS[@]:1:COMP_CWORD}" | slotscope completion --words))
}
complete -o default -F _slotscope slotscope
`,
  ],
  [
    'zsh',
    `_slotscope() {
  local -a found
  found=($(printf '%s\\n' "\${(@)words[2,CURRENT]}" | slotscope completion --words))
  if (( $#found )); then compadd -a found; else _files; fi
}
compdef _slotscope slotscope
`,
  ],
  [
    'fish',
    `function __slotscope_words
  set -l current (commandline -ct)
  set -l found (printf '%s\\n' (commandline -opc)[2..] "$current" | slotscope completion --words)
  if set -q found[1]; printf '%s\\n' $found; else; __fish_complete_path "$current"; end
end
complete -c slotscope -f -a '(__slotscope_words)'
`,
  ],
])

/** `slotscope completion SHELL` */
export async function completionCommand([word]: string[], io: CliIo, slotscope: CliCommand): Promise<number> {
  if (word === '--words') {
    const words = (await text(io.stdin)).split('\n').slice(0, -1)
    const typed = words.pop() ?? ''
    for (const one of await candidates(slotscope, words, typed)) if (one.startsWith(typed)) io.stdout.write(`${one}\n`)
    return 0
  }
  const output = word === '--help' ? HELP : SCRIPTS.get(word)
  io[output === undefined ? 'stderr' : 'stdout'].write(output ?? HELP)
  return output === undefined ? 2 : 0
}

/** Only words that a help lists are passed on to `slotscope`: completing must never run anything. */
async function candidates(slotscope: CliCommand, before: readonly string[], typed: string): Promise<string[]> {
  const [first, ...rest] = before
  if (first === undefined)
    return [...SUBCOMMAND_HELP.keys(), 'help', ...(typed.startsWith('-') ? ['--help', '--version'] : [])]
  if (first === 'help') return candidates(slotscope, rest, typed)
  if (first === 'completion') return rest.length === 0 ? ([...SCRIPTS.keys()] as string[]) : []
  if (first === 'cli' && rest.includes('--cluster'))
    return candidates(slotscope, ['trib', ...rest.slice(rest.indexOf('--cluster') + 1)], typed)
  if (!SUBCOMMAND_HELP.has(first)) return []
  const help = await helpOf(slotscope, [first])
  const subcommands = subcommandsIn(help)
  const chosen = rest.find((word) => word !== 'help' && subcommands.includes(word))
  const options = optionsIn(
    chosen === undefined
      ? help
      : `${await helpOf(slotscope, [first, chosen])}${help.split('Common options:')[1] ?? ''}`,
  )
  if (options.get(before.at(-1)!) === true) return []
  if (typed.startsWith('-')) return [...options.keys()]
  return chosen === undefined ? subcommands : []
}
