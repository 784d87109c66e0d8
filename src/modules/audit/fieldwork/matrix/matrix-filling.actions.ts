// Fills a matrix from the library and from earlier engagements, and the programme from the matrix.

import type {Tx} from '#core'
import {conflict, invalidField} from '#lib'
import {proceduresInFile} from '../engagement/engagement-file.store.ts'
import type {EngagementTable} from '../engagement/tables.ts'
import {appendProcedures, type Brought} from '../programme/procedure.actions.ts'
import {sameProcedure} from '../programme/procedure.ts'
import {matricesToCopy} from './earlier.store.ts'
import {libraryOf} from './library/library.store.ts'
import {appendRows, hangProcedures, matrixFor} from './matrix.actions.ts'
import {matrixOf, rows} from './matrix.store.ts'
import {clashes, lacksProcedure, sameRisk} from './matrix.ts'
import type {RowTexts} from './tables.ts'

/** @throws Refusal invalid at `ids`: one of them is not on offer */
function chosen<T extends {id: string}>(offered: readonly T[], ids: readonly string[]): T[] {
  const some = offered.filter(({id}) => ids.includes(id))
  if (some.length < ids.length) throw invalidField('ids', 'form.choiceUnknown')
  return some
}

/** Adds the rows whose risk the matrix does not have yet. @returns them, each with the id of its copy */
async function take<T extends RowTexts>(tx: Tx, engagement: EngagementTable, some: readonly T[]) {
  const existing = await matrixOf(tx.db, engagement.id)
  const missing: T[] = []
  for (const each of some)
    if (!existing.some((there) => sameRisk(there, each)) && !missing.some((other) => clashes(other, each)))
      missing.push(each)
  if (missing.length === 0) throw conflict('matrix.problem.allThere')
  const ids = await appendRows(tx, engagement, missing)
  return missing.map((source, at) => ({source, id: ids[at] ?? ''}))
}

/** @throws Refusal invalid at `ids`; conflict: the matrix has them all */
export async function takeFromLibrary(tx: Tx, engagementId: string, ids: readonly string[]): Promise<void> {
  const engagement = await matrixFor(tx, engagementId)
  const {inUse} = await libraryOf(tx.db, tx.ability, engagement.unitId)
  const taken = await take(tx, engagement, chosen(inUse, ids))
  rows.tell(tx, {engagementId, unitId: engagement.unitId}, 'taken-from-library', {after: {count: taken.length}})
}

type Copy = {ids: readonly string[]; withProcedures: boolean; from: string | undefined}

/** Results and findings stay behind. @throws as `takeFromLibrary` */
export async function copyEarlier(tx: Tx, engagementId: string, {ids, withProcedures, from}: Copy): Promise<void> {
  const engagement = await matrixFor(tx, engagementId)
  const earlier = await matricesToCopy(tx.db, engagement, from)
  const offered = earlier.flatMap(({matrix}) => matrix)
  const taken = await take(tx, engagement, chosen(offered, ids))
  for (const {id, title, fiscalYear, number} of earlier) {
    const its = taken.filter(({source}) => source.engagementId === id)
    if (its.length === 0) continue
    const after = {title, fiscalYear, number, count: its.length}
    rows.tell(tx, {engagementId, unitId: engagement.unitId}, 'copied', {after})
    if (!withProcedures) continue
    const wanted = (await proceduresInFile(tx.db, id)).map((each) => ({
      procedure: {...each, population: null},
      rowIds: its.filter(({source}) => source.procedureIds.includes(each.id)).map((copy) => copy.id),
    }))
    await bring(tx, engagement, wanted, null)
  }
}

/** Makes a procedure of the test of each row. @throws Refusal invalid at `ids` or `officialId` */
export async function makeProcedures(
  tx: Tx,
  engagementId: string,
  {ids, officialId}: {ids: readonly string[]; officialId: string | null},
): Promise<void> {
  const engagement = await matrixFor(tx, engagementId)
  const some = chosen((await matrixOf(tx.db, engagementId)).filter(lacksProcedure), ids)
  const wanted = some.map(({id, subject, objective, test}) => ({
    procedure: {subject, purpose: objective, what: test ?? '', population: null, sample: null},
    rowIds: [id],
  }))
  await bring(tx, engagement, wanted, officialId)
}

type Wanted = {procedure: Brought; rowIds: string[]}

/** Hangs procedures on their rows, and first adds those that the programme lacks. */
async function bring(tx: Tx, engagement: EngagementTable, all: readonly Wanted[], officialId: string | null) {
  const wanted = all.filter(({rowIds}) => rowIds.length > 0)
  const procedures = wanted.map(({procedure}) => procedure)
  const distinct = procedures.filter((each, at) => procedures.findIndex((it) => sameProcedure(it, each)) === at)
  await appendProcedures(tx, engagement, distinct, officialId)
  const existing = await proceduresInFile(tx.db, engagement.id)
  for (const row of await matrixOf(tx.db, engagement.id)) {
    const its = wanted.filter(({rowIds}) => rowIds.includes(row.id))
    const ids = its.flatMap(({procedure}) => existing.find((there) => sameProcedure(there, procedure))?.id ?? [])
    if (ids.length > 0) await hangProcedures(tx, engagement, row, ids)
  }
}
