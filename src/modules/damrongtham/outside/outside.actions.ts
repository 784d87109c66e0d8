import {differs, type Tx} from '#core'
import {conflict, invalid, type Problem} from '#lib'
import {lockProvince} from '#modules/personnel'
import {matters} from '../matter/matter.store.ts'
import {layoutOf, layouts, numberIn, numbersKeyed, outsideNumbers} from './outside.store.ts'
import {type Headings, keyOf, type Outside, type OutsideNumber} from './outside.ts'

type Changes = Partial<Pick<OutsideNumber, 'reference' | 'keyedOn' | 'keyedVersion'>>

/** Write it while the province is locked. */
export async function putNumber(tx: Tx, outside: Outside, matterId: string, changes: Changes): Promise<void> {
  const there = await numberIn(tx.db, matterId, outside.systemName)
  const {reference} = changes
  const input = {...changes, ...(reference !== undefined && {referenceKey: reference && keyOf(reference)})}
  const verb = changes.keyedOn ? 'keyed' : 'numbered'
  if (there ? !differs(there, input) : !reference && !changes.keyedOn) return
  if (there) await outsideNumbers.change(tx, there, input, verb)
  else await outsideNumbers.add(tx, {...outside, matterId, keyedVersion: 0, ...input}, verb)
}

/** `seen`: the version of the matter that he keyed there, if he did. `was`: that of its number, where he saw one. */
export type Ticked = {id: string; seen: number | null; reference?: string | null; field: string; was?: number}

/**
 * Keeps numbers and ticks, all or none. A matter that changed after he saw it stays to be keyed.
 * @throws Refusal invalid: another matter has the number; conflict
 */
export async function saveNumbers(tx: Tx, outside: Outside, all: readonly Ticked[]): Promise<void> {
  await lockProvince(tx.db, outside.unitId)
  const keys = all.flatMap(({reference}) => (reference ? keyOf(reference) : []))
  const owners = new Map((await numbersKeyed(tx.db, outside, keys)).map((row) => [row.referenceKey, row.matterId]))
  const problems: Problem[] = []
  for (const {id, seen, reference, field, was} of all) {
    // handed over since the list was shown
    if (!(await matters.one(tx.db, tx.ability, id))) continue
    const matter = await matters.lockForUpdate(tx, id, 'edit', null)
    if (was !== undefined && was !== ((await numberIn(tx.db, id, outside.systemName))?.version ?? 0))
      throw conflict('refusal.changed')
    if (reference && owners.getOrInsert(keyOf(reference), id) !== id)
      problems.push({field, message: {key: 'outside.problem.taken', values: {reference}}})
    else
      await putNumber(tx, {...outside, unitId: matter.unitId}, id, {
        ...(reference !== undefined && {reference}),
        ...(seen !== null && {keyedOn: tx.today, keyedVersion: Math.min(seen, matter.version)}),
      })
  }
  if (problems.length > 0) throw invalid(problems)
}

/** @throws Refusal conflict: a colleague chose meanwhile */
export async function chooseColumns(tx: Tx, outside: Outside, headings: Headings, version: number): Promise<void> {
  tx.require('edit', 'OutsideLayout', outside)
  await lockProvince(tx.db, outside.unitId)
  const there = await layoutOf(tx.db, outside)
  if ((there?.version ?? 0) !== version) throw conflict('refusal.changed')
  await layouts.put(tx, there, {...outside, headings: JSON.stringify(headings)}, there ? 'changed' : 'added')
}
