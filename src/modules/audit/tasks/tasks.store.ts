// Queries for the auditors' tasks. They are independent of each other, so they can run concurrently.

import {type Ability, cached, cachedQuery, type Reader, type SqlCondition, visible} from '#core'
import {selectRoleHolders} from '#services/accounts'
import type {Day} from '#thai'
import {openFindingStates} from '../follow-up/finding/follow-up/follow-up.ts'
import {selectUnretiredAuditorIds} from '../planning/auditor/auditor.store.ts'
import {unfinishedFieldworkStates} from '../planning/schedule/schedule.store.ts'
import {slotCounts} from '../planning/schedule/superseded.store.ts'

export type AuditorTaskContext = {db: Reader; ability: Ability; accountId: string; officialId: string; today: Day}

type Member = Pick<AuditorTaskContext, 'officialId' | 'today'>

const endedStates = ['closed', 'cancelled'] as const

/** Builds a query for the engagements whose team the auditor is on or will join. */
const teams = (db: Reader, {officialId, today}: Member) =>
  db
    .selectFrom('engagementMember')
    .select('engagementMember.engagementId')
    .where('engagementMember.officialId', '=', officialId)
    .where((where) =>
      where.or([where('engagementMember.toDay', 'is', null), where('engagementMember.toDay', '>=', today)]),
    )

export const listOwnAuditTeams = cachedQuery((db: Reader, member: Member) =>
  teams(db, member).select('engagementMember.role'),
)

/** Lists the officials who can open their audit work: those whose account is open and has an auditor's role. */
export const listAuditorsWithAccess = cachedQuery((db: Reader, {today}: {today: Day}) =>
  db
    .selectFrom('account')
    .select('officialId')
    .where('closedAt', 'is', null)
    .where('id', 'in', selectRoleHolders(db, ['auditor', 'chief-auditor'], today))
    .where('officialId', 'in', selectUnretiredAuditorIds(db, today)),
)

/** Lists the open engagements, each with its first and last scheduled day, without checking permissions. */
export const listOpenEngagementDates = cachedQuery((db: Reader, {today}: {today: Day}) => {
  const slots = db.selectFrom('engagementSlot').where(slotCounts(db, 'engagementSlot', today))
  return db
    .selectFrom('engagement')
    .select(['id', 'unitId', 'title', 'state', 'responseDueOn', 'notifiedOn'])
    .select(({ref}) => {
      const own = slots.where('engagementSlot.engagementId', '=', ref('engagement.id'))
      return [
        own.select(({fn}) => fn.min('fromDay').as('day')).as('firstDay'),
        own.select(({fn}) => fn.max('toDay').as('day')).as('lastDay'),
      ]
    })
    .where('state', 'not in', endedStates)
    .orderBy('id')
})

/** Builds a query for audit procedures that have no working paper yet, or an unsigned one. */
export const selectUnfinishedProcedures = (db: Reader) =>
  db
    .selectFrom('auditProcedure')
    .innerJoin('engagement', 'engagement.id', 'auditProcedure.engagementId')
    .where('engagement.state', 'in', unfinishedFieldworkStates)
    .where((where) => {
      const papers = where
        .selectFrom('workingPaper')
        .select('workingPaper.id')
        .whereRef('workingPaper.engagementId', '=', 'engagement.id')
        .whereRef('workingPaper.procedureId', '=', 'auditProcedure.id')
      return where.or([
        where.exists(papers.where('workingPaper.state', '=', 'draft')),
        where.and([where('notDoneReason', 'is', null), where.not(where.exists(papers))]),
      ])
    })

/** Lists the unfinished procedures of all auditors, without checking permissions. */
export const listOpenProcedures = cached((db: Reader) =>
  selectUnfinishedProcedures(db)
    .select(['auditProcedure.id', 'engagementId', 'subject', 'dueOn', 'engagement.title', 'engagement.state'])
    .select(['engagement.notifiedOn', 'engagement.unitId', 'auditProcedure.officialId'])
    .select(({selectFrom}) =>
      selectFrom('workingPaper')
        .select(({fn}) => fn.min('workingPaper.id').as('id'))
        .whereRef('workingPaper.engagementId', '=', 'engagement.id')
        .whereRef('workingPaper.procedureId', '=', 'auditProcedure.id')
        .where('workingPaper.state', '=', 'draft')
        .as('paperId'),
    )
    .orderBy('engagementId')
    .orderBy('position')
    .execute(),
)

