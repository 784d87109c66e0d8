import type {Tx} from '#core'
import {invalidField} from '#lib'
import {auditYears} from '../audit-year.store.ts'
import {basisOfYear} from '../plan/planning-basis.store.ts'
import {type PlanningBasis, riskOf} from '../plan/planning-basis.ts'
import {auditables} from '../universe/auditable.store.ts'
import {lockedAssessment, opinionsOfYear, saveOpinion} from './risk-assessment.store.ts'
import {isConcluded, meanRisk, scoresOf} from './risk-assessment.ts'

/**
 * Works out the risks of these years by a basis that is about to replace theirs. Carried scores stay.
 * @throws Refusal invalid at `fromYear`: a scored year is concluded, frozen, or on another scale
 */
export async function reweighYears(
  tx: Tx,
  unitId: string,
  {fromYear, before}: {fromYear: number; before: number | null},
  basis: Pick<PlanningBasis, 'factors'> & {scale: number; reason: string},
): Promise<void> {
  for (const {fiscalYear} of await auditYears(tx.db, unitId)) {
    if (fiscalYear < fromYear || (before !== null && fiscalYear >= before)) continue
    const year = await lockedAssessment(tx.db, unitId, fiscalYear)
    if (!year?.assessed) continue
    const {scale} = await basisOfYear(tx.db, unitId, fiscalYear)
    if (year.frozenAt || isConcluded(year) || scale !== basis.scale)
      throw invalidField('fromYear', 'audit.problem.scoredAlready')
    for (const [id, opinions] of await opinionsOfYear(tx.db, unitId, fiscalYear)) {
      const reweighed = opinions.map((each) => ({...each, risk: riskOf(scoresOf(each), basis)}))
      for (const opinion of reweighed) await saveOpinion(tx.db, opinion)
      const row = await auditables.locked(tx, id, null)
      const risk = meanRisk(reweighed.map((each) => each.risk))
      if (risk === row.risk) continue
      const event = {before: {risk: Number(row.risk) / 100}, after: {risk: Number(risk) / 100}, reason: basis.reason}
      await auditables.change(tx, row, {risk}, 'risk-reweighed', event)
    }
  }
}
