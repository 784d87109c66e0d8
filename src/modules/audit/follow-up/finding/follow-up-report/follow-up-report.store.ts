import {sql} from 'kysely'
import {type Reader, readInBatches} from '#core'
import {readJson} from '#lib'
import {listSignedCopies} from '#services/documents'
import {addDays, type Day} from '#thai'
import {selectAgencyColumnsAsOf, withAgencyName} from '../../../agency.store.ts'
import {summariseResponse} from '../answer/answer.paper.ts'
import {loadResponsesAsOf} from '../answer/answer.store.ts'
import {isResponseAfter} from '../answer/answer.ts'
import {buildFindingDebtColumns, sumTortPaymentsSql} from '../finding.store.ts'
import {followUpChangesDueDate, openFindingStates} from '../follow-up/follow-up.ts'
import {listRepliesToExternalAuditor} from '../others/others.store.ts'
import {loadReceiptsByFinding} from '../receipt/receipt.store.ts'
import {calculateRepaidAsOf} from '../receipt/receipt.ts'
import {findingSnapshotOnDate, loadFollowUpStepsByFinding} from '../rule-subject/rule-subject.store.ts'
import type {FindingState, FollowUpKind} from '../tables.ts'

export const periodReportName = 'follow-up-period-report'

/** Lists the signed copies of a unit's period reports, the latest first. */
export const listSignedPeriodReports = (db: Reader, unitId: string) => listSignedCopies(db, periodReportName, unitId)

type Scope = {engagementId: string} | {unitId: string; from: Day; to: Day}

export type ReportedFinding = Awaited<ReturnType<typeof listFollowUpReportFindings>>[number]

/**
 * Lists the findings for a follow-up report by agency: an engagement's issued findings, or a unit's findings that were
 * open during a period or involve money. Each has its status as of `day` and its latest follow-up text, excluding the
 * agency head's internal comments.
 */
export async function listFollowUpReportFindings(db: Reader, of: Scope, day: Day) {
  const dayBeforePeriod = 'from' in of ? addDays(of.from, -1) : day
  let query = db
    .selectFrom('finding')
    .innerJoin('unit as agency', 'agency.id', 'finding.agencyId')
    .leftJoin('unit as above', 'above.id', 'agency.parentId')
    .leftJoin('engagement', 'engagement.id', 'finding.engagementId')
    .selectAll('finding')
    .select('engagement.reportDecidedOn')
    .select(selectAgencyColumnsAsOf(day))
    .select([...buildFindingDebtColumns(day), sumTortPaymentsSql(dayBeforePeriod).as('recoveredBefore')])
    .where('finding.issuedOn', 'is not', null)
    .where('finding.state', '<>', 'withdrawn')
  if ('engagementId' in of) query = query.where('finding.engagementId', '=', of.engagementId)
  else
    query = query
      .where('finding.unitId', '=', of.unitId)
      .where('finding.state', 'in', [...openFindingStates, 'closed'])
      .where('finding.issuedOn', '<=', of.to)
      .where((where) =>
        where.or([
          where('finding.closedOn', 'is', null),
          where('finding.closedOn', '>=', of.from),
          sql<boolean>`finding.to_return > 0 or finding.id in (select finding_id from tort_case)`,
        ]),
      )
  const rows = await query.orderBy('unitName').orderBy('finding.issuedOn').orderBy('finding.id').execute()
  const ids = rows.map(({id}) => id)
  const histories = await loadFollowUpStepsByFinding(db, ids)
  const receiptsByFinding = await loadReceiptsByFinding(db, ids)
  const latest = await loadLatestResults(db, ids, histories, day)
  const ofOthers = rows.flatMap(({id, engagementId}) => (engagementId === null ? id : []))
  const laterReplies = (await listRepliesToExternalAuditor(db, ofOthers)).filter(
    (it) => it.sentOn > day && it.withdrawnReason === null,
  )
  return rows.map(withAgencyName).map((row) => {
    const steps = histories.get(row.id) ?? []
    const past = steps.filter(({onDay}) => onDay <= day)
    const receipts = receiptsByFinding.get(row.id) ?? []
    const then = findingSnapshotOnDate(row, steps, receipts, day)
    const backBefore = calculateRepaidAsOf(row, receipts, dayBeforePeriod) + Number(row.recoveredBefore)
    const isCurrent = past.length === steps.length && row.state !== 'closed' && (row.respondedOn ?? day) <= day
    const result = latest.get(row.id) ?? {lastWords: null, lastKind: null, lastOn: null}
    const isDecided = row.reportDecidedOn !== null && row.reportDecidedOn <= day
    // The governor's decision starts the corrective action, and so does any step after the response.
    const hasOnlyResponded =
      result.lastKind === 'response' && !(isDecided && result.lastOn <= (row.reportDecidedOn ?? ''))
    const respondedState = hasOnlyResponded ? 'responded' : 'in-progress'
    const openState = row.respondedOn !== null && row.respondedOn <= day ? respondedState : 'issued'

    const state: FindingState = then.closedOn ? 'closed' : isCurrent ? row.state : openState
    const progress = past.findLast(({kind, percent}) => kind === 'reopened' || (percent ?? 100) < 100)
    const reply = laterReplies.find(({findingId}) => findingId === row.id)
    const setter = past.findLast(followUpChangesDueDate)
    return {
      ...row,
      ...then,
      ...result,
      state,
      isUndecided: row.engagementId !== null && !isDecided,
      percent: past.length === steps.length ? row.percent : then.doneReportedOn ? 100 : (progress?.percent ?? null),
      replyDueOn: reply ? reply.wasDueOn : row.replyDueOn,
      isOrdered: setter?.kind === 'ordered' && setter.newDueOn === then.dueOn,
      repaidBeforePeriod: backBefore,
      repaidInPeriod: then.returned + Number(row.recovered) - backBefore,
    }
  })
}

