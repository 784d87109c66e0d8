import {type Ability, can, type Translate} from '#core'
import type {ResponsibilityKind} from '#services/handover'
import {formatDay} from '#thai'
import {programmePath} from './fieldwork/programme/procedure.ts'
import {teamPath} from './fieldwork/team/team.ts'
import {tortPath} from './follow-up/tort/tort.ts'
import * as act from './handover/handover.actions.ts'
import * as store from './handover/handover.store.ts'
import {planPath} from './planning/plan/annual-audit-plan.ts'
import {firstPlannedMonth, parsePlanItemMonthsAndAuditors} from './planning/plan/plan-staff.store.ts'
import {slotPath} from './planning/schedule/slot.ts'

const engagementPermissions = ({engagementId: id, unitId}: {engagementId: string | null; unitId: string}) => ({
  mayRead: (ability: Ability) => can(ability, 'read', 'Engagement', {id, unitId}),
  mayPass: (ability: Ability) => can(ability, 'lead', 'Engagement', {id, unitId}),
})

const engagementLabel = (row: {number: number; fiscalYear: number; title: string}) =>
  `${row.number}/${row.fiscalYear} ${row.title}`

const auditTeam: ResponsibilityKind = {
  label: 'auditHandover.team',
  columns: ['engagement_member.official_id'],
  dated: true,
  mayLapse: true,
  async of(db, {officialId}, day, t) {
    const places = Map.groupBy(
      await store.listAuditorMembershipsFrom(db, officialId, day),
      ({engagementId}) => engagementId,
    )
    return [...places].map(([id, rows]) => {
      const row = rows.find(({role}) => role === 'lead') ?? rows[0]!
      return {
        id,
        label: `${engagementLabel(row)} · ${t(`team.role.${row.role}`)}`,
        href: teamPath(id),
        ...engagementPermissions(row),
      }
    })
  },
  pass: act.handOverTeamMembership,
  back: {
    of: async (db, {officialId}) =>
      (await store.selectAuditorMemberships(db, officialId).execute()).map((row) => ({
        id: row.engagementId,
        label: engagementLabel(row),
        href: teamPath(row.engagementId),
        ...engagementPermissions(row),
      })),
    pass: (tx, passing) => act.restoreTeamMembership(tx, passing),
  },
}

const auditDays: ResponsibilityKind = {
  label: 'auditHandover.days',
  columns: ['engagement_slot.official_id'],
  dated: true,
  mayLapse: true,
  of: async (db, {officialId}, day, t) =>
    (await store.listRemainingAuditorSlots(db, officialId, day)).map(({id, fromDay, toDay, ...row}) => ({
      id,
      label: t('auditHandover.daysOf', {title: engagementLabel(row), fromDay: fromDay < day ? day : fromDay, toDay}),
      continues: (label) =>
        label.startsWith(engagementLabel(row)) && label.endsWith(` ${formatDay(toDay, 'th', 'short')}`),
      href: slotPath(id),
      ...engagementPermissions(row),
    })),
  pass: act.handOverScheduleSlot,
}

const auditProcedure: ResponsibilityKind = {
  label: 'auditHandover.procedures',
  columns: ['audit_procedure.official_id'],
  of: async (db, {officialId}) =>
    (await store.listAssignedProcedures(db, officialId)).map((row) => ({
      id: row.id,
      label: `${row.subject} · ${engagementLabel(row)}`,
      href: `${programmePath(row.engagementId)}#procedure-${row.id}`,
      ...engagementPermissions(row),
    })),
  pass: act.handOverProcedure,
}

const draftAudit: ResponsibilityKind = {
  label: 'auditHandover.draftItems',
  columns: ['plan_item.auditors'],
  dated: true,
  of: async (db, {officialId}, day, t) =>
    (await store.listAuditorDraftPlanItems(db, officialId, day))
      .filter(
        (row) => day <= (firstPlannedMonth(row.fiscalYear, parsePlanItemMonthsAndAuditors(row).months)?.toDay ?? day),
      )
      .map(({id, what, planId, unitId, fiscalYear}) => ({
        id,
        label: `${what} · ${t('date.fy', {year: fiscalYear})}`,
        href: `${planPath(planId)}#items`,
        mayRead: (ability) => can(ability, 'inspect', 'AnnualAuditPlan', {unitId}),
        mayPass: (ability) => can(ability, 'draft', 'AnnualAuditPlan', {unitId}),
      })),
  pass: act.handOverDraftPlanItem,
}

const toPlannedItemResponsibility = (
  row: Awaited<ReturnType<typeof store.listAuditorItemsWithoutTeam>>[number],
  t: Translate,
) => ({
  id: row.id,
  label: `${row.what} · ${t('date.fy', {year: row.fiscalYear})}`,
  href: `${planPath(row.planId)}#items`,
  ...engagementPermissions(row),
})

const plannedAudit: ResponsibilityKind = {
  label: 'auditHandover.plannedItems',
  columns: ['plan_item.auditors'],
  of: async (db, {officialId}, day, t) =>
    (await store.listAuditorItemsWithoutTeam(db, officialId, day)).map((row) => toPlannedItemResponsibility(row, t)),
  pass: act.handOverApprovedPlanItem,
  back: {
    of: async (db, {officialId}, t) =>
      (await store.listAuditorPlanItemsWithEngagement(db, officialId)).map((row) =>
        toPlannedItemResponsibility(row, t),
      ),
    pass: act.restoreApprovedPlanItem,
  },
}

/**
 * An external peer reviewer's assignments. They have no automatic handover, because a reviewer is appointed on the team
 * page, with an office and a period.
 */
const peerReview: ResponsibilityKind = {
  label: 'auditHandover.peerReviews',
  columns: ['engagement_peer.account_id'],
  of: async (db, {accountId}, day) =>
    (await store.listUnexpiredPeerReviewAssignments(db, accountId ?? '', day)).map((row) => ({
      id: row.id,
      label: engagementLabel(row),
      href: teamPath(row.engagementId),
      ...engagementPermissions(row),
    })),
}

const tortCase: ResponsibilityKind = {
  label: 'tort.one',
  columns: ['tort_case.auditor_id'],
  of: async (db, {officialId}) =>
    (await store.listAssignedTortCases(db, officialId)).map((row) => ({
      id: row.id,
      label: row.title,
      href: tortPath(row.findingId),
      mayRead: (ability) => can(ability, 'confide', 'TortCase', row),
      mayPass: (ability) => can(ability, 'settle', 'TortCase', row),
      secret: true,
    })),
  pass: act.handOverTortToSuccessor,
}

export const responsibilities = {auditTeam, auditDays, auditProcedure, draftAudit, plannedAudit, peerReview, tortCase}
