import type {Reader} from '#core'
import {holidayCalendar} from '#services/settings'
import type {Day} from '#thai'
import {compareLeadFirst, type EngagementWithRelatedRecords} from '../../fieldwork/engagement/read-engagement.ts'
import type {AuditorWork, TeamWork} from './actual-days.ts'
import {listAuditorAbsences} from './schedule.store.ts'

/**
 * Loads the schedule, absences and hours of an engagement's team, with the lead first. Somebody who left the team before
 * the fieldwork is included only if they have scheduled or stated days. Fieldwork that has not ended runs until today.
 */
export async function loadTeamWork(
  db: Reader,
  {engagement, small}: EngagementWithRelatedRecords,
  today: Day,
): Promise<TeamWork> {
  const toDay = engagement.fieldworkEndedOn ?? engagement.reportSubmittedOn ?? today
  const period = {fromDay: engagement.startedOn ?? toDay, toDay}
  const members = Map.groupBy(small.member.toSorted(compareLeadFirst), ({who}) => who!)
  const ids = [...members.keys()]
  const absences = await listAuditorAbsences(db, ids, period)
  const hours = await db
    .selectFrom('workHours')
    .select(['id', 'engagementId', 'officialId', 'workedOn', 'minutes', 'isSpread'])
    .where('officialId', 'in', ['', ...ids])
    .where(({or, eb, between}) =>
      or([eb('engagementId', '=', engagement.id), between('workedOn', period.fromDay, toDay)]),
    )
    .orderBy('id')
    .execute()
  const auditors = [...members].map(([id, memberships]): AuditorWork => {
    const own = hours.filter(({officialId}) => officialId === id)
    const here = own.filter(({engagementId}) => engagementId === engagement.id)
    return {
      id,
      name: memberships[0]?.whoName ?? '',
      memberships: memberships.map((it) => ({fromDay: it.fromDay!, toDay: it.toDay ?? today})),
      slots: small.slot
        .filter(({who}) => who === id)
        .map((it) => ({fromDay: it.fromDay!, toDay: it.toDay!, personDays: Number(it.amount)})),
      absences: absences.filter(({officialId}) => officialId === id),
      recorded: here.filter(({isSpread}) => !isSpread),
      spread: here.filter(({isSpread}) => isSpread),
      elsewhere: own.filter(({engagementId}) => engagementId !== engagement.id),
    }
  })
  const tookPart = ({memberships, slots, spread}: AuditorWork) =>
    slots.length + spread.length > 0 || memberships.some((it) => it.toDay >= period.fromDay)
  return {period, calendar: await holidayCalendar(db), auditors: auditors.filter(tookPart)}
}
