// Functions for checking the errors of the Thai parsers. Translating an error throws if its key or a value is missing.
import {translator} from '#core'
import type {Message} from '#lib'

export const translateToBothLanguages = ({key, values}: Message): {th: string; en: string} => ({
  th: translator('th')(key, values),
  en: translator('en')(key, values),
})

/** Returns the error of a parse result, or undefined if parsing succeeded. */
export const getParseError = (read: {ok: true} | {ok: false; problem: Message}): Message | undefined =>
  read.ok ? undefined : read.problem
