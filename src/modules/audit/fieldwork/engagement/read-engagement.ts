// Loads all the data of one engagement that its page, its step preconditions and its documents need.

import type {Reader} from '#core'
import {loadLastServiceDayLookup} from '#modules/personnel'
import {decisionPath} from '#services/approvals'
import {type Day, fiscalYearStart} from '#thai'
import type {FindingResponseSummary} from '../../follow-up/finding/answer/answer.ts'
import type {FindingTable} from '../../follow-up/finding/tables.ts'
import type {ApprovalRequestSummary} from '../../paper-refs.ts'
import {listEngagementAgencies} from '../agency/engagement-agency.store.ts'
import type {EngagementAgency} from '../agency/engagement-agency.ts'
import {loadEngagementMatrix} from '../matrix/matrix.store.ts'
import type {MatrixRow} from '../matrix/matrix.ts'
import {trimSlotsAtDeparture} from '../team/departure.store.ts'
import {type Impairment, listImpairments} from '../team/impairment.store.ts'
import {isMembershipActiveOnOrAfter} from '../team/team.ts'
import type {EngagementRow} from './engagement.store.ts'
import {
  type EngagementDetailKind,
  type EngagementDetailRow,
  type EngagementWorkingPaper,
  selectEngagementDetails,
  selectEngagementFindings,
  selectEngagementProcedures,
  selectEngagementSignOffs,
  selectEngagementWorkingPapers,
} from './engagement-file.store.ts'
import type {AuditProcedureTable, EngagementTable, SignOffTable} from './tables.ts'

export type EngagementWithRelatedRecords = {
  engagement: EngagementTable
  /**
   * The rows of the engagement's small child tables, by kind. Memberships and schedule slots are cut off at the
   * auditor's last day in the unit. Superseded slots are left out.
   */
  small: Record<EngagementDetailKind, EngagementDetailRow[]>
  /** The schedule slots with their stored dates, including days after an auditor has left the unit. */
  storedSlots?: EngagementDetailRow[]
  /** All agencies that take part, of which `isAgencyAudited` selects those that are audited. */
  agencies: EngagementAgency[]
  procedures: AuditProcedureTable[]
  matrix: MatrixRow[]
  papers: EngagementWorkingPaper[]
  findings: (FindingTable & FindingResponseSummary)[]
  signOffs: SignOffTable[]
  /** The threats to independence of the team's current and future members. */
  impairments: Impairment[]
}

const kinds: EngagementDetailKind[] = [
  'objective',
  'member',
  'slot',
  'peer',
  'step',
  'request',
  'meeting',
  'distribution',
  'hours',
  'report',
  'decision',
]

/** Loads an engagement's complete file with a constant number of queries. */
export async function readEngagementWithRelatedRecords(
  db: Reader,
  engagement: EngagementTable | EngagementRow,
  today: Day,
): Promise<EngagementWithRelatedRecords> {
  const {id} = engagement
  const all = await selectEngagementDetails(db, id, engagement.reportDecidedOn ?? engagement.closedOn, today)
  const small = Object.fromEntries(kinds.map((kind) => [kind, all.filter((each) => each.kind === kind)])) as Record<
    EngagementDetailKind,
    EngagementDetailRow[]
  >
  const storedSlots = small.slot
  Object.assign(small, await truncateAtDeparture(db, engagement, small, today))
  const team = [
    ...new Set(small.member.filter((each) => isMembershipActiveOnOrAfter(each, today)).map(({who}) => who ?? '')),
  ]
  const [procedures, matrix] = await Promise.all([selectEngagementProcedures(db, id), loadEngagementMatrix(db, id)])
  return {
    engagement,
    small,
    storedSlots,
    agencies: await listEngagementAgencies(db, id),
    procedures,
    matrix,
    papers: await selectEngagementWorkingPapers(db, id),
    findings: await selectEngagementFindings(db, id),
    signOffs: await selectEngagementSignOffs(db, id),
    impairments: await listImpairments(db, engagement, team, today),
  }
}

