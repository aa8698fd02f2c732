import { type CodedMessage, type Message, plainMessage } from './message.ts'

/* Valibot takes only strings as messages. */

const MARK = '\0'

export function toIssueMessage(message: CodedMessage): string {
  return MARK + JSON.stringify(plainMessage(message))
}

export function fromIssueMessage(text: string): Message {
  return text.startsWith(MARK) ? (JSON.parse(text.slice(1)) as CodedMessage) : text
}
