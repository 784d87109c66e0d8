// How much an overseer learns of a record when a list across all modules points to it.
import {sql} from 'kysely'
import {type Ability, canSome, type Deps, inBatches, type Reader, recordKinds} from '#core'
import type {Lang} from '#thai'
import {readableOf} from './reach.store.ts'

declare module '#core' {
  interface RecordKind {
    /** Whether this secret record concerns the reader, who must then not even learn that there is one. */
    isBarred?(deps: DisclosureDeps, ability: Ability, id: string): Promise<boolean>
  }
}

type RecordDeps = Pick<Deps, 'db' | 'modules'>
type DisclosureDeps = Pick<Deps, 'db' | 'modules' | 'clock'>
type RecordRef = {subject: string; subjectId: string}

/** `nameless`: he learns its kind, but not which it is. Of a `secret` one he gets only days, so that all look alike. */
export type Disclosed<Row> = Row & {access: 'open' | 'nameless' | 'secret'}

/** The ids of those of these records that the reader may read. */
export async function readableRecords(
  deps: Pick<Deps, 'modules'> & {db: Reader},
  ability: Ability,
  records: readonly RecordRef[],
) {
  const found = new Set<string>()
  for (const [subject, some] of Map.groupBy(records, (record) => record.subject)) {
    const readable = readableOf(deps.db, ability, recordKinds(deps).get(subject))
    if (!readable) continue
    await inBatches([...new Set(some.map(({subjectId}) => subjectId))], async (ids) => {
      const query = sql<{id: string}>`select id from ${readable} as known where id in (${sql.join(ids)})`
      for (const {id} of (await query.execute(deps.db)).rows) found.add(id)
    })
  }
  return found
}

/** A complaint counts as secret if he reads others, since it would stand out. Null if he must not learn of it. */
async function accessToClosed(deps: DisclosureDeps, ability: Ability, {subject, subjectId}: RecordRef) {
  const kind = recordKinds(deps).get(subject)
  const isDiscreet = deps.modules.some(({discreet, records}) => discreet && records?.[subject])
  const standsOut = isDiscreet && readableOf(deps.db, ability, kind) !== null
  if (!standsOut && !(await kind?.isSecret?.(deps, subjectId))) return 'nameless'
  if (!canSome(ability, 'inspect', 'PaperRecord')) return null
  return (await kind?.isBarred?.(deps, ability, subjectId)) ? null : 'secret'
}

/** Leaves out the rows of whose record the reader must not learn. */
export async function withDisclosure<Row extends RecordRef>(
  deps: DisclosureDeps,
  ability: Ability,
  rows: readonly Row[],
) {
  const readable = await readableRecords(deps, ability, rows)
  const found: Disclosed<Row>[] = []
  for (const row of rows) {
    const access = readable.has(row.subjectId) ? 'open' : await accessToClosed(deps, ability, row)
    if (access) found.push({...row, access})
  }
  return found
}

/** The names of the records that are open to the reader, by their ids. */
export async function disclosedNames(deps: RecordDeps, rows: readonly Disclosed<RecordRef>[], lang: Lang) {
  const names = new Map<string, string>()
  const open = rows.filter(({access}) => access === 'open')
  for (const [subject, some] of Map.groupBy(open, (row) => row.subject)) {
    const ids = [...new Set(some.map(({subjectId}) => subjectId))]
    for (const [id, name] of (await recordKinds(deps).get(subject)?.names?.(deps.db, ids, lang)) ?? [])
      names.set(id, name)
  }
  return names
}
