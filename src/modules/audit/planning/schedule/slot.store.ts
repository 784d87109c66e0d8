import {type Ability, lockRow, type Reader, visible, type Writer, withEvents} from '#core'
import {withNamesOnDate} from '#modules/personnel'
import {addDays, addMonths, type Day, fullName} from '#thai'
import {agencyColumns, engagementAgencyColumns, loadAgencyNamesAsOf, withAgencyName} from '../../agency.store.ts'
import {listAuditedAgencies, loadRoundAgencyIds} from '../../fieldwork/agency/engagement-agency.store.ts'
import {findVisitSpan} from '../../fieldwork/agency/engagement-agency.ts'
import type {EngagementMemberTable, EngagementTable} from '../../fieldwork/engagement/tables.ts'
import {trimSlotsAtDeparture} from '../../fieldwork/team/departure.store.ts'
import {slotCounts} from './superseded.store.ts'
import {type DateSpan, intersectSpans} from './working-time.ts'

export const engagementSlots = withEvents('engagementSlot', {
  subject: 'Engagement',
  of: 'engagementId',
  event: 'audit.engagement',
  // These columns are left out of the changes logged in the audit trail. The event records the auditor's name instead
  // of the ID, and has its own field for the reason and its own date.
  unlogged: ['officialId', 'reason', 'scheduledOn'],
})

/** The maximum length of a slot in days: from the start of its engagement's fiscal year to the end of the next. */
const maxSlotDays = 731

const selectSlotsWithNames = (db: Reader, today: Day) =>
  db
    .selectFrom('engagementSlot')
    .innerJoin('engagement', 'engagement.id', 'engagementSlot.engagementId')
    .innerJoin('official', 'official.id', 'engagementSlot.officialId')
    .innerJoin('unit as agency', 'agency.id', 'engagement.agencyId')
    .leftJoin('unit as above', 'above.id', 'agency.parentId')
    .selectAll('engagementSlot')
    .select(engagementAgencyColumns)
    .select(['engagement.title as work', 'engagement.state', 'engagement.number', 'engagement.fiscalYear'])
    .select([
      'engagement.unitId',
      'engagement.agencyId',
      'engagement.notifiedOn',
      'official.title',
      'official.firstName',
      'official.surname',
    ])
    .where('engagement.state', '<>', 'cancelled')
    .where(slotCounts(db, 'engagementSlot', today))

type Named<R> = Omit<R, 'work' | 'title' | 'firstName' | 'surname'> & {title: string; name: string}

/** Maps a joined row so that `title` is the engagement's title and `name` the auditor's full name. */
function toNamedSlot<R extends {work: string; title: string; firstName: string; surname: string}>(row: R): Named<R> {
  const {work, title, firstName, surname, ...rest} = row
  return {...rest, title: work, name: fullName({title, firstName, surname})}
}

export type SlotRow = Awaited<ReturnType<typeof listUnitSlots>>[number]

/**
 * Lists an audit unit's scheduled slots in a period, ordered by start date. Includes only engagements that the user may
 * read. A period that has ended shows the names of its last day.
 */
export async function listUnitSlots(
  db: Reader,
  ability: Ability,
  unitId: string,
  {fromDay, toDay}: DateSpan,
  today: Day,
) {
  const rows = await selectSlotsWithNames(db, today)
    .where('engagement.unitId', '=', unitId)
    .where(visible(ability, 'read', 'Engagement', 'engagement'))
    .where('engagementSlot.fromDay', '<=', toDay)
    .where('engagementSlot.fromDay', '>=', addDays(fromDay, -maxSlotDays))
    .where('engagementSlot.toDay', '>=', fromDay)
    .orderBy('engagementSlot.fromDay')
    .orderBy('engagementSlot.id')
    .execute()
  if (toDay >= today) return withRoundVisits(db, rows.map(withAgencyName).map(toNamedSlot))
  const agencies = await loadAgencyNamesAsOf(
    db,
    rows.map(({agencyId}) => agencyId),
    toDay,
  )
  const named = (await withNamesOnDate(db, rows, toDay, ({officialId}) => officialId))
    .map(withAgencyName)
    .map((row) => toNamedSlot({...row, agencyName: agencies.get(row.agencyId) ?? row.agencyName}))
  return withRoundVisits(db, named)
}

/** Gives each slot of a round the agencies that are visited in its period, and names them all. */
async function withRoundVisits<Slot extends DateSpan & {engagementId: string; agencyName: string}>(
  db: Reader,
  slots: Slot[],
): Promise<(Slot & {visits?: (DateSpan & {agencyName: string})[]})[]> {
  const rounds = await loadRoundAgencyIds(db)
  return Array.fromAsync(slots, async (slot) => {
    if (!rounds.has(slot.engagementId)) return slot
    const agencies = await listAuditedAgencies(db, slot.engagementId)
    const visits = agencies.flatMap(({agencyName, ...agency}) => {
      const span = intersectSpans(findVisitSpan(agency) ?? slot, slot)
      return span ? {agencyName, ...span} : []
    })
    return {
      ...slot,
      visits,
      agencyName: (visits.length > 0 ? visits : agencies).map(({agencyName}) => agencyName).join(', '),
    }
  })
}

