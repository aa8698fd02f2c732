import type { Scope } from './scope.ts'
import type { Command } from './syntax.ts'

/* Whether the author of `a && b` meant a condition, or only a sequence of steps. */

export const JUMP = /^(exit|return|break|continue)$/

/** Whether the command leaves or only sets a flag, which after `&&` makes sense only if what is before it may fail. */
export function isReaction(command: Command): boolean {
  if (command.kind === 'list') return command.commands.some(isReaction)
  if (command.kind !== 'simple') return false
  const first = command.words[0]?.[0]
  if (first === undefined)
    return command.assignments.every(({ values }) => values.flat().every(({ kind }) => kind === 'text'))
  return first.kind === 'text' && JUMP.test(first.text)
}

/** Whether the command asks something, so that what follows `&&` is meant to depend on the answer. */
export function isQuestion(command: Command, scope: Scope): boolean {
  if (command.kind === 'and' || command.kind === 'or')
    return isQuestion(command.left, scope) || isQuestion(command.right, scope)
  if (command.kind === 'pipe') return isQuestion(command.commands.at(-1)!, scope)
  if (command.kind === 'redirected') return isQuestion(command.body, scope)
  if (command.kind !== 'simple') return ['test', 'not', 'arithmetic'].includes(command.kind)
  const first = command.words[0]?.[0]
  return (
    first?.kind === 'text' &&
    (/^(\[|test|grep|command|which|type|kill|nc|ping|(redis|valkey)-cli)$/.test(first.text) ||
      scope.functions.has(first.text))
  )
}
