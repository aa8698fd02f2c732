import { bounded, NotFollowed } from '../unknown.ts'

export interface Recipe {
  readonly target: string
  /** The targets that make it, itself among them. */
  readonly madeBy: ReadonlySet<string>
  /** As a shell script. What could not be expanded is left as it is. */
  readonly script: string
  /** A function or reference of make that is not followed. */
  readonly unread: string | undefined
}

const MAX_NESTING = 20
const REFERENCE = /\$(?:\$|\((?:[^()]|\((?:[^()]|\([^()]*\))*\))*\)|\{(?:[^{}]|\{[^{}]*\})*\}|[@<^*])/g

/** The recipes of a Makefile. Make puts a variable in as text, before the shell sees quotes. */
export function recipesOf(text: string): Recipe[] {
  const joined = text.replace(/\r\n?/g, '\n').replace(/\\\n\t?/g, ' ')
  const variables = variablesOf(joined)
  const exported = [...variables.keys()].filter((name) => new RegExp(`^export( *$| .*\\b${name}\\b)`, 'm').test(joined))
  const rules = [
    ...joined.matchAll(
      /^([^ \t\n#:=][^#:=\n]*)::?(?![:=])(.*)\n?((?:\t.*\n?|[ ]*(?:#.*|(?:ifn?eq|ifn?def|else|endif)\b.*)?\n)*)/gm,
    ),
  ].map(([, target, needs, body]) => ({ target: target!.replace(/ +$/, ''), needs: needs!, body: body! }))
  const needs = rules
    .filter(({ target }) => !target.startsWith('.'))
    .map(({ target, needs: named, body }) => ({
      target,
      words: expanded([named, ...(body.match(/\bmake .*|\bMAKE[)}].*/g) ?? [])].join(' '), variables, []).split(
        /[ \t;]+/,
      ),
    }))
  return rules.map(({ target, body }) => {
    const unread: string[] = /^ *ifn?(?:eq|def)\b/m.exec(body)?.slice(0, 1) ?? []
    const own = new Map([...variables, ['@', target]])
    const lines = [...body.matchAll(/^\t(.*)/gm)].map(
      ([, line]) => `(:; ${expanded(line!, own, unread).replace(/^[@+-]*/, '')}\n)\n`,
    )
    const madeBy = new Set([target])
    for (const made of madeBy) for (const rule of needs) if (rule.words.includes(made)) madeBy.add(rule.target)
    return {
      target,
      madeBy,
      script: [
        'CURDIR=$PWD\n',
        ...exported.map(
          (name) => `export ${name}="${expanded(variables.get(name)!, variables, []).replaceAll('"', '\\"')}"\n`,
        ),
        ...lines,
      ].join(''),
      unread: unread[0],
    }
  })
}

function variablesOf(text: string): Map<string, string> {
  const variables = new Map<string, string>()
  for (const [, name = '', sign, value = ''] of text.matchAll(
    /^ *(?:export |override )?(\w+)[ \t]*(:*|[?+!])=[ \t]*([^#\n]*)/gm,
  )) {
    const earlier = variables.get(name)
    const own =
      sign === '!' ? `$(shell ${value})` : value.replace(/ +$/, '').replaceAll(`$(${name})`, () => earlier ?? '')
    if (sign !== '?' || earlier === undefined)
      variables.set(name, sign === '+' && earlier !== undefined ? `${earlier} ${own}` : own)
  }
  return variables
}

/** @param unread gets what is not followed @throws NotFollowed */
function expanded(text: string, variables: ReadonlyMap<string, string>, unread: string[], depth = 0): string {
  if (depth > MAX_NESTING) throw new NotFollowed('a variable of make that refers to itself')
  return bounded(
    text.replace(REFERENCE, (reference) => {
      const inner = reference.length === 2 ? reference[1]! : reference.slice(2, -1)
      if (inner === '$') return '$'
      if (inner.startsWith('shell '))
        return `$(${expanded(inner.slice('shell '.length), variables, unread, depth + 1)})`
      if (variables.has(inner)) return expanded(variables.get(inner)!, variables, unread, depth + 1)
      if (/^\w+$/.test(inner)) return `\${${inner}}`
      unread.push(`$(${inner.split(' ')[0]})`)
      return reference
    }),
  )
}
