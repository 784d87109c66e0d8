import {type Reader, withEvents} from '#core'
import type {Day} from '#thai'

export const workHours = withEvents('workHours', {
  subject: 'Engagement',
  of: 'engagementId',
  event: 'audit.hours',
  own: ['recordedAt', 'recordedByName'],
  as: {officialId: 'auditorId', what: 'workDone'},
  // told in hours
  unlogged: ['minutes'],
})

/** The minutes somebody worked on a day, on all engagements together. */
export async function minutesOn(db: Reader, officialId: string, day: Day): Promise<number> {
  const {minutes} = await db
    .selectFrom('workHours')
    .select(({fn}) => fn.sum<number>('minutes').as('minutes'))
    .where('officialId', '=', officialId)
    .where('workedOn', '=', day)
    .executeTakeFirstOrThrow()
  return Number(minutes ?? 0)
}