/** Lists the open engagements whose report has not been submitted, without checking permissions. */
export const listUnreportedEngagements = cached((db: Reader) =>
  db
    .selectFrom('engagement')
    .select(['id', 'unitId', 'title', 'state', 'notifiedOn', 'specialDueOn'])
    .where('state', 'not in', endedStates)
    .where('reportSubmittedOn', 'is', null)
    .orderBy('id')
    .execute(),
)

export const findEngagementTitle = async (db: Reader, id: string): Promise<string> =>
  (await db.selectFrom('engagement').select('title').where('id', '=', id).executeTakeFirst())?.title ?? ''

const departedAuditorWorkQuery = cachedQuery((db: Reader, {rows, today}: {rows: SqlCondition; today: Day}) => {
  const present = selectUnretiredAuditorIds(db, today)
  return db
    .selectFrom('engagement as work')
    .select(['work.id', 'work.title'])
    .where('work.state', 'not in', endedStates)
    .where(rows)
    .where(({and, or, not, exists, ref, eb}) => {
      const id = ref('work.id')
      const leads = db
        .selectFrom('engagementMember')
        .select('id')
        .where('engagementId', '=', id)
        .where('role', '=', 'lead')
      const leading = leads.where((it) => it.or([it('toDay', 'is', null), it('toDay', '>=', today)]))
      const slots = db
        .selectFrom('engagementSlot')
        .select('id')
        .where('engagementId', '=', id)
        .where('toDay', '>=', today)
      const procedures = selectUnfinishedProcedures(db).select('auditProcedure.id').where('engagement.id', '=', id)
      return or([
        and([
          exists(leads.where('officialId', 'not in', present)),
          not(exists(leading.where('officialId', 'in', present))),
        ]),
        and([eb('work.state', 'in', unfinishedFieldworkStates), exists(slots.where('officialId', 'not in', present))]),
        exists(procedures.where('officialId', 'not in', present)),
      ])
    })
    .orderBy('work.id')
})

/**
 * Lists the engagements whose lead role, future slots or unfinished procedures are assigned to someone who has left the
 * unit.
 */
export const listEngagementsNeedingHandover = ({db, ability, today}: AuditorTaskContext) =>
  departedAuditorWorkQuery(db, {rows: visible(ability, 'lead', 'Engagement', 'work'), today})

export const listUnretiredAuditors = cachedQuery((db: Reader, {today}: {today: Day}) =>
  selectUnretiredAuditorIds(db, today)
    .leftJoin('account', 'account.officialId', 'official.id')
    .select('account.id as accountId'),
)

const unclearedNotes = cachedQuery((db: Reader, {rows}: {rows: SqlCondition}) =>
  db
    .selectFrom('engagement')
    .innerJoin('workingPaper', 'workingPaper.engagementId', 'engagement.id')
    .innerJoin('reviewNote', 'reviewNote.paperId', 'workingPaper.id')
    .select(['reviewNote.id', 'paperId', 'notedBy', 'notedAt', 'answeredAt', 'reviewNote.engagementId'])
    .select(['workingPaper.reference', 'workingPaper.title', 'hands', 'engagement.title as engagementTitle'])
    .where('engagement.state', 'not in', endedStates)
    .where('clearedAt', 'is', null)
    .where(rows)
    .orderBy('reviewNote.id'),
)

/** Lists the uncleared review notes of open engagements. */
export const listUnclearedReviewNotes = ({db, ability}: AuditorTaskContext) =>
  unclearedNotes(db, {rows: visible(ability, 'read', 'WorkingPaper', 'workingPaper')})

