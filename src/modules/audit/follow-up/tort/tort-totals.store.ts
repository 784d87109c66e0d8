import type {Reader} from '#core'
import type {Day} from '#thai'
import {calculateFindingBalance, type FindingRepayment, type TortTotals} from '../finding/balance.ts'
import {isFindingInFollowUp} from '../finding/follow-up/follow-up.ts'
import {selectTortFindings} from './tort.store.ts'
import {calculateTortAmounts} from './tort.ts'

/**
 * Totals the money still owed in the tort (damage liability) cases open on a date. `counted` is the part that is
 * already included in the audit findings' own balances. No case details are returned, because a report has more readers
 * than a case.
 */
export async function loadTortTotals(
  db: Reader,
  unitId: string,
  day: Day,
  findings: (FindingRepayment & {id: string})[],
) {
  const rows = await selectTortFindings(db)
    .select(['tortCase.id as caseId', 'damage', 'issuedOn', 'state'])
    .where('finding.unitId', '=', unitId)
    .execute()
  const taken = db.selectFrom('tortStep').selectAll().where('withdrawnReason', 'is', null).where('onDay', '<=', day)
  const byCase = Map.groupBy(await taken.orderBy('id').execute(), ({caseId}) => caseId)
  const balances = new Map(findings.map((row) => [row.id, calculateFindingBalance(row).outstanding]))
  const totals: TortTotals = {outstanding: 0, counted: 0, unjudged: 0}
  for (const row of rows) {
    const steps = byCase.get(row.caseId ?? '') ?? []
    const hadBegun = steps.length > 0 || ((row.caseId || isFindingInFollowUp(row)) && (row.issuedOn ?? day) <= day)
    if (!hadBegun || steps.some(({kind}) => kind === 'closed')) continue
    const {outstanding, basis} = calculateTortAmounts(row, steps)
    totals.outstanding += outstanding
    totals.counted += Math.min(outstanding, balances.get(row.id) ?? 0)
    if (basis === null || basis === 'reported') totals.unjudged += outstanding
  }
  return totals
}
