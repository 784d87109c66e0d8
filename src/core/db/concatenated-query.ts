// Speeds up list queries on SQLite by returning all rows as one concatenated string. The driver otherwise creates a
// JavaScript value for every cell, which on the busiest page takes longer than the query itself.

import {cachedStatement} from './cache.ts'
import type {Reader} from './database.ts'
import {isDatabaseServer} from './dialect.ts'
import {rawQuery} from './raw-query.ts'

/**
 * The ASCII unit separator, which joins the values. Users do not type it, but if a pasted text contains one, the rows
 * are read with the plain query.
 */
const separator = '\u001f'

type Columns<R> = {readonly [name in keyof R & string]: string}

export type ConcatenatedQuery<R> = {plain: string; piece: {text: string; width: number; rowOf: RowMapper<R>} | null}

type RowMapper<R> = (texts: string[], at: number) => R

/** A cache of built queries. The key names the list and the filters in use, so one list can have many entries. */
const cache = new Map<string, unknown>()
const maxCached = 500

/**
 * Returns the cached query for the key `shape`, building it with `make` on first use. Begin the key with the list's
 * name, so that different lists do not collide.
 */
export function cachedConcatenatedQuery<R>(shape: string, make: () => ConcatenatedQuery<R>): ConcatenatedQuery<R> {
  const known = cache.get(shape) as ConcatenatedQuery<R> | undefined
  if (known) return known
  const made = make()
  if (cache.size >= maxCached) cache.clear()
  cache.set(shape, made)
  return made
}

/** Describes the columns that `buildConcatenatedQuery` selects for a list page. */
export type ConcatenatedColumns<R> = {
  columns: Columns<R>
  /** The columns that the statement sorts by. They must also be selected in the inner query that applies the limit. */
  order: readonly (keyof R & string)[]
  /** The columns that hold numbers. All others hold text. */
  numbers?: readonly (keyof R & string)[]
}

/**
 * Builds a list query that, on SQLite, returns all rows concatenated into one value for speed. Empty strings are then
 * read as null. `statement` builds the full SQL from a select list.
 */
export function buildConcatenatedQuery<R>(
  db: Pick<Reader, 'getExecutor'>,
  {columns, order, numbers = []}: ConcatenatedColumns<R>,
  statement: (selected: string) => string,
): ConcatenatedQuery<R> {
  const names = Object.keys(columns) as (keyof R & string)[]
  const named = (some: readonly (keyof R & string)[]) => some.map((name) => `${columns[name]} as ${name}`).join(', ')
  const plain = statement(named(names))
  if (isDatabaseServer(db)) return {plain, piece: null}
  const line = `concat_ws('${separator}', ${names.map((name) => `coalesce(${columns[name]}, '')`).join(', ')}) as line`
  const lines = statement(`${line}, ${named(order)}`)
  const text = `select cast(group_concat(line, '${separator}') as blob) as texts, count(*) as amount from (${lines})`
  return {plain, piece: {text, width: names.length, rowOf: rowMaker<R>(names, numbers)}}
}

function rowMaker<R>(names: readonly string[], numbers: readonly string[]): RowMapper<R> {
  const fields = names.map((name, at) => {
    const text = `texts[at + ${at}]`
    return `${JSON.stringify(name)}: ${numbers.includes(name) ? `${text} === '' ? null : +${text}` : `${text} || null`}`
  })
  return new Function('texts', 'at', `return {${fields.join(', ')}}`) as RowMapper<R>
}

type ConcatenatedResult = {texts: Uint8Array | null; amount: number}

/** Runs a `ConcatenatedQuery` through the cache and returns its rows in order. */
export const runConcatenatedQuery = cachedStatement(readConcatenatedRows)

async function readConcatenatedRows<R>(
  db: Reader,
  {plain, piece}: ConcatenatedQuery<R>,
  values: readonly unknown[],
): Promise<R[]> {
  if (!piece) return rawQuery<R>(db, plain, values)
  const [found] = await rawQuery<ConcatenatedResult>(db, piece.text, values)
  if (!found?.texts) return []
  const {buffer, byteOffset, byteLength} = found.texts
  const texts = Buffer.from(buffer, byteOffset, byteLength).toString('utf8').split(separator)
  if (texts.length !== found.amount * piece.width) return rawQuery<R>(db, plain, values)
  const rows: R[] = []
  for (let at = 0; at < texts.length; at += piece.width) rows.push(piece.rowOf(texts, at))
  return rows
}
