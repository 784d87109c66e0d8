// Writes the results of an appraisal round to many officials' personnel files, using a few batched SQL statements.
import {type Deps, inBatches, insertMany, type Tx} from '#core'
import {newId} from '#lib'
import type {Day} from '#thai'
import {listEntriesStartingOn, supersedeEntries, supersedeEntry} from './entry.store.ts'
import type {PersonnelEntry} from './entry.ts'
import {buildNewEntryRow} from './entry-batch.actions.ts'
import {buildEntryEvent, toEntryEventFields} from './entry-event.ts'
import type {EntryInput} from './entry-input.ts'

const kind = 'appraisal'

/**
 * An appraisal result for a personnel file. `round` is the round's name, and `score` is out of 100 with two decimals,
 * such as `87.50`.
 */
export type AppraisalResult = {
  officialId: string
  unitId: string
  endedOn: Day
  round: string
  grade: string
  score: string | null
}

/**
 * Adds appraisal results to the officials' personnel files, dated on the last day of the appraisal round. If a file
 * already has a different result for that round, it is corrected, and `reason` is recorded. The caller must check
 * permissions.
 * @returns how many files changed
 */
export async function recordAppraisalResults(
  tx: Tx,
  results: readonly AppraisalResult[],
  reason: string,
): Promise<number> {
  const ids = results.map(({officialId}) => officialId)
  const before = new Map<string, PersonnelEntry>()
  for (const day of new Set(results.map(({endedOn}) => endedOn)))
    for (const entry of await listEntriesStartingOn(tx.db, ids, kind, day)) before.set(buildResultKey(entry), entry)
  const changed = results.flatMap((result) => {
    const {officialId, endedOn: validFrom, round, grade, score} = result
    const details = {appraisalRound: round, appraisalGrade: grade, appraisalScore: score}
    const was = before.get(buildResultKey({officialId, validFrom, details}))
    if (was?.details.appraisalGrade === grade && was.details.appraisalScore === score) return []
    return [{result, was, details}]
  })
  const rows = changed.map(({result: {officialId, endedOn: validFrom}, was, details}) => {
    const row = buildNewEntryRow(tx, newId(), {officialId, kind, validFrom, validTo: null, details})
    return was ? {...row, entryId: was.entryId, deed: 'corrected', reason, version: was.version + 1} : row
  })
  const wrong = changed.flatMap(({was}) => (was ? [was.id] : []))
  await inBatches(wrong, (batch) => supersedeEntries(tx.db, batch, {at: tx.now, name: tx.actor.name}))
  await insertMany(tx.db, 'officialEntry', rows)
  for (const [at, {result, was, details}] of changed.entries())
    tx.record({
      ...buildEntryEvent(was ? 'corrected' : 'recorded', {entryId: rows[at]?.entryId ?? '', kind}, result.unitId),
      ...(was && {before: toEntryEventFields(was), reason}),
      after: toEntryEventFields({kind, validFrom: result.endedOn, validTo: null, details}),
    })
  return changed.length
}

/**
 * Removes an appraisal result from a personnel file, where it is kept as superseded. The caller must check the user's
 * permission.
 */
export async function removeAppraisalResult(tx: Tx, result: Omit<AppraisalResult, 'grade' | 'score'>, reason: string) {
  for (const entry of await listEntriesStartingOn(tx.db, [result.officialId], kind, result.endedOn)) {
    if (entry.details.appraisalRound !== result.round) continue
    await supersedeEntry(tx.db, entry.id, {at: tx.now, name: tx.actor.name, removed: {reason}})
    tx.record({...buildEntryEvent('removed', entry, result.unitId), before: toEntryEventFields(entry), reason})
  }
}

const buildResultKey = ({
  officialId,
  validFrom,
  details,
}: Pick<PersonnelEntry, 'officialId' | 'validFrom' | 'details'>): string =>
  `${officialId} ${validFrom} ${details.appraisalRound}`

/**
 * Appraisal results are copied into personnel files as entries. When such an entry is corrected or removed, these
 * handlers make the same change to the original result.
 */
export type AppraisalEntrySyncHandlers = {
  /**
   * Applies the correction of a personnel file entry to the appraisal from which the entry was created, if any.
   * @returns The entry's values to store.
   */
  correct(tx: Tx, entry: PersonnelEntry, input: EntryInput, reason: string): Promise<EntryInput>
  /** Withdraws the appraisal result from which a removed personnel file entry was created, if any. */
  withdraw(tx: Tx, entry: PersonnelEntry, reason: string): Promise<void>
}

declare module '#core' {
  interface Module {
    filedResults?(): Promise<AppraisalEntrySyncHandlers>
  }
}

/**
 * An appraisal entry in a personnel file is a copy of an appraisal result. This returns the handlers that apply changes
 * to the entry back to that result. Returns undefined for other types of entry.
 */
export const findAppraisalEntrySyncHandlers = async (
  {modules}: Deps,
  entry: PersonnelEntry | undefined,
): Promise<AppraisalEntrySyncHandlers | undefined> =>
  entry?.kind === kind ? modules.find((module) => module.filedResults)?.filedResults?.() : undefined
