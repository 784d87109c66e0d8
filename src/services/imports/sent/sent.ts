// A table that somebody sent. Its file is kept for some days, so that it can be read again with his answers.
import {entity, type Reader, rowById} from '#core'
import {type Json, type Keys, readJson, seal, unseal} from '#lib'
import type {Answers, Reading} from '#lib/tables'
import type {FormValues} from '#web'
import type {Office} from '../answer/answer.ts'

declare module '#core' {
  interface Database {
    sentTable: SentTable
  }
}

/**
 * `id` is that of the file, with which it is deleted. `location` is the page of the result. `draft`: what was chosen on
 * the page and not sent yet, as JSON.
 */
export type SentTable = Office & {
  id: string
  kind: string
  accountId: string | null
  location: string | null
  contentSealed: string
  draft: Json<FormValues> | null
  version: number
}

/** What a table is for, as the form that sent it said: a year, an order. */
export type About = Readonly<Record<string, string>>

/** `answers` are those for this file alone. */
export type Content = {name: string; about: About; answers: Answers; reading: Reading | null}

export type Sent = SentTable & Content

export const sentTablesPath = '/tables'
export const sentPath = (id: string): string => `${sentTablesPath}/${id}`

/** Each module lets senders `read` their own in its area, for as long as they may send such tables. */
export const sentTables = entity('sentTable', {
  subject: 'SentTable',
  event: 'table.sent',
  own: ['version'],
  name: null,
  // The row holds names and values from the file.
  unlogged: 'all',
  page: {label: 'table.sent.one', href: sentPath, confidential: true},
})

const purpose = 'sent_table.content'

export const sealContent = (keys: Keys, {name, about, answers, reading}: Content): string =>
  seal(keys, purpose, JSON.stringify({name, about, answers, reading}))

/** Null when its key is lost. */
export function opened(keys: Keys, row: SentTable): Sent | null {
  try {
    return {...row, ...readJson<Content>(unseal(keys, purpose, row.contentSealed))}
  } catch {
    return null
  }
}

/** The caller must check the permission. Null when the file is gone, or was sent before answers were stored. */
export async function sentOf({db, keys}: {db: Reader; keys: Keys}, id: string | null): Promise<Sent | null> {
  const row = id === null ? null : await rowById(db, 'sentTable', id)
  return row ? opened(keys, row) : null
}
