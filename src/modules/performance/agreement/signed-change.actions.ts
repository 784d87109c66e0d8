// Puts a change to an agreement into effect once both parties have signed it.

import type {Tx} from '#core'
import type {Day} from '#thai'
import {assertResultsFit} from '../indicator/indicator.actions.ts'
import {indicatorsOf, insertIndicators, overwriteIndicator} from '../indicator/indicator.store.ts'
import {isDropped} from '../indicator/indicator.ts'
import {targetsIn} from '../indicator/measurement.ts'
import {results, resultsOf} from '../indicator/result.store.ts'
import {scoreOf} from '../indicator/score.ts'
import {settleReports} from '../report/owed.actions.ts'
import {begunPeriods} from '../report/report.store.ts'
import type {AgreementChangeTable, AgreementTable, IndicatorTable} from '../tables.ts'
import {agreements} from './agreement.store.ts'
import {changes} from './change.store.ts'
import {type Edition, editionAfter, editionBefore, editionOf} from './change.ts'

/**
 * Applies a signed change to the agreement's indicators. Dropped indicators get a weight of zero and keep their
 * results. Results are scored again, but submitted reports stay unchanged.
 */
export async function changeSigned(
  tx: Tx,
  row: AgreementTable,
  change: AgreementChangeTable,
  signed: {makerSignedOn: Day | null; signedOn: Day; decisionId: string | null},
): Promise<void> {
  const oldEdition = JSON.stringify(editionOf(row, await indicatorsOf(tx.db, row.id)))
  const terms = await applyEdition(tx, row, editionAfter(change))
  const payload = await changes.update(tx, change, {...signed, state: 'signed', oldEdition})
  await agreements.change(tx, row, {...terms, edition: change.edition}, 'change-signed', payload)
}

/**
 * Restores the version before the latest change, and resets that change to the status and signature date given in
 * `unsigned`.
 */
export async function undoChange(
  tx: Tx,
  row: AgreementTable,
  change: AgreementChangeTable,
  unsigned: Pick<AgreementChangeTable, 'state' | 'makerSignedOn'>,
) {
  const current = await indicatorsOf(tx.db, row.id)
  // The responsible people are not among the signed terms, and may have changed since.
  const withPresentOwners = (edition: Edition): Edition => ({
    ...edition,
    indicators: edition.indicators.map((each) => ({
      ...each,
      ownerOfficialId: current.find(({id}) => id === each.id)?.ownerOfficialId ?? null,
    })),
  })
  const terms = await applyEdition(tx, row, withPresentOwners(editionBefore(change)))
  const newEdition = JSON.stringify(withPresentOwners(editionAfter(change)))
  const cleared = {signedOn: null, decisionId: null, oldEdition: null}
  const payload = await changes.update(tx, change, {...unsigned, ...cleared, newEdition})
  await agreements.change(tx, row, {...terms, edition: change.edition - 1}, 'change-undone', payload)
}

/** Writes the indicators of an edition and scores the results again. @returns the agreement's new scale and periods */
async function applyEdition(tx: Tx, row: AgreementTable, {scale, periods, indicators}: Edition) {
  const before = await indicatorsOf(tx.db, row.id)
  await assertResultsFit(tx.db, row.id, indicators)
  await overwriteIndicators(tx, before, indicators)
  const allPeriods = [...new Set([...periods, ...(await begunPeriods(tx.db, row.id))])].sort((a, b) => a - b)
  const agreed = {...row, scale, periods: JSON.stringify(allPeriods)}
  await scoreAnew(tx, agreed, indicators)
  await settleReports(tx, agreed)
  return {scale, periods: agreed.periods}
}

async function overwriteIndicators(tx: Tx, before: readonly IndicatorTable[], agreed: readonly IndicatorTable[]) {
  const after = new Map(agreed.map((each) => [each.id, each]))
  for (const old of before) {
    const own = after.get(old.id)
    const next = own ? {...own, parentId: old.parentId} : {...old, weight: 0, number: after.size + old.number}
    if (!isDropped(old) || own) await overwriteIndicator(tx.db, {...next, version: old.version + 1})
  }
  const known = new Set(before.map(({id}) => id))
  await insertIndicators(
    tx.db,
    agreed.filter(({id}) => !known.has(id)),
  )
}

export async function scoreAnew(tx: Tx, {id, scale}: AgreementTable, indicators: readonly IndicatorTable[]) {
  const known = new Map(indicators.map((each) => [each.id, each]))
  for (const result of await resultsOf(tx.db, id)) {
    const indicator = known.get(result.indicatorId)
    if (!indicator || result.score === null) continue
    const {direction} = indicator
    const scoreFor = (value: number | null) =>
      scoreOf({scale, direction, targets: targetsIn(indicator, result.period), value})
    const score = scoreFor(result.value)
    const assessedScore = result.assessedValue === null ? null : scoreFor(result.assessedValue)
    if (score !== result.score || assessedScore !== result.assessedScore)
      await results.update(tx, result, {score, assessedScore})
  }
}