const latestAnswers = cachedQuery((db: Reader, {rows}: {rows: SqlCondition}) =>
  db
    .selectFrom('finding')
    .innerJoin('findingResponse as answer', 'answer.findingId', 'finding.id')
    .leftJoin('engagement', 'engagement.id', 'finding.engagementId')
    .select(['finding.id', 'finding.title', 'finding.source', 'engagement.title as engagementTitle'])
    .select(['finding.engagementId', 'answer.stance', 'answer.confirmedOn'])
    .where(rows)
    .where('finding.state', 'in', openFindingStates)
    .where('answer.confirmedOn', 'is not', null)
    .where('answer.repliedOn', 'is', null)
    .where((where) =>
      where.and([
        where.or([
          where('answer.stance', '<>', 'agree'),
          where.and([
            where('finding.state', '=', 'responded'),
            where.or([
              where('engagement.reportSubmittedOn', 'is', null),
              where('answer.confirmedOn', '>', where.ref('engagement.reportSubmittedOn')),
            ]),
          ]),
        ]),
        where.not(
          where.exists(
            where
              .selectFrom('findingResponse as later')
              .select('later.id')
              .whereRef('later.findingId', '=', 'finding.id')
              .whereRef('later.id', '>', 'answer.id')
              .where('later.confirmedOn', 'is not', null),
          ),
        ),
      ]),
    )
    .orderBy('answer.id'),
)

/**
 * Lists the agency responses to open findings that await the auditors, taking only the latest response to each finding.
 * If the agency objected, the response is listed until the auditors reply. If it agreed, the response is listed until
 * the finding is followed up or reported to the governor. The query does not filter by the auditor's teams, because
 * that would also scan their closed findings.
 */
export const listPendingAgencyResponses = ({db, ability}: AuditorTaskContext) =>
  latestAnswers(db, {rows: visible(ability, 'follow-up', 'Finding', 'finding')})

const proposedEditions = cachedQuery(
  (db: Reader, {rows, issued, accountId}: {rows: SqlCondition; issued: SqlCondition; accountId: string}) =>
    db
      .selectFrom('findingEdition')
      .innerJoin('finding', 'finding.id', 'findingEdition.findingId')
      .innerJoin('engagement', 'engagement.id', 'finding.engagementId')
      .select([
        'findingEdition.id',
        'findingEdition.kind',
        'findingEdition.findingId',
        'proposedOn',
        'finding.title',
        'engagement.title as engagementTitle',
      ])
      .where('findingEdition.state', '=', 'proposed')
      .where('finding.state', 'in', openFindingStates)
      .where(rows)
      .where((where) =>
        where.or([
          issued,
          where.and([where('proposedBy', '<>', accountId), where('engagement.reportDecidedOn', 'is', null)]),
        ]),
      )
      .orderBy('findingEdition.id'),
)

/**
 * Lists the proposed amendments and withdrawals of findings, which a second person must confirm. The chief audit
 * executive sees all proposals. Any other auditor sees only the proposals that this auditor may confirm.
 */
export const listProposedFindingChanges = ({db, ability, accountId}: AuditorTaskContext) =>
  proposedEditions(db, {
    rows: visible(ability, 'draft', 'Finding', 'finding'),
    issued: visible(ability, 'issue', 'Finding', 'finding'),
    accountId,
  })

const engagementsWithDrafts = cachedQuery((db: Reader, {rows}: {rows: SqlCondition}) =>
  db
    .selectFrom('finding')
    .innerJoin('engagement', 'engagement.id', 'finding.engagementId')
    .select(['engagement.id', 'engagement.title'])
    .distinct()
    .where('finding.state', '=', 'draft')
    .where('engagement.state', 'in', ['response', 'final-report', 'follow-up'])
    .where(rows)
    .orderBy('engagement.id'),
)

/** Lists the engagements whose draft report has gone out, but which have findings that no letter has sent yet. */
export const listEngagementsWithUnsentFindings = ({db, ability}: AuditorTaskContext) =>
  engagementsWithDrafts(db, {rows: visible(ability, 'issue', 'Finding', 'finding')})
