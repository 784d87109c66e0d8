import {type Ability, can, type Reader, visible} from '#core'
import {calculateRepaidBeforeIssue} from '../finding/receipt/receipt.ts'
import type {Recovery} from './recovery.ts'

/**
 * Lists the amounts that came back, the latest first and those without a date last. `lacksTorts` says that the reader
 * is barred from the tort cases of some findings, whether or not anything was paid in them.
 */
export async function listRecoveries(db: Reader, ability: Ability) {
  const findings = await db
    .selectFrom('finding')
    .where(visible(ability, 'inspect', 'Finding', 'finding'))
    .select(['id', 'unitId', 'title', 'agencyId', 'state', 'category', 'issuedOn', 'returned'])
    .where(({or, eb, selectFrom}) =>
      or([
        eb('returned', 'is not', null),
        eb('finding.id', 'in', selectFrom('findingReceipt').select('findingId')),
        eb('finding.id', 'in', selectFrom('tortCase').select('findingId')),
      ]),
    )
    .orderBy('id')
    .execute()
  const receipts = await db
    .selectFrom('findingReceipt')
    .select(['id', 'findingId', 'receivedOn', 'amount', 'reference'])
    .orderBy('id')
    .execute()
  const payments = await db
    .selectFrom('tortStep')
    .innerJoin('tortCase', 'tortCase.id', 'tortStep.caseId')
    .select(['tortStep.id', 'findingId', 'onDay as receivedOn', 'amount', 'letter as reference'])
    .where('kind', '=', 'payment')
    .where('withdrawnReason', 'is', null)
    .where(visible(ability, 'read', 'TortCase', 'tortCase'))
    .orderBy('tortStep.id')
    .execute()
  const receiptsOf = Map.groupBy(receipts, ({findingId}) => findingId)
  const paymentsOf = Map.groupBy(payments, ({findingId}) => findingId)
  const rows = findings.flatMap((finding): Recovery[] => {
    const own = receiptsOf.get(finding.id) ?? []
    const undated = {
      findingId: finding.id,
      receivedOn: null,
      amount: calculateRepaidBeforeIssue(finding, own),
      reference: null,
    }
    return [
      ...own.map((receipt) => ({...finding, ...receipt, kind: 'receipt' as const})),
      ...(paymentsOf.get(finding.id) ?? []).map((payment) => ({
        ...finding,
        ...payment,
        amount: payment.amount ?? 0,
        kind: 'tort' as const,
      })),
      ...(undated.amount === 0 ? [] : [{...finding, ...undated, kind: 'beforeIssue' as const}]),
    ]
  })
  return {
    rows: rows.sort((one, other) => (other.receivedOn ?? '').localeCompare(one.receivedOn ?? '')),
    lacksTorts: findings.some(({id, unitId}) => !can(ability, 'read', 'TortCase', {unitId, findingId: id})),
  }
}
