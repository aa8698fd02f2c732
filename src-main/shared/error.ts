import { english, type Message } from './message.ts'

/** An error that is meant for the user. `message` is in English; `text` has the code and the parameters. */
export class AppError extends Error {
  readonly #text: Message

  constructor(text: Message, options?: ErrorOptions) {
    super(english(text), options)
    this.#text = text
  }

  get text(): Message {
    return this.#text
  }
}

/** What anything that was thrown says. */
export function errorText(error: unknown): Message {
  if (error instanceof AppError) return error.text
  return error instanceof Error ? error.message : String(error)
}