/**
 * Shortens team memberships and scheduled periods so that they end on each auditor's last day in the audit unit. Every
 * auditor has such a day, if only a distant retirement, so a membership is shortened only if that day comes before the
 * engagement's work ends.
 */
async function truncateAtDeparture(
  db: Reader,
  engagement: EngagementTable,
  small: EngagementWithRelatedRecords['small'],
  today: Day,
) {
  const {unitId, fiscalYear, closedOn, cancelledOn} = engagement
  const lastDayOf = await loadLastServiceDayLookup(
    db,
    small.member.map(({who}) => who),
  )
  const slots = small.slot.map((it) => ({
    it,
    officialId: it.who!,
    fromDay: it.fromDay!,
    toDay: it.toDay!,
    personDays: Number(it.amount),
  }))
  const end =
    closedOn ?? cancelledOn ?? [today, fiscalYearStart(fiscalYear), ...slots.map(({toDay}) => toDay)].sort().at(-1)!
  return {
    member: small.member.map((it) => {
      const toDay = lastDayOf(it.who, unitId)
      return toDay && toDay < (it.toDay ?? end) ? {...it, toDay} : it
    }),
    slot: (await trimSlotsAtDeparture(db, unitId, slots, lastDayOf)).map(({it, toDay, personDays}) => ({
      ...it,
      toDay,
      amount: personDays,
    })),
  }
}

/** Lists an engagement's approval requests, newest first. */
export const listEngagementApprovalRequests = ({
  small,
}: Pick<EngagementWithRelatedRecords, 'small'>): ApprovalRequestSummary[] =>
  [...small.decision].reverse().map(({id, words: text, more, fromDay, toDay}) => ({
    href: decisionPath(id),
    title: text ?? '',
    state: more as ApprovalRequestSummary['state'],
    proposedOn: fromDay ?? '',
    closedOn: toDay,
  }))

export const compareLeadFirst = (a: EngagementDetailRow, b: EngagementDetailRow) =>
  Number(b.more === 'lead') - Number(a.more === 'lead')

/** The members of the team on a day, the lead first. */
export const listTeamOnDate = (
  {member}: Pick<EngagementWithRelatedRecords['small'], 'member'>,
  day: Day,
): EngagementDetailRow[] =>
  member.filter(({fromDay, toDay}) => (fromDay ?? '') <= day && (toDay === null || day <= toDay)).sort(compareLeadFirst)

/**
 * Lists the auditors to name in an audit notice dated `day`, with the lead auditor first. They are the team on the
 * audit's first day, plus anyone scheduled to join later. `toDay` is set only for a member who leaves before the
 * audit's last day.
 */
export function listAuditorsNamedInNotice(
  {engagement, small}: Pick<EngagementWithRelatedRecords, 'engagement' | 'small'>,
  day: Day,
): EngagementDetailRow[] {
  const days = small.slot.flatMap(({fromDay, toDay}) => [fromDay!, toDay!]).sort()
  const first = days[0] ?? engagement.startedOn
  const atFirst = first
    ? listTeamOnDate(small, first > day ? first : day)
    : small.member.filter(({toDay}) => toDay === null).sort(compareLeadFirst)
  const later = small.slot
    .filter(({toDay}) => toDay! >= day)
    .flatMap(({who, toDay}) => listTeamOnDate(small, toDay!).filter((it) => it.who === who))
  return [...Map.groupBy([...atFirst, ...later], ({who}) => who)].map(([who, [place]]) => {
    const toDay = small.member.findLast((it) => it.who === who)?.toDay
    return {...place!, toDay: toDay && toDay < (days.at(-1) ?? '') ? toDay : null}
  })
}

/**
 * Lists the team memberships that had begun by `day`. Returns all memberships if the team was entered only later, as
 * for a report recorded from paper.
 */
export function listTeamMembershipsStartedByDate(
  {member}: EngagementWithRelatedRecords['small'],
  day: Day | null,
): EngagementDetailRow[] {
  const begun = member.filter(({fromDay}) => day === null || fromDay! <= day)
  return begun.length > 0 ? begun : member
}