const kindsWithoutResult: FollowUpKind[] = ['done-confirmed', 'done-returned', 'ordered', 'order-lifted', 'amended']

type LatestResult = {lastWords: string; lastKind: FollowUpKind | 'response'; lastOn: Day}

/**
 * Maps each finding to its latest result as of `day`, which is a step or the agency's response. A round's letter only
 * asks for a result, so it counts if there is none.
 */
async function loadLatestResults(
  db: Reader,
  findingIds: readonly string[],
  histories: Awaited<ReturnType<typeof loadFollowUpStepsByFinding>>,
  day: Day,
) {
  const letters = await db.selectFrom('followUpLetter').select('followUpIds').execute()
  const ofLetters = new Set(letters.flatMap(({followUpIds}) => readJson(followUpIds ?? '[]')))
  const responses = await loadResponsesAsOf(db, findingIds, day)
  const latest = new Map<string, LatestResult>()
  const stepIds: string[] = []
  for (const id of findingIds) {
    const steps = (histories.get(id) ?? []).filter(
      ({kind, onDay}) => onDay <= day && !kindsWithoutResult.includes(kind),
    )
    const result = steps.findLast((step) => !ofLetters.has(step.id))
    const response = responses.get(id)
    const step = result ?? steps.at(-1)
    if (response && isResponseAfter(response, result))
      latest.set(id, {lastWords: summariseResponse(response), lastKind: 'response', lastOn: response.confirmedOn})
    else if (step) stepIds.push(step.id)
  }
  const rows = await readInBatches(stepIds, (some) =>
    db
      .selectFrom('followUp')
      .select(['findingId', 'words as lastWords', 'kind as lastKind', 'onDay as lastOn'])
      .where('id', 'in', some),
  )
  for (const {findingId, ...result} of rows) latest.set(findingId, result)
  return latest
}

export type WithdrawnFinding = Awaited<ReturnType<typeof listWithdrawnFindings>>[number]

/**
 * Lists the findings of an engagement or period that were issued and later withdrawn. Withdrawn drafts are excluded.
 */
export async function listWithdrawnFindings(db: Reader, of: Scope, day: Day) {
  const all = db
    .selectFrom('findingEdition')
    .innerJoin('finding', 'finding.id', 'findingEdition.findingId')
    .innerJoin('unit as agency', 'agency.id', 'finding.agencyId')
    .leftJoin('unit as above', 'above.id', 'agency.parentId')
    .select(['finding.agencyId', 'finding.number', 'finding.title', 'findingEdition.endedOn', 'findingEdition.reason'])
    .select(['finding.toReturn', 'finding.returned'])
    .select(selectAgencyColumnsAsOf(day))
    .where('findingEdition.kind', '=', 'withdrawal')
    .where('findingEdition.state', '=', 'issued')
  const query =
    'engagementId' in of
      ? all.where('finding.engagementId', '=', of.engagementId)
      : all
          .where('finding.unitId', '=', of.unitId)
          .where('finding.issuedOn', '<=', of.to)
          .where('findingEdition.endedOn', '>=', of.from)
  return (await query.orderBy('finding.id').execute()).map(withAgencyName)
}
