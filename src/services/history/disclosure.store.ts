// Decides how much of a record is disclosed to an oversight officer in lists that span all modules.
import {sql} from 'kysely'
import {type Ability, canSome, type Deps, inBatches, type Reader, recordKinds} from '#core'
import type {Lang} from '#thai'
import {selectReadableIds} from './readable-records.store.ts'

declare module '#core' {
  interface RecordKind {
    /** Returns whether this secret record concerns the reader, who must then not even learn that the record exists. */
    isBarred?(deps: DisclosureDeps, ability: Ability, id: string): Promise<boolean>
  }
}

type RecordDeps = Pick<Deps, 'db' | 'modules'>
type DisclosureDeps = Pick<Deps, 'db' | 'modules' | 'clock'>
type RecordRef = {subject: string; subjectId: string}

/**
 * A row with the reader's level of access to its record. `nameless` reveals the record's type but not its identity.
 * `secret` reveals only dates, so that all secret rows look alike.
 */
export type RowWithAccessLevel<Row> = Row & {access: 'open' | 'nameless' | 'secret'}

/** Returns the ids of the given records that the reader may read. */
export async function findReadableRecordIds(
  deps: Pick<Deps, 'modules'> & {db: Reader},
  ability: Ability,
  records: readonly RecordRef[],
) {
  const found = new Set<string>()
  for (const [subject, some] of Map.groupBy(records, (record) => record.subject)) {
    const readable = selectReadableIds(deps.db, ability, recordKinds(deps).get(subject))
    if (!readable) continue
    await inBatches([...new Set(some.map(({subjectId}) => subjectId))], async (ids) => {
      const query = sql<{id: string}>`select id from ${readable} as known where id in (${sql.join(ids)})`
      for (const {id} of (await query.execute(deps.db)).rows) found.add(id)
    })
  }
  return found
}

/**
 * Decides how a list shows a record that the user may not read. 'nameless' shows only its type, 'secret' hides the type
 * too, and null hides the whole row. A user who may read other complaints is not told that a hidden record is a
 * complaint, because that would draw attention to it.
 */
async function resolveRestrictedAccess(deps: DisclosureDeps, ability: Ability, {subject, subjectId}: RecordRef) {
  const kind = recordKinds(deps).get(subject)
  const isDiscreet = deps.modules.some(({discreet, records}) => discreet && records?.[subject])
  const standsOut = isDiscreet && selectReadableIds(deps.db, ability, kind) !== null
  if (!standsOut && !(await kind?.isSecret?.(deps, subjectId))) return 'nameless'
  if (!canSome(ability, 'inspect', 'PaperRecord')) return null
  return (await kind?.isBarred?.(deps, ability, subjectId)) ? null : 'secret'
}

/** Adds the reader's access level to each row, and removes the rows whose record must stay unknown to the reader. */
export async function applyDisclosureRules<Row extends RecordRef>(
  deps: DisclosureDeps,
  ability: Ability,
  rows: readonly Row[],
) {
  const readable = await findReadableRecordIds(deps, ability, rows)
  const found: RowWithAccessLevel<Row>[] = []
  for (const row of rows) {
    const access = readable.has(row.subjectId) ? 'open' : await resolveRestrictedAccess(deps, ability, row)
    if (access) found.push({...row, access})
  }
  return found
}

/** Returns a map from record id to record name, for the rows whose record the user may read. */
export async function loadDisclosedNames(deps: RecordDeps, rows: readonly RowWithAccessLevel<RecordRef>[], lang: Lang) {
  const names = new Map<string, string>()
  const open = rows.filter(({access}) => access === 'open')
  for (const [subject, some] of Map.groupBy(open, (row) => row.subject)) {
    const ids = [...new Set(some.map(({subjectId}) => subjectId))]
    for (const [id, name] of (await recordKinds(deps).get(subject)?.names?.(deps.db, ids, lang)) ?? [])
      names.set(id, name)
  }
  return names
}
