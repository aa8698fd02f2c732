/** Each area has one catalogue of messages in English, and one in the page for every other language. */
export type MessageArea =
  | 'shared'
  | 'client'
  | 'hop'
  | 'managed'
  | 'topology'
  | 'trib'
  | 'step'
  | 'switchover'
  | 'preflight'
  | 'move'
  | 'verify'
  | 'repair'
  | 'backup'
  | 'import'
  | 'bulk'
  | 'file'
  | 'value'
  | 'rdb'
  | 'compare'
  | 'commands'
  | 'sandbox'
  | 'saved'
  | 'drill'
  | 'gossip'
  | 'deploy'
  | 'lab'
  | 'proxy'
  | 'doctor'
  | 'clusterRule'
  | 'membershipRule'
  | 'serverRule'
  | 'replicationRule'
  | 'sentinelRule'
  | 'logRule'
  | 'placement'
  | 'paste'
  | 'log'
  | 'login'
  | 'service'
  | 'kube'

export type MessageParam = Message | number | boolean | undefined

/** A message that the page can show in any language. Journals store these, so one whose parameters change gets a new code. */
export interface CodedMessage {
  /** `AREA.NAME` */
  readonly code: string
  readonly params: readonly MessageParam[]
  /** In English, as the command line prints it. */
  readonly lines: readonly string[]
}

/** A plain string is shown as it is: a name, or the words of a server or of the system. */
export type Message = CodedMessage | string

export const JOINED = 'shared.joined'

/** In JSON and in a template it is its English text, so printed and stored output has no codes unless it asks with {@link plainMessage}. */
class PrintableMessage implements CodedMessage {
  readonly code: string
  readonly params: readonly MessageParam[]
  readonly lines: readonly string[]

  constructor(code: string, params: readonly MessageParam[], lines: readonly string[]) {
    this.code = code
    this.params = params
    this.lines = lines
  }

  toString(): string {
    return english(this)
  }

  toJSON(): string {
    return english(this)
  }
}

type Coded = Pick<CodedMessage, 'code'>

type Template = string | readonly string[] | ((...params: never[]) => string | readonly string[])

/** Wherever a template takes a string, it takes another message too. */
type Arguments<Params> = { [I in keyof Params]: string extends Params[I] ? Params[I] | CodedMessage : Params[I] }

type Catalogue<Templates> = {
  readonly [Name in keyof Templates]: Templates[Name] extends (...params: infer Params) => unknown
    ? ((...params: Arguments<Params>) => CodedMessage) & Coded
    : CodedMessage
}

/** Turns English templates into messages. */
export function defineMessages<Templates extends Record<string, Template>>(
  area: MessageArea,
  templates: Templates,
): Catalogue<Templates> {
  const entries = Object.entries(templates).map(([name, template]) => [name, define(`${area}.${name}`, template)])
  return Object.fromEntries(entries) as Catalogue<Templates>
}

function define(code: string, template: Template): Coded {
  if (typeof template !== 'function') return new PrintableMessage(code, [], [template].flat())
  const make = (...params: MessageParam[]): CodedMessage => {
    const values = params.map((param) => (isCoded(param) ? english(param) : param))
    return new PrintableMessage(code, params, [template(...(values as never[]))].flat())
  }
  return Object.assign(make, { code })
}

/** Also for what was read from a file or came from another thread. */
export function isCoded(value: unknown): value is CodedMessage {
  if (typeof value !== 'object' || value === null) return false
  const { code, params, lines } = value as Partial<CodedMessage>
  return typeof code === 'string' && Array.isArray(params) && Array.isArray(lines)
}

export function english(message: Message): string {
  return typeof message === 'string' ? message : message.lines.join(' ')
}

export function englishLines(message: Message): readonly string[] {
  return typeof message === 'string' ? [message] : message.lines
}

/** Whether the message, or one inside it, is this entry of a catalogue. */
export function hasCode(message: MessageParam, entry: Coded): boolean {
  return isCoded(message) && (message.code === entry.code || message.params.some((param) => hasCode(param, entry)))
}

export function isSameMessage(one: Message | undefined, other: Message | undefined): boolean {
  return one === other || (one !== undefined && other !== undefined && english(one) === english(other))
}

export function uniqueMessages(messages: readonly Message[]): Message[] {
  return [...new Map(messages.map((message) => [english(message), message])).values()]
}

/** Each language puts its own form of the separator between the parts. */
export function joinMessages(parts: readonly Message[], separator = ' '): Message {
  if (parts.length === 1) return parts[0]!
  const text = parts.map(english).join(separator)
  return parts.some(isCoded) ? new PrintableMessage(JOINED, [separator, ...parts], [text]) : text
}

/** Changes the English lines and every text among the parameters, so that what is cut out shows in no language. */
export function mapMessage(message: Message, change: (text: string) => string): Message {
  if (typeof message === 'string') return change(message)
  const params = message.params.map((param) =>
    typeof param === 'string' || isCoded(param) ? mapMessage(param, change) : param,
  )
  return new PrintableMessage(message.code, params, message.lines.map(change))
}

/** Keeps its codes in JSON. */
export function plainMessage({ code, params, lines }: CodedMessage): CodedMessage {
  return { code, params: params.map((param) => (isCoded(param) ? plainMessage(param) : param)), lines }
}

/** Other languages still show all of it. */
export function firstLine(message: Message): Message {
  return isCoded(message) ? new PrintableMessage(message.code, message.params, message.lines.slice(0, 1)) : message
}
