import {
  acceptCompletion,
  autocompletion,
  closeCompletion,
  type Completion,
  type CompletionContext,
  type CompletionResult,
  type CompletionSource,
  moveCompletionSelection,
  startCompletion,
} from '@codemirror/autocomplete'
import { bracketMatching, indentOnInput, StreamLanguage, syntaxHighlighting } from '@codemirror/language'
import { lua } from '@codemirror/legacy-modes/mode/lua'
import { type Extension, Prec } from '@codemirror/state'
import { drawSelection, EditorView, keymap, placeholder } from '@codemirror/view'
import type { CommandAnswers } from '../../../../src-main/contract/commands.ts'
import { HIGHLIGHTS } from '../../../ui/editor/editor-theme.ts'

export { CodeEditor, appended } from '../../../ui/editor/code-editor.ts'
export { lineNotes } from '../../../ui/editor/line-notes.ts'

type Docs = Promise<CommandAnswers['commands.docs']>

const LUA_NAMES = [
  'KEYS',
  'ARGV',
  'redis.call',
  'redis.pcall',
  'redis.error_reply',
  'redis.status_reply',
  'redis.sha1hex',
  'redis.log',
  'redis.setresp',
  'cjson.encode',
  'cjson.decode',
  'cmsgpack.pack',
  'cmsgpack.unpack',
  'tonumber',
  'tostring',
  'ipairs',
  'pairs',
  'unpack',
]

const COMMANDS = StreamLanguage.define<null>({
  token(stream) {
    if (stream.sol() && stream.match(/^\s*(#|\/\/).*/)) return 'comment'
    if (stream.sol() && stream.match(/^\s*\S+/)) return 'keyword'
    if (stream.eatSpace()) return null
    if (stream.match(/^("([^"\\]|\\.)*"?|'([^'\\]|\\.)*'?)/)) return 'string'
    if (stream.match(/^[+-]?\d+(\.\d+)?(?!\S)/)) return 'number'
    stream.match(/^\S+/)
    return null
  },
})

export function commandLanguage(docs: Docs, example: string): Extension {
  return [COMMANDS, placeholder(example), completing((context) => commandsAt(context, /^\s*([\w.]*( [\w-]*)?)$/, docs))]
}

export function luaLanguage(docs: Docs, example: string): Extension {
  const complete = async (context: CompletionContext): Promise<CompletionResult | null> => {
    const word = context.matchBefore(/[\w.]+/)
    const names = word && { from: word.from, options: LUA_NAMES.map((label) => ({ label })) }
    return (await commandsAt(context, /\.p?call\(\s*["']([\w.]*)$/, docs, false)) ?? names
  }
  return [StreamLanguage.define(lua), bracketMatching(), indentOnInput(), placeholder(example), completing(complete)]
}

/** Selected lines can be run, so they stay in sight while the focus is on a button or a dialog. */
export function onSelection(listener: (hasSelection: boolean) => void, run: () => void): Extension {
  return [
    drawSelection(),
    EditorView.updateListener.of(({ state }) => listener(!state.selection.main.empty)),
    keymap.of([{ key: 'Mod-Shift-Enter', run: () => (run(), true) }]),
  ]
}

/** @param before matches the line up to the cursor; its first group is what was typed of a command's name */
async function commandsAt(
  context: CompletionContext,
  before: RegExp,
  docs: Docs,
  withSubcommands = true,
): Promise<CompletionResult | null> {
  const line = context.state.doc.lineAt(context.pos)
  const typed = before.exec(line.text.slice(Math.max(0, context.pos - line.from - 200), context.pos - line.from))?.[1]
  if (typed === undefined || (typed === '' && withSubcommands && !context.explicit)) return null
  const options = (await docs)
    .filter(({ name }) => name.startsWith(typed.toUpperCase()) && (withSubcommands || !name.includes(' ')))
    .map(({ name, params, summary }): Completion => ({ label: name, detail: params, info: summary }))
  return { from: context.pos - typed.length, options, filter: false }
}

/** There a Tab is meant to complete, also if the list is not there yet. Were it to leave the editor, the rest of the line would go elsewhere. */
function isAfterWord({ state }: EditorView): boolean {
  const { head } = state.selection.main
  return /\S/.test(state.sliceDoc(Math.max(0, head - 1), head))
}

/** Tab completes, as in the terminal. Enter always begins a new line, also after a whole name such as MULTI. */
function completing(source: CompletionSource): Extension {
  const keys = keymap.of([
    { key: 'Tab', run: (view) => acceptCompletion(view) || isAfterWord(view) },
    { key: 'Ctrl-Space', run: startCompletion },
    { key: 'Escape', run: closeCompletion },
    { key: 'ArrowDown', run: moveCompletionSelection(true) },
    { key: 'ArrowUp', run: moveCompletionSelection(false) },
  ])
  return [
    syntaxHighlighting(HIGHLIGHTS),
    autocompletion({ override: [source], defaultKeymap: false, icons: false }),
    Prec.highest(keys),
  ]
}
