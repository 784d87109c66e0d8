import type {Reader} from '#core'
import {holidayCalendar} from '#services/settings'
import type {Day} from '#thai'
import {approvedItem} from '../../planning/plan/annual-audit-plan.store.ts'
import {monthsOfYear} from '../../planning/schedule/working-time.ts'
import type {EngagementTable} from '../engagement/tables.ts'
import {isOnFrom} from '../team/team.ts'
import {type Period, periodOf} from './due-days.ts'

/** The working days that an engagement has left. Null once its fieldwork has ended. */
export async function periodLeft(db: Reader, engagement: EngagementTable, today: Day): Promise<Period | null> {
  const {id, fiscalYear, planItemId, personDays, fieldworkEndedOn} = engagement
  if (fieldworkEndedOn !== null) return null
  const slots = await db
    .selectFrom('engagementSlot')
    .select(['fromDay', 'toDay'])
    .where('engagementId', '=', id)
    .execute()
  const members = await db.selectFrom('engagementMember').select('toDay').where('engagementId', '=', id).execute()
  const planned = planItemId === null ? undefined : await approvedItem(db, planItemId)
  const chosen = JSON.parse(planned?.item.months ?? '[]') as number[]
  const months = monthsOfYear(fiscalYear).filter(({month}) => chosen.includes(month))
  const auditors = members.filter((each) => isOnFrom(each, today)).length
  return periodOf({slots, months, personDays, auditors}, today, await holidayCalendar(db))
}
