// The text of a refusal in both languages. Throws if a key or value is missing.
import {translator} from '#core'
import type {Message} from '#lib'

export const said = ({key, values}: Message): {th: string; en: string} => ({
  th: translator('th')(key, values),
  en: translator('en')(key, values),
})

/** The problem for which something was refused; undefined if it was accepted. */
export const problemOf = (read: {ok: true} | {ok: false; problem: Message}): Message | undefined =>
  read.ok ? undefined : read.problem
