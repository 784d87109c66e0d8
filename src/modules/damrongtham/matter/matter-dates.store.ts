import type {Reader} from '#core'
import {holidayCalendar} from '#services/settings'
import {excludeMistakenMattersCondition, noteKindCondition} from './matter.store.ts'

/** Loads matters with the dates of their notifications, site visits, triage and referral letters. */
export async function loadMatterDates(db: Reader, ids: string[]) {
  const byMatter = async <Row extends {matterId: string}>(query: {execute(): Promise<Row[]>}) =>
    Map.groupBy(await query.execute(), ({matterId}) => matterId)
  const matters = await db
    .selectFrom('matter')
    .select(['id', 'recordedAt', 'receivedOn', 'closedOn'])
    .where('id', 'in', ids)
    .where('destroyedOn', 'is', null)
    .where(excludeMistakenMattersCondition)
    .execute()
  const notes = await byMatter(
    db
      .selectFrom('matterNote')
      .select(['id', 'matterId', 'kind', 'onDay'])
      .where('matterId', 'in', ids)
      .where(noteKindCondition('told', 'sorted')),
  )
  const visits = await byMatter(
    db.selectFrom('siteVisit').select(['id', 'matterId', 'visitedOn']).where('matterId', 'in', ids),
  )
  const letters = await byMatter(
    db.selectFrom('link').select(['id', 'originId as matterId', 'readyOn', 'sentOn']).where('originId', 'in', ids),
  )
  const calendar = await holidayCalendar(db)
  return matters.map((matter) => ({
    ...matter,
    calendar,
    notes: (notes.get(matter.id) ?? []).map(({id, kind, onDay}) => ({id, kind, onDay})),
    visits: (visits.get(matter.id) ?? []).map(({id, visitedOn}) => ({id, visitedOn})),
    letters: (letters.get(matter.id) ?? []).map(({id, readyOn, sentOn}) => ({
      id,
      sentOn,
      // A matter that takes over the lead of a group inherits letters that can be older than itself.
      isFirst: readyOn === matter.receivedOn,
    })),
  }))
}

export type MatterDates = Awaited<ReturnType<typeof loadMatterDates>>[number]
