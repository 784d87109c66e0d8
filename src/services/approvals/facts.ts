// The facts of a submitted text: the values that it states, without Mukda's own sentences. They are stored with the
// request and compared with the records, so the wording of a document can change while a request is pending.
import {z} from 'zod'
import {createImmutableJsonReader, type Message} from '#lib'

const valueSchema = z.union([z.string(), z.object({code: z.string(), text: z.string()})])
const rowSchema = z.object({id: z.string(), values: z.record(z.string(), valueSchema)})
const factsSchema = z.record(z.string(), z.union([valueSchema, z.array(rowSchema)]))

export type StoredValue = z.infer<typeof valueSchema>
export type StoredRow = z.infer<typeof rowSchema>
export type StoredFacts = z.infer<typeof factsSchema>

export const parseStoredFacts = createImmutableJsonReader('request facts', factsSchema)

/** A typed text, a name, or a date or amount as it is printed. Null means that the value is empty. */
type FactValue = StoredValue | number | null

/** One row of a table. `id` identifies its record, and the first value after it names the row in a difference. */
export type FactRow = {id: string; [label: string]: FactValue | undefined}

/**
 * The facts of a text, by their Thai labels. A label is also the fact's key, and is compared only if both the stored
 * and today's facts have it. An empty value must therefore be null; undefined means that there is no such fact.
 */
export type RequestFacts = Record<string, FactValue | FactRow[] | undefined>

/** A fact that is printed in Mukda's own words, such as a category. Its code is compared, and its text is shown. */
export const codedFact = (code: unknown, text: string) => ({code: JSON.stringify(code ?? null), text})

export const factText = (value: StoredValue | undefined = ''): string =>
  typeof value === 'string' ? value : value.text

const toStoredValue = (value: FactValue): StoredValue => (typeof value === 'number' ? String(value) : (value ?? ''))

const mapDefined = <From, To>(values: Record<string, From | undefined>, convert: (value: From) => To) =>
  Object.fromEntries(
    Object.entries(values).flatMap(([label, value]) => (value === undefined ? [] : [[label, convert(value)]])),
  ) as Record<string, To>

/** Numbers the rows that share an ID, so that each is compared with a row of its own. */
function toStoredRows(rows: FactRow[]): StoredRow[] {
  const counts = new Map<string, number>()
  return rows.map(({id, ...values}) => {
    const count = counts.get(id) ?? 0
    counts.set(id, count + 1)
    return {id: count === 0 ? id : `${id} ${count}`, values: mapDefined(values, toStoredValue)}
  })
}

export const toStoredFacts = (facts: RequestFacts): StoredFacts =>
  mapDefined(facts, (fact) => (Array.isArray(fact) ? toStoredRows(fact) : toStoredValue(fact)))

/** Removes the spaces from a text, except between digits. Other spaces carry no meaning in Thai. */
export const removeSpacing = (text: string): string => text.replace(/\s+/g, ' ').replace(/(?<!\d) | (?!\d)/g, '')

const toComparable = (value: StoredValue) => (typeof value === 'string' ? removeSpacing(value) : value.code)

/** Describes a changed value. Of a text with several lines, only the lines that differ are quoted. */
export function describeChangedFact(label: string, was: string, is: string): Message {
  const before = new Set(was.split('\n'))
  const after = new Set(is.split('\n'))
  const removed = before.difference(after)
  const added = after.difference(before)
  const quote = (lines: Set<string>, whole: string) =>
    (removed.size + added.size > 0 ? [...lines].join(' ') : whole).replace(/\s+/g, ' ').trim() || '–'
  return {key: 'decision.difference.changed', values: {label, was: quote(removed, was), is: quote(added, is)}}
}

function compareValues(label: string, was: StoredValue | undefined, is: StoredValue): Message[] {
  if (typeof was !== typeof is || was === undefined || toComparable(was) === toComparable(is)) return []
  return [describeChangedFact(label, factText(was), factText(is))]
}

export const nameRow = ({values}: StoredRow): string => factText(Object.values(values)[0])

export function describeRow(key: string, table: string, {values}: StoredRow): Message {
  const cells = Object.entries(values).flatMap(([label, value]) =>
    factText(value) ? `${label}: ${factText(value)}` : [],
  )
  return {key, values: {text: [table, ...cells].join(' · ')}}
}

function compareRows(table: string, was: StoredRow[], is: StoredRow[]): Message[] {
  const before = new Map(was.map((row) => [row.id, row]))
  const after = new Set(is.map(({id}) => id))
  return [
    ...was.filter(({id}) => !after.has(id)).map((row) => describeRow('decision.difference.onPaper', table, row)),
    ...is.flatMap((row) => {
      const stored = before.get(row.id)
      if (!stored) return describeRow('decision.difference.inRecords', table, row)
      return Object.entries(row.values).flatMap(([label, value]) =>
        compareValues(`${nameRow(stored)} · ${label}`, stored.values[label], value),
      )
    }),
  ]
}

/**
 * Lists the changed values and the added and removed rows. A fact or column that only one side has is no difference,
 * because a release may add or drop one.
 */
export const compareFacts = (stored: StoredFacts, today: StoredFacts): Message[] =>
  Object.entries(today).flatMap(([label, is]) => {
    const was = stored[label]
    if (Array.isArray(was)) return Array.isArray(is) ? compareRows(label, was, is) : []
    return Array.isArray(is) ? [] : compareValues(label, was, is)
  })
