// The dates, days and lead auditor of listed engagements. The list reads them only for the columns that need them.
import {type Reader, readInBatches} from '#core'
import {withNamesOnDate} from '#modules/personnel'
import {type Day, fullName} from '#thai'
import {slotCounts} from '../../planning/schedule/superseded.store.ts'
import {stepDateColumns} from './engagement.ts'

function selectDetails(db: Reader, ids: string[], today: Day) {
  const slots = db.selectFrom('engagementSlot').where(slotCounts(db, 'engagementSlot', today))
  return db
    .selectFrom('engagement')
    .select(['id', 'planItemId', 'personDays', 'specialDueOn', 'closedOn', ...stepDateColumns])
    .select(({ref, selectFrom}) => {
      const own = slots.where('engagementSlot.engagementId', '=', ref('engagement.id'))
      return [
        own.select(({fn}) => fn.min<Day | null>('fromDay').as('day')).as('scheduledFrom'),
        own.select(({fn}) => fn.max<Day | null>('toDay').as('day')).as('scheduledTo'),
        selectFrom('workHours')
          .select(({fn}) => fn.sum<number | string | null>('minutes').as('minutes'))
          .whereRef('workHours.engagementId', '=', 'engagement.id')
          .as('minutes'),
      ]
    })
    .where('id', 'in', ids)
}

/** @param namesOn the date on which the lead auditors are named */
export async function loadEngagementDetails(db: Reader, ids: string[], today: Day, namesOn: Day) {
  const leads = await readInBatches(ids, (some) =>
    db
      .selectFrom('engagementMember')
      .innerJoin('official', 'official.id', 'engagementMember.officialId')
      .select(['engagementId', 'officialId', 'official.title', 'firstName', 'surname'])
      .where('engagementId', 'in', some)
      .where('role', '=', 'lead')
      .orderBy('fromDay')
      .orderBy('engagementMember.id'),
  )
  const named = await withNamesOnDate(db, leads, namesOn, ({officialId}) => officialId)
  const latestLeads = new Map(named.map((lead) => [lead.engagementId, fullName(lead)]))
  const rows = await readInBatches(ids, (some) => selectDetails(db, some, today))
  return rows.map((row) => ({...row, lead: latestLeads.get(row.id) ?? null}))
}

export type EngagementDetails = Awaited<ReturnType<typeof loadEngagementDetails>>[number]
