import {type Ability, can} from '#core'
import type {ResponsibilityKind} from '#services/handover'
import {formatDay} from '#thai'
import {programmePath} from './fieldwork/programme/procedure.ts'
import {teamPath} from './fieldwork/team/team.ts'
import {tortPath} from './follow-up/tort/tort.ts'
import * as act from './handover/handover.actions.ts'
import * as store from './handover/handover.store.ts'
import {planPath} from './planning/plan/annual-audit-plan.ts'
import {firstMonthOf, listsOf} from './planning/plan/plan-staff.store.ts'
import {slotPath} from './planning/schedule/slot.ts'

const ofEngagement = ({engagementId: id, unitId}: {engagementId: string | null; unitId: string}) => ({
  mayRead: (ability: Ability) => can(ability, 'read', 'Engagement', {id, unitId}),
  mayPass: (ability: Ability) => can(ability, 'lead', 'Engagement', {id, unitId}),
})

const nameOf = (row: {number: number; fiscalYear: number; title: string}) =>
  `${row.number}/${row.fiscalYear} ${row.title}`

const auditTeam: ResponsibilityKind = {
  label: 'auditHandover.team',
  columns: ['engagement_member.official_id'],
  dated: true,
  mayLapse: true,
  async of(db, {officialId}, day, t) {
    const places = Map.groupBy(await store.placesFrom(db, officialId, day), ({engagementId}) => engagementId)
    return [...places].map(([id, rows]) => {
      const row = rows.find(({role}) => role === 'lead') ?? rows[0]!
      return {id, label: `${nameOf(row)} · ${t(`team.role.${row.role}`)}`, href: teamPath(id), ...ofEngagement(row)}
    })
  },
  pass: act.passPlace,
  back: {
    of: async (db, {officialId}) =>
      (await store.placesOf(db, officialId).execute()).map((row) => ({
        id: row.engagementId,
        label: nameOf(row),
        href: teamPath(row.engagementId),
        ...ofEngagement(row),
      })),
    pass: (tx, passing) => act.returnPlace(tx, passing),
  },
}

const auditDays: ResponsibilityKind = {
  label: 'auditHandover.days',
  columns: ['engagement_slot.official_id'],
  dated: true,
  mayLapse: true,
  of: async (db, {officialId}, day, t) =>
    (await store.slotsFrom(db, officialId, day)).map(({id, fromDay, toDay, ...row}) => ({
      id,
      label: t('auditHandover.daysOf', {title: nameOf(row), fromDay: fromDay < day ? day : fromDay, toDay}),
      continues: (label) => label.startsWith(nameOf(row)) && label.endsWith(` ${formatDay(toDay, 'th', 'short')}`),
      href: slotPath(id),
      ...ofEngagement(row),
    })),
  pass: act.passSlot,
}

const auditProcedure: ResponsibilityKind = {
  label: 'auditHandover.procedures',
  columns: ['audit_procedure.official_id'],
  of: async (db, {officialId}) =>
    (await store.proceduresOf(db, officialId)).map((row) => ({
      id: row.id,
      label: `${row.subject} · ${nameOf(row)}`,
      href: `${programmePath(row.engagementId)}#procedure-${row.id}`,
      ...ofEngagement(row),
    })),
  pass: act.passProcedure,
}

const draftAudit: ResponsibilityKind = {
  label: 'auditHandover.draftItems',
  columns: ['plan_item.auditors'],
  dated: true,
  of: async (db, {officialId}, day) =>
    (await store.draftItemsOf(db, officialId, day))
      .filter((row) => day <= (firstMonthOf(row.fiscalYear, listsOf(row).months)?.toDay ?? day))
      .map(({id, what, planId, unitId, fiscalYear}) => ({
        id,
        label: `${what} · ${fiscalYear}`,
        href: `${planPath(planId)}#items`,
        mayRead: (ability) => can(ability, 'inspect', 'AnnualAuditPlan', {unitId}),
        mayPass: (ability) => can(ability, 'draft', 'AnnualAuditPlan', {unitId}),
      })),
  pass: act.passDraftItem,
}

const ofPlannedItem = (row: Awaited<ReturnType<typeof store.plannedItemsOf>>[number]) => ({
  id: row.id,
  label: `${row.what} · ${row.fiscalYear}`,
  href: `${planPath(row.planId)}#items`,
  ...ofEngagement(row),
})

const plannedAudit: ResponsibilityKind = {
  label: 'auditHandover.plannedItems',
  columns: ['plan_item.auditors'],
  of: async (db, {officialId}, day) => (await store.plannedItemsOf(db, officialId, day)).map(ofPlannedItem),
  pass: act.passPlannedItem,
  back: {
    of: async (db, {officialId}) => (await store.openedItemsOf(db, officialId)).map(ofPlannedItem),
    pass: act.returnPlannedItem,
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
    (await store.peerReviewsFrom(db, accountId ?? '', day)).map((row) => ({
      id: row.id,
      label: nameOf(row),
      href: teamPath(row.engagementId),
      ...ofEngagement(row),
    })),
}

const tortCase: ResponsibilityKind = {
  label: 'tort.one',
  columns: ['tort_case.auditor_id'],
  of: async (db, {officialId}) =>
    (await store.tortsInChargeOf(db, officialId)).map((row) => ({
      id: row.id,
      label: row.title,
      href: tortPath(row.findingId),
      mayRead: (ability) => can(ability, 'confide', 'TortCase', row),
      mayPass: (ability) => can(ability, 'settle', 'TortCase', row),
      secret: true,
    })),
  pass: act.passTort,
}

export const responsibilities = {auditTeam, auditDays, auditProcedure, draftAudit, plannedAudit, peerReview, tortCase}
