// The scheduled and recorded days of each auditor on each engagement.
import {type Ability, type Reader, readInBatches, visible} from '#core'
import {withNamesOnDate} from '#modules/personnel'
import {type Day, fiscalYearEnd, fullName} from '#thai'
import {minutesToPersonDays} from '../../planning/schedule/quarters.ts'
import {slotCounts} from '../../planning/schedule/superseded.store.ts'
import type {EngagementFilter} from '../engagement/engagement-list.store.ts'

type Assignment = {engagementId: string; officialId: string}

const keyOf = ({engagementId, officialId}: Assignment) => `${engagementId}-${officialId}`

const toAmounts = (rows: readonly (Assignment & {amount: number | string | bigint})[]) =>
  new Map(rows.map((row) => [keyOf(row), Number(row.amount)]))

/** Lists everybody who is on an engagement's team, or has days on it. The latest engagement comes first. */
export async function listAuditorDays(db: Reader, ability: Ability, {year, isAllYears}: EngagementFilter, today: Day) {
  const readable = db
    .selectFrom('engagement')
    .where(visible(ability, 'read', 'Engagement', 'engagement'))
    .$if(!isAllYears, (query) => query.where('fiscalYear', '=', year))
  const ids = readable.select('engagement.id')
  const [engagements, members, slots, hours] = await Promise.all([
    readable.select(['id', 'title', 'number', 'fiscalYear', 'kind', 'state']).orderBy('id', 'desc').execute(),
    db
      .selectFrom('engagementMember')
      .select(['engagementId', 'officialId'])
      .where('engagementId', 'in', ids)
      .where('toDay', 'is', null)
      .orderBy('role')
      .orderBy('id')
      .execute(),
    db
      .selectFrom('engagementSlot')
      .select(({fn}) => ['engagementId', 'officialId', fn.sum('personDays').as('amount')])
      .where('engagementId', 'in', ids)
      .where(slotCounts(db, 'engagementSlot', today))
      .groupBy(['engagementId', 'officialId'])
      .orderBy('officialId')
      .execute(),
    db
      .selectFrom('workHours')
      .select(({fn}) => ['engagementId', 'officialId', fn.sum('minutes').as('amount')])
      .where('engagementId', 'in', ids)
      .groupBy(['engagementId', 'officialId'])
      .orderBy('officialId')
      .execute(),
  ])
  const assignments = [...new Map([...members, ...slots, ...hours].map((row) => [keyOf(row), row])).values()]
  const officials = await readInBatches(new Set(assignments.map(({officialId}) => officialId)), (some) =>
    db.selectFrom('official').select(['id', 'title', 'firstName', 'surname']).where('id', 'in', some),
  )
  const named = await withNamesOnDate(db, officials, fiscalYearEnd(year), ({id}) => id)
  const planned = toAmounts(slots)
  const worked = toAmounts(hours)
  const teams = Map.groupBy(assignments, ({engagementId}) => engagementId)
  return {
    names: new Map(named.map((official) => [official.id, fullName(official)])),
    rows: engagements.flatMap((engagement) =>
      (teams.get(engagement.id) ?? []).map(({engagementId, officialId}) => {
        const id = keyOf({engagementId, officialId})
        const minutes = worked.get(id)
        const actualDays = minutes === undefined ? null : minutesToPersonDays(minutes)
        return {...engagement, id, engagementId, officialId, plannedDays: planned.get(id) ?? null, actualDays}
      }),
    ),
  }
}

export type AuditorDays = Awaited<ReturnType<typeof listAuditorDays>>['rows'][number]
