// Loads the facts about findings that the compliance rules check, with a constant number of queries per batch.

import {type Expression, type ExpressionBuilder, type SqlBool, sql} from 'kysely'
import {type Database, inBatches, type Reader, type RecordBatchSelector, type RecordedEvent, readInBatches} from '#core'
import {pluckIds} from '#lib'
import type {Day} from '#thai'
import {followUpNotWithdrawnCondition, omitWithdrawnFollowUpSteps} from '../follow-up/follow-up.store.ts'
import {
  cancelsReportedCompletion,
  deriveCompletionDates,
  type FindingCompletionDates,
  followUpChangesDueDate,
} from '../follow-up/follow-up.ts'
import {calculateRepaidAsOf} from '../receipt/receipt.ts'
import type {FindingReceiptTable, FollowUpTable} from '../tables.ts'

/**
 * The text columns of a finding that the rules check. The query returns 1 for a column with text and 0 for an empty
 * one.
 */
const parts = ['criteria', 'conditionFound', 'cause', 'effect', 'recommendation', 'owner'] as const

const findings = (db: Reader) =>
  db
    .selectFrom('finding')
    .select(['id', 'unitId', 'number', 'title', 'issuedOn', 'dueOn', 'respondedOn', 'lastFollowedUpOn', 'closedOn'])
    .select(['closureVerified', 'reissuedOn', 'engagementId', 'source', 'receivedOn', 'agencyId'])
    .select(['doneReportedOn', 'verifiedOn', 'recordedAt', 'answerDueOn', 'letterDueOn'])
    .select((query) =>
      query
        .selectFrom('engagement')
        .select('responseDueOn')
        .whereRef('engagement.id', '=', 'finding.engagementId')
        .as('responseDueOn'),
    )
    .select(parts.map((part) => isWritten(part).as(part)))
    .orderBy('id')

const isWritten = (part: (typeof parts)[number]) =>
  sql<number>`case when coalesce(${sql.ref(`finding.${part}`)}, '') = '' then 0 else 1 end`

export type FindingComplianceData = Awaited<ReturnType<ReturnType<typeof findings>['execute']>>[number]

type FollowUpColumns = Pick<FindingComplianceData, 'dueOn' | 'lastFollowedUpOn' | 'closedOn' | 'closureVerified'>

/**
 * Loads the facts for a batch of issued findings. Drafts are internal to the audit unit and withdrawn findings impose
 * no duties, so both are excluded.
 */
export async function loadFindingComplianceData(
  db: Reader,
  which: RecordBatchSelector,
): Promise<FindingComplianceData[]> {
  const issued = findings(db).where(isIssued)
  if ('ids' in which) return readInBatches(which.ids, (ids) => issued.where('id', 'in', ids))
  const some = issued.limit(sql.lit(which.limit))
  return (which.after === null ? some : some.where('id', '>', which.after)).execute()
}

const isIssued = (where: ExpressionBuilder<Database, 'finding'>): Expression<SqlBool> =>
  where.and([where('issuedOn', 'is not', null), where('state', '<>', 'withdrawn')])

export async function listIssuedFindingIdsOfEngagements(
  db: Reader,
  events: readonly RecordedEvent[],
): Promise<string[]> {
  const issued = db.selectFrom('finding').select('id').where(isIssued)
  const changed = new Set(events.map(({subjectId}) => subjectId))
  return pluckIds(await readInBatches(changed, (ids) => issued.where('engagementId', 'in', ids)))
}

type FollowUpFacts = Pick<FollowUpTable, 'findingId' | 'kind' | 'onDay' | 'newDueOn' | 'wasDueOn'>
type Step = FollowUpFacts & Pick<FollowUpTable, 'percent'>
export type StoredFollowUpStep = Step & Pick<FollowUpTable, 'id' | 'roundCountsFrom' | 'wasAnswerDueOn'>

/** Loads the follow-up steps of the findings, keyed by finding ID and sorted by date. Withdrawn steps are excluded. */
export async function loadFollowUpStepsByFinding(db: Reader, ids: readonly string[]) {
  const rows: StoredFollowUpStep[] = []
  await inBatches([...ids], async (some) => {
    const found = db
      .selectFrom('followUp')
      .select(['id', 'findingId', 'kind', 'onDay', 'newDueOn', 'wasDueOn', 'percent', 'roundCountsFrom'])
      .select('wasAnswerDueOn')
      .where(followUpNotWithdrawnCondition)
    rows.push(...(await found.where('findingId', 'in', some).orderBy('id').execute()))
  })
  const byDay = (steps: StoredFollowUpStep[]) =>
    omitWithdrawnFollowUpSteps(steps).sort((a, b) => a.onDay.localeCompare(b.onDay))
  return new Map([...Map.groupBy(rows, ({findingId}) => findingId)].map(([id, steps]) => [id, byDay(steps)]))
}

