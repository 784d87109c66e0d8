// Loads what the invariant of findings checks, in a fixed number of queries.
import type {Reader} from '#core'
import type {Day} from '#thai'
import {followUpNotWithdrawnCondition, omitWithdrawnFollowUpSteps} from './follow-up/follow-up.store.ts'
import {isGovernorOrderEntry} from './follow-up/follow-up.ts'
import {loadReceiptsByFinding} from './receipt/receipt.store.ts'
import type {FindingReceiptTable, FindingTable, FollowUpTable} from './tables.ts'

/** A follow-up step, a response or a reply. `field` is the form field in which its date is entered. */
type DatedAct = {id: string; day: Day; field: string}

export type FindingHistory = Pick<
  FindingTable,
  'id' | 'state' | 'issuedOn' | 'toReturn' | 'returned' | 'seriousNotedOn' | 'seriousReportedOn'
> & {
  acts: readonly DatedAct[]
  /** The follow-up steps that count, in the order of their entry. */
  steps: readonly (Pick<FollowUpTable, 'id' | 'kind' | 'percent'> & {day: Day})[]
  receipts: readonly Pick<FindingReceiptTable, 'id' | 'receivedOn' | 'amount' | 'reference'>[]
}

const groupByFinding = <Row extends {findingId: string}>(rows: Row[]) => Map.groupBy(rows, ({findingId}) => findingId)

export async function loadFindingHistories(db: Reader, ids: string[]): Promise<FindingHistory[]> {
  const rows = await db
    .selectFrom('finding')
    .select(['id', 'state', 'issuedOn', 'toReturn', 'returned', 'seriousNotedOn', 'seriousReportedOn'])
    .where('id', 'in', ids)
    .execute()
  const steps = groupByFinding(
    await db
      .selectFrom('followUp')
      .select(['id', 'findingId', 'kind', 'percent', 'onDay as day'])
      .where('findingId', 'in', ids)
      .where(followUpNotWithdrawnCondition)
      .orderBy('id')
      .execute(),
  )
  const responses = groupByFinding(
    await db
      .selectFrom('findingResponse')
      .select(['id', 'findingId', 'givenOn as day'])
      .where('findingId', 'in', ids)
      .where('confirmedOn', 'is not', null)
      .execute(),
  )
  const replies = groupByFinding(
    await db
      .selectFrom('sourceReply')
      .select(['id', 'findingId', 'sentOn as day'])
      .where('findingId', 'in', ids)
      .where('withdrawnReason', 'is', null)
      .execute(),
  )
  const receipts = await loadReceiptsByFinding(db, ids)
  const at = (field: string, acts: readonly {id: string; day: Day}[] = []) =>
    acts.map(({id, day}) => ({id, day, field}))
  return rows.map((row) => ({
    ...row,
    steps: omitWithdrawnFollowUpSteps(steps.get(row.id) ?? []),
    acts: [
      // The governor's order has the date of the report's signature, which can precede a further agency's letter.
      ...at(
        'onDay',
        omitWithdrawnFollowUpSteps(steps.get(row.id) ?? []).filter((step) => !isGovernorOrderEntry(step)),
      ),
      ...at('doneOn', responses.get(row.id)),
      ...at('sentOn', replies.get(row.id)),
    ],
    receipts: receipts.get(row.id) ?? [],
  }))
}
