// Queries for the work that is assigned to an auditor. They do not check permissions.

import type {Reader} from '#core'
import {type Day, fiscalYearOf} from '#thai'
import {unfinishedFieldworkStates} from '../planning/schedule/schedule.store.ts'
import {slotCounts} from '../planning/schedule/superseded.store.ts'
import {selectUnfinishedProcedures} from '../tasks/tasks.store.ts'

const columns = [
  'engagement.id as engagementId',
  'engagement.unitId',
  'engagement.title',
  'engagement.number',
  'engagement.fiscalYear',
] as const

const selectActiveEngagements = (db: Reader) =>
  db
    .selectFrom('engagement')
    .select(columns)
    .where('engagement.state', 'not in', ['closed', 'cancelled'])
    .orderBy('engagement.id')

export const selectAuditorMemberships = (db: Reader, officialId: string) =>
  selectActiveEngagements(db)
    .innerJoin('engagementMember as member', 'member.engagementId', 'engagement.id')
    .select('member.role')
    .where('member.officialId', '=', officialId)

/**
 * Lists an auditor's team memberships that last until `day` or later. A membership that was ended on its first day is
 * excluded.
 */
export const listAuditorMembershipsFrom = (db: Reader, officialId: string, day: Day) =>
  selectAuditorMemberships(db, officialId)
    .where((eb) =>
      eb.or([eb('toDay', 'is', null), eb.and([eb('toDay', '>=', day), eb('toDay', '>', eb.ref('fromDay'))])]),
    )
    .execute()

export const listRemainingAuditorSlots = (db: Reader, officialId: string, day: Day) =>
  selectActiveEngagements(db)
    .innerJoin('engagementSlot as slot', 'slot.engagementId', 'engagement.id')
    .select(['slot.id', 'slot.fromDay', 'slot.toDay'])
    .where('engagement.state', 'in', unfinishedFieldworkStates)
    .where('slot.officialId', '=', officialId)
    .where('slot.toDay', '>=', day)
    .where(slotCounts(db, 'slot', null))
    .orderBy('slot.fromDay')
    .execute()

export const listAssignedProcedures = (db: Reader, officialId: string) =>
  selectUnfinishedProcedures(db)
    .select([...columns, 'auditProcedure.id', 'subject'])
    .where('auditProcedure.officialId', '=', officialId)
    .orderBy('engagement.id')
    .orderBy('position')
    .execute()

export const listUnexpiredPeerReviewAssignments = (db: Reader, accountId: string, day: Day) =>
  selectActiveEngagements(db)
    .innerJoin('engagementPeer as peer', 'peer.engagementId', 'engagement.id')
    .select('peer.id')
    .where('peer.accountId', '=', accountId)
    .where('peer.reason', 'is', null)
    .where((eb) => eb.or([eb('toDay', 'is', null), eb('toDay', '>=', day)]))
    .execute()

export const listAssignedTortCases = (db: Reader, officialId: string) =>
  db
    .selectFrom('tortCase')
    .innerJoin('finding', 'finding.id', 'tortCase.findingId')
    .selectAll('tortCase')
    .select('finding.title')
    .where('tortCase.auditorId', '=', officialId)
    .where('tortCase.closedOn', 'is', null)
    .orderBy('tortCase.id')
    .execute()

const selectAuditorPlanItems = (db: Reader, officialId: string, day?: Day) =>
  db
    .selectFrom('annualAuditPlan as plan')
    .innerJoin('planEdition as edition', 'edition.planId', 'plan.id')
    .innerJoin('planItem as item', 'item.editionId', 'edition.id')
    .select(['item.id', 'item.lineageId', 'item.what', 'item.months', 'item.auditors'])
    .select(['edition.planId', 'plan.unitId', 'plan.fiscalYear'])
    .where('plan.fiscalYear', '>=', day ? fiscalYearOf(day) : 0)
    .where('item.auditors', 'like', `%"${officialId}"%`)
    .orderBy('plan.fiscalYear')
    .orderBy('item.position')

export const listAuditorDraftPlanItems = (db: Reader, officialId: string, day: Day) =>
  selectAuditorPlanItems(db, officialId, day).where('edition.state', '=', 'draft').execute()

/**
 * Lists the plan items that name the auditor and have an active engagement. Searches every edition, because the plan
 * may have been amended since the handover.
 */
export const listAuditorPlanItemsWithEngagement = (db: Reader, officialId: string) =>
  selectAuditorPlanItems(db, officialId)
    .innerJoin('engagement', (join) =>
      join.on((is) => is(is.fn.coalesce('engagement.planItemId', 'engagement.id'), '=', is.ref('item.lineageId'))),
    )
    .select('engagement.id as engagementId')
    .where('engagement.state', 'not in', ['closed', 'cancelled'])
    .execute()

/** Lists the items of the approved plan that name the auditor, have no team yet and were not cancelled. */
export const listAuditorItemsWithoutTeam = (db: Reader, officialId: string, day: Day) =>
  selectAuditorPlanItems(db, officialId, day)
    .leftJoin('engagement', (join) =>
      join.on((is) => is(is.fn.coalesce('engagement.planItemId', 'engagement.id'), '=', is.ref('item.lineageId'))),
    )
    .leftJoin('engagementMember as member', 'member.engagementId', 'engagement.id')
    .select('engagement.id as engagementId')
    .where('edition.state', '=', 'approved')
    .where('member.id', 'is', null)
    .where((eb) => eb.or([eb('engagement.id', 'is', null), eb('engagement.state', '=', 'planned')]))
    .execute()
