import {
  type Ability,
  type Action,
  type AnyInvariant,
  asUntypedDatabase,
  cached,
  canSome,
  findAllViolations,
  findViolations,
  type Reader,
  readInBatches,
  type Subject,
  storeViolations,
  transact,
  visible,
} from '#core'
import type {JobRunner} from '#services/jobs'
import type {Day} from '#thai'

export const replaceStoredViolations: JobRunner = async (deps, {caller}) => {
  // A row that another transaction stores during the search must survive it.
  const stored = await deps.db.selectFrom('invariantViolation').select('id').execute()
  const found = await findAllViolations(deps.db, deps.invariants, deps.clock.today())
  if (stored.length + found.length === 0) return {}
  await transact(deps, caller, async ({db}) => {
    await readInBatches(
      stored.map(({id}) => id),
      (ids) => db.deleteFrom('invariantViolation').where('id', 'in', ids),
    )
    await storeViolations(db, found)
  })
  return {}
}

/** Checks the stored records again, so that a corrected record loses its task at once. */
export const listCurrentViolations = cached(async (db, invariants: readonly AnyInvariant[], today: Day) => {
  const stored = Map.groupBy(await db.selectFrom('invariantViolation').selectAll().execute(), (row) => row.invariant)
  const found = []
  for (const invariant of invariants) {
    const ids = stored.get(invariant.name)?.map(({recordId}) => recordId) ?? []
    const violations = (await findViolations(db, invariant, ids, today)).filter(({asks}) => !asks)
    if (violations.length > 0) found.push({name: invariant.name, violations})
  }
  return found
})

export const mayCorrectSome = (ability: Ability, invariant: AnyInvariant): boolean =>
  invariant.mayCorrectSome?.(ability) ?? canSome<Subject>(ability, invariant.correctedBy as Action, invariant.record)

export async function selectCorrectableIds(db: Reader, ability: Ability, invariant: AnyInvariant, ids: string[]) {
  const {table, record, correctedBy} = invariant
  if (!mayCorrectSome(ability, invariant)) return new Set<unknown>()
  if (!table) return new Set<unknown>(ids)
  const rows = await readInBatches<string, {id?: unknown}>(
    ids,
    (batch) =>
      invariant.selectCorrectable?.(db, ability, batch) ??
      asUntypedDatabase(db)
        .selectFrom(table as 'any')
        .select('id')
        .where('id', 'in', batch)
        .where(visible<Subject>(ability, correctedBy as Action, record, table)),
  )
  return new Set(rows.map(({id}) => id))
}