export async function visibleSlot(db: Reader, ability: Ability, id: string, today: Day): Promise<SlotRow | undefined> {
  const row = await selectSlotsWithNames(db, today)
    .where('engagementSlot.id', '=', id)
    .where(visible(ability, 'read', 'Engagement', 'engagement'))
    .executeTakeFirst()
  return row && toNamedSlot(withAgencyName(row))
}

/** Lists an auditor's slots in a period, including slots of cancelled engagements. */
export async function listAuditorCalendarSlots(
  db: Reader,
  ability: Ability,
  officialId: string,
  days: {from: Day; to: Day},
  today: Day,
) {
  const rows = await db
    .selectFrom('engagementSlot')
    .innerJoin('engagement', 'engagement.id', 'engagementSlot.engagementId')
    .innerJoin('unit as agency', 'agency.id', 'engagement.agencyId')
    .leftJoin('unit as above', 'above.id', 'agency.parentId')
    .selectAll('engagementSlot')
    .select(['engagement.kind', 'engagement.state', 'engagement.fiscalYear', 'engagement.notifiedOn'])
    .select(['engagement.version as engagementVersion', 'engagement.unitId'])
    .select(agencyColumns)
    .where('engagementSlot.officialId', '=', officialId)
    .where(visible(ability, 'read', 'Engagement', 'engagement'))
    .where('engagementSlot.fromDay', '<=', days.to)
    .where('engagementSlot.toDay', '>=', days.from)
    .where(slotCounts(db, 'engagementSlot', today))
    .execute()
  return rows[0] ? trimSlotsAtDeparture(db, rows[0].unitId, await withRoundVisits(db, rows.map(withAgencyName))) : []
}

/** Locks an auditor's row, so that two concurrent requests cannot both book the same free days. */
export const lockAuditor = (db: Writer, officialId: string) =>
  lockRow(db, db.selectFrom('official').select('id').where('id', '=', officialId)).execute()

const selectEngagementSlots = (db: Reader, engagementId: string) =>
  db.selectFrom('engagementSlot').selectAll().where('engagementId', '=', engagementId).orderBy('fromDay').orderBy('id')

/** Lists an engagement's slots as stored, including superseded ones. */
export const listStoredSlots = (db: Reader, engagementId: string) => selectEngagementSlots(db, engagementId).execute()

/** Lists an engagement's slots, except superseded ones. */
export const listEngagementSlots = (
  db: Reader,
  {id, notifiedOn}: Pick<EngagementTable, 'id' | 'notifiedOn'>,
  today: Day,
) =>
  selectEngagementSlots(db, id)
    .where(slotCounts(db, 'engagementSlot', today, notifiedOn))
    .execute()

export const listSlotsTrimmedAtDeparture = async (db: Reader, engagement: EngagementTable, today: Day) =>
  trimSlotsAtDeparture(db, engagement.unitId, await listEngagementSlots(db, engagement, today))

/** The auditor's slots in a period. */
export const listAuditorSlotsInPeriod = (db: Reader, officialId: string, {fromDay, toDay}: DateSpan, today: Day) =>
  db
    .selectFrom('engagementSlot')
    .innerJoin('engagement', 'engagement.id', 'engagementSlot.engagementId')
    .selectAll('engagementSlot')
    .select('engagement.title')
    .where('engagement.state', '<>', 'cancelled')
    .where(slotCounts(db, 'engagementSlot', today))
    .where('engagementSlot.officialId', '=', officialId)
    .where('engagementSlot.fromDay', '<=', toDay)
    .where('engagementSlot.toDay', '>=', fromDay)
    .orderBy('engagementSlot.fromDay')
    .execute()

/** Lists an engagement's team members, except those who left the team before `day`. */
export const listTeamMembersFromDate = (db: Reader, engagementId: string, day: Day): Promise<EngagementMemberTable[]> =>
  db
    .selectFrom('engagementMember')
    .selectAll()
    .where('engagementId', '=', engagementId)
    .where((where) => where.or([where('toDay', 'is', null), where('toDay', '>=', day)]))
    .execute()

/**
 * Returns the last day of an auditor's cooling-off period for a unit, which is one year after leaving it. Returns null
 * if the auditor is still posted there.
 */
export async function findCoolingOffEnd(db: Reader, officialId: string, unitId: string): Promise<Day | null> {
  const postings = await db
    .selectFrom('officialPosting')
    .select(['unitId', 'validFrom'])
    .where('officialId', '=', officialId)
    .where('supersededAt', 'is', null)
    .orderBy('validFrom')
    .execute()
  const next = postings[postings.findLastIndex((each) => each.unitId === unitId) + 1]?.validFrom
  return next ? addMonths(addDays(next, -1), 12) : null
}
