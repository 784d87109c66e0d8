import {hasChangedFields, type Tx} from '#core'
import {conflict, invalid, type Problem} from '#lib'
import {lockProvince} from '#modules/personnel'
import {matters} from '../matter/matter.store.ts'
import {
  externalExportLayouts,
  externalNumbers,
  findExportLayout,
  findExternalNumber,
  listExternalNumbersByKey,
} from './outside.store.ts'
import {
  type ExternalNumberTable,
  type ExternalSystem,
  type MatterExportHeadings,
  normaliseExternalNumber,
} from './outside.ts'

type Changes = Partial<Pick<ExternalNumberTable, 'reference' | 'keyedOn' | 'keyedVersion'>>

/**
 * Creates or updates a matter's number and entry status in an external system. The caller must hold the province lock.
 */
export async function upsertExternalNumber(
  tx: Tx,
  outside: ExternalSystem,
  matterId: string,
  changes: Changes,
): Promise<void> {
  const existing = await findExternalNumber(tx.db, matterId, outside.systemName)
  const {reference} = changes
  const input = {
    ...changes,
    ...(reference !== undefined && {referenceKey: reference && normaliseExternalNumber(reference)}),
  }
  const verb = changes.keyedOn ? 'keyed' : 'numbered'
  if (existing ? !hasChangedFields(existing, input) : !reference && !changes.keyedOn) return
  if (existing) await externalNumbers.change(tx, existing, input, verb)
  else await externalNumbers.add(tx, {...outside, matterId, keyedVersion: 0, ...input}, verb)
}

/**
 * The input for recording that staff copied a matter by hand into an external complaint system, or for changing its
 * number there. `seen` is the row version of the matter that they copied, or null. `was` is the row version of the
 * external number when the form was opened, which detects concurrent edits.
 */
export type ExternalNumberUpdate = {
  id: string
  seen: number | null
  reference?: string | null
  field: string
  was?: number
}

/**
 * Saves external numbers and marks matters as entered in the external system, all or none. A matter that changed after
 * the user saw it remains pending.
 * @throws Refusal invalid if another matter has the number; conflict
 */
export async function saveExternalNumbers(
  tx: Tx,
  outside: ExternalSystem,
  all: readonly ExternalNumberUpdate[],
): Promise<void> {
  await lockProvince(tx.db, outside.unitId)
  const keys = all.flatMap(({reference}) => (reference ? normaliseExternalNumber(reference) : []))
  const owners = new Map(
    (await listExternalNumbersByKey(tx.db, outside, keys)).map((row) => [row.referenceKey, row.matterId]),
  )
  const problems: Problem[] = []
  for (const {id, seen, reference, field, was} of all) {
    // Skip a matter that was handed over to HR after the list was displayed.
    if (!(await matters.one(tx.db, tx.ability, id))) continue
    const matter = await matters.lockForUpdate(tx, id, 'edit', null)
    if (was !== undefined && was !== ((await findExternalNumber(tx.db, id, outside.systemName))?.version ?? 0))
      throw conflict('refusal.changed')
    if (reference && owners.getOrInsert(normaliseExternalNumber(reference), id) !== id)
      problems.push({field, message: {key: 'outside.problem.taken', values: {reference}}})
    else
      await upsertExternalNumber(tx, {...outside, unitId: matter.unitId}, id, {
        ...(reference !== undefined && {reference}),
        ...(seen !== null && {keyedOn: tx.today, keyedVersion: Math.min(seen, matter.version)}),
      })
  }
  if (problems.length > 0) throw invalid(problems)
}

/**
 * Saves the column headings of the export to an external system.
 * @throws Refusal conflict if another user changed them in the meantime
 */
export async function saveExportHeadings(
  tx: Tx,
  outside: ExternalSystem,
  headings: MatterExportHeadings,
  version: number,
): Promise<void> {
  tx.require('edit', 'OutsideLayout', outside)
  await lockProvince(tx.db, outside.unitId)
  const existing = await findExportLayout(tx.db, outside)
  if ((existing?.version ?? 0) !== version) throw conflict('refusal.changed')
  await externalExportLayouts.put(
    tx,
    existing,
    {...outside, headings: JSON.stringify(headings)},
    existing ? 'changed' : 'added',
  )
}
