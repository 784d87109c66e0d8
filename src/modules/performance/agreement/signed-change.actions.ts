// Puts a change into effect once both sides have signed it.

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
import {editionAfter, editionOf} from './change.ts'

/**
 * The indicators take the agreed terms; dropped ones lose their weight and keep their results. Results are scored
 * again, but reports that were already sent stay as they are.
 */
export async function changeSigned(
  tx: Tx,
  row: AgreementTable,
  change: AgreementChangeTable,
  signed: {makerSignedOn: Day | null; signedOn: Day; decisionId: string | null},
): Promise<void> {
  const before = await indicatorsOf(tx.db, row.id)
  const {scale, periods, indicators} = editionAfter(change)
  await assertResultsFit(tx.db, row.id, indicators)
  await overwriteIndicators(tx, before, indicators)
  const allPeriods = [...new Set([...periods, ...(await begunPeriods(tx.db, row.id))])].sort((a, b) => a - b)
  const agreed = {...row, scale, periods: JSON.stringify(allPeriods), edition: change.edition}
  await scoreAnew(tx, agreed, indicators)
  await settleReports(tx, agreed)
  const oldEdition = JSON.stringify(editionOf(row, before))
  const payload = await changes.update(tx, change, {...signed, state: 'signed', oldEdition})
  await agreements.change(tx, row, {scale, periods: agreed.periods, edition: change.edition}, 'change-signed', payload)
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
    const score = scoreOf({scale, direction, targets: targetsIn(indicator, result.period), value: result.value})
    if (score !== result.score) await results.update(tx, result, {score})
  }
}
