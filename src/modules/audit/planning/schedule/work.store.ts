// Queries for a year's schedulable work (open engagements, and plan items without an engagement) and for the hours
// worked.

import {type Ability, type Reader, visible, withEvents} from '#core'
import {readJson} from '#lib'
import type {Day} from '#thai'
import {agencyColumns, withAgencyName} from '../../agency.store.ts'
import {loadRoundAgencyIds} from '../../fieldwork/agency/engagement-agency.store.ts'
import {formatAgenciesBriefly} from '../../fieldwork/agency/engagement-agency.ts'
import {listUnopenedPlanItems} from '../../fieldwork/engagement/engagement-list.store.ts'
import {listPlanItemAgencyIds} from '../plan/annual-audit-plan.ts'
import {listApprovedPlanItems, type PlanItemRow} from '../plan/plan-item.store.ts'
import {listSchedulableEngagements} from './schedule.store.ts'

/**
 * Builds a query for the unit's open engagements up to `year`. Earlier years are included, because their engagements
 * can have slots in this year.
 */
const openEngagements = (db: Reader, ability: Ability, unitId: string, year: number) =>
  db
    .selectFrom('engagement')
    .where('engagement.unitId', '=', unitId)
    .where('engagement.fiscalYear', '<=', year)
    .where('engagement.state', 'not in', ['closed', 'cancelled'])
    .where(visible(ability, 'read', 'Engagement', 'engagement'))

const plannedValues = (item: PlanItemRow | undefined) => ({
  months: item ? readJson(item.months) : null,
  team: item ? readJson(item.auditors) : [],
  times: item?.times ?? 1,
  risk: item?.risk ?? null,
  isOrdered: Boolean(item?.orderedBy),
})

export type SchedulableWorkRow = Awaited<ReturnType<typeof listSchedulableWork>>[number]

/**
 * Lists a year's open engagements and unopened plan items. `team` holds the current members and the auditors named in
 * the plan, except those who have left the team.
 */
export async function listSchedulableWork(db: Reader, ability: Ability, unitId: string, year: number, today: Day) {
  const items = await listApprovedPlanItems(db, unitId, year)
  const unopened = new Set((await listUnopenedPlanItems(db, unitId, year)).map(({lineageId}) => lineageId))
  const toPlace = await listSchedulableEngagements(db, ability, unitId, year, today)
  const rounds = await loadRoundAgencyIds(db)
  const open = openEngagements(db, ability, unitId, year)
  const members = await open
    .innerJoin('engagementMember as member', 'member.engagementId', 'engagement.id')
    .select(['member.engagementId', 'member.officialId', 'member.toDay'])
    .execute()
  const engagements = await open
    .innerJoin('unit as agency', 'agency.id', 'engagement.agencyId')
    .leftJoin('unit as above', 'above.id', 'agency.parentId')
    .select(['engagement.id', 'engagement.title', 'engagement.kind', 'engagement.agencyId', ...agencyColumns])
    .select(['engagement.startedOn', 'engagement.planItemId', 'engagement.fiscalYear', 'engagement.specialDueOn'])
    .orderBy('engagement.id')
    .execute()
  return [
    ...engagements.map(withAgencyName).map(({planItemId, ...row}) => {
      const planned = plannedValues(items.find(({lineageId}) => lineageId === (planItemId ?? row.id)))
      const own = members.filter(({engagementId}) => engagementId === row.id)
      const days = toPlace.find(({id}) => id === row.id)
      return {
        ...row,
        ...planned,
        agencyIds: rounds.get(row.id) ?? [row.agencyId],
        agencyName: formatAgenciesBriefly(row.agencyName, (rounds.get(row.id)?.length ?? 1) - 1),
        unitId,
        what: `engagement.${row.id}`,
        unplaced: days ? days.personDays - days.placed : 0,
        isOrdered: planned.isOrdered || (planItemId === null && row.kind !== 'consulting'),
        team: [
          ...own.filter(({toDay}) => toDay === null || toDay > today).map(({officialId}) => officialId),
          ...planned.team.filter((id) => !own.some(({officialId}) => officialId === id)),
        ],
      }
    }),
    ...items
      .filter(({lineageId}) => unopened.has(lineageId))
      .map((item) => ({
        ...plannedValues(item),
        id: item.lineageId,
        title: item.what,
        kind: item.kind,
        agencyId: item.agencyId,
        agencyIds: listPlanItemAgencyIds(item),
        agencyName: formatAgenciesBriefly(item.agencyName, item.agencies.length - 1),
        startedOn: null,
        fiscalYear: year,
        unitId,
        what: `item.${item.lineageId}`,
        unplaced: item.personDays,
      })),
  ]
}

export const workHours = withEvents('workHours', {
  subject: 'Engagement',
  of: 'engagementId',
  event: 'audit.hours',
  own: ['recordedAt', 'recordedByName'],
  as: {officialId: 'auditorId', what: 'workDone'},
  // The event records hours instead of minutes, and spread hours have an event for their total.
  unlogged: ['minutes', 'isSpread'],
})

/** The minutes somebody worked on a day, on all engagements together. */
export async function sumMinutesWorkedOn(db: Reader, officialId: string, day: Day): Promise<number> {
  const {minutes} = await db
    .selectFrom('workHours')
    .select(({fn}) => fn.sum<number>('minutes').as('minutes'))
    .where('officialId', '=', officialId)
    .where('workedOn', '=', day)
    .executeTakeFirstOrThrow()
  return Number(minutes ?? 0)
}