export const listFollowUpAndReplyDates = (db: Reader, after: Day) =>
  db
    .selectFrom('followUp')
    .select(['findingId as id', 'onDay as day'])
    .where('onDay', '>', after)
    .unionAll(db.selectFrom('sourceReply').select(['findingId as id', 'sentOn as day']).where('sentOn', '>', after))
    .execute()

/**
 * Returns whether an entry in a finding's history satisfies the auditors' duty to follow up regularly. Checking the
 * corrective action does, whether or not the check was passed.
 */
export const countsAsRequiredFollowUp = ({kind}: FollowUpFacts): boolean =>
  kind === 'followed-up' || kind === 'verified' || kind === 'not-verified'

type FollowUpStatus = {
  dueOn: Day | null | undefined
  lastFollowedUpOn: Day | null
  closedOn: Day | null
  closureVerified: boolean
}

/** Returns a finding's current due date, last follow-up date and closure status. */
export const currentFindingStatus = ({
  dueOn,
  lastFollowedUpOn,
  closedOn,
  closureVerified,
}: FindingComplianceData): FollowUpStatus => ({
  dueOn,
  lastFollowedUpOn,
  closedOn,
  closureVerified: closureVerified === 1,
})

/**
 * Reconstructs a finding's status on a past date from its follow-up steps. `dueOn` is undefined if a later step
 * replaced the due date without storing the old one.
 */
export function findingStatusOnDate(
  now: FollowUpColumns,
  followUps: readonly FollowUpFacts[],
  day: Day,
): FollowUpStatus {
  const then = followUps.filter(({onDay}) => onDay <= day)
  const lastFollowUp = then.findLast(countsAsRequiredFollowUp)
  const turns = followUps.filter(({kind}) => kind === 'closed' || kind === 'reopened')
  const turn = turns.findLast(({onDay}) => onDay <= day)
  const closed = turns.length === 0 ? now.closedOn : turn?.kind === 'closed' ? turn.onDay : null
  return {
    dueOn: dueDateAsOf(now, followUps, day),
    lastFollowedUpOn:
      lastFollowUp?.onDay ??
      (now.lastFollowedUpOn !== null && now.lastFollowedUpOn <= day ? now.lastFollowedUpOn : null),
    closedOn: closed,
    closureVerified: closed !== null && (closed === now.closedOn ? now.closureVerified === 1 : isVerified(then)),
  }
}

const isVerified = (then: readonly FollowUpFacts[]): boolean =>
  then.findLast(({kind}) => kind === 'verified' || kind === 'not-verified')?.kind === 'verified'

function dueDateAsOf({dueOn}: FollowUpColumns, followUps: readonly FollowUpFacts[], day: Day): Day | null | undefined {
  const moves = followUps.filter(followUpChangesDueDate)
  if (moves.every(({onDay}) => onDay <= day)) return dueOn
  return moves.findLast(({onDay}) => onDay <= day)?.newDueOn ?? moves[0]?.wasDueOn ?? undefined
}

const dateIfReached = (day: Day, on: Day | null) => (on !== null && on <= day ? on : null)

export const findingCompletionOnDate = (
  now: FindingCompletionDates,
  steps: readonly Step[],
  day: Day,
): FindingCompletionDates =>
  steps.some((step) => step.onDay > day && cancelsReportedCompletion(step) && step.kind !== 'done-returned')
    ? deriveCompletionDates(steps.filter(({onDay}) => onDay <= day))
    : {doneReportedOn: dateIfReached(day, now.doneReportedOn), verifiedOn: dateIfReached(day, now.verifiedOn)}

type ReportedFinding = FollowUpColumns & FindingCompletionDates & {returned: number | null}

/** Returns a finding's due date, repaid amount, completion and closure as of a date, for use by all reports. */
export function findingSnapshotOnDate(
  now: ReportedFinding,
  steps: readonly Step[],
  receipts: readonly FindingReceiptTable[],
  day: Day,
) {
  const returned = calculateRepaidAsOf(now, receipts, day)
  const {dueOn = null, ...then} = findingStatusOnDate(now, steps, day)
  const closedOn = dateIfReached(day, then.closedOn)
  const closureVerified = closedOn !== null && then.closureVerified
  return {dueOn, returned, closedOn, closureVerified, ...findingCompletionOnDate(now, steps, day)}
}
