// Derives from the records which agenda items concern a person now. Stored recusals say who left the room, and exist
// only for a meeting's own members while an item is undecided. This also covers later members and decided items.
import {cached, type Reader} from '#core'
import {readJson} from '#lib'
import {listOfficialRelatives} from '#modules/personnel'
import type {AffectedPerson} from '#services/agenda-offers'
import {type Day, listNameKeys} from '#thai'
import {matchInterestConflicts, type RecusablePerson} from './recusal.ts'

/** Lists the people concerned by any item: those listed on it, and those whom its offered record concerns now. */
async function listPartiesWithItems(db: Reader) {
  const listed = await db.selectFrom('itemParty').select(['itemId', 'officialId', 'name']).execute()
  const offered = await db
    .selectFrom('agendaOffer')
    .innerJoin('agendaItem', 'agendaItem.sourceId', 'agendaOffer.subjectId')
    .select(['agendaItem.id as itemId', 'agendaOffer.concerned'])
    .where('agendaOffer.state', '=', 'placed')
    .execute()
  const all = [
    ...listed,
    ...offered.flatMap(({itemId, concerned}) => readJson(concerned).map((it) => ({...it, itemId}))),
  ]
  return [...Map.groupBy(all, ({officialId, name}) => `${officialId} ${name}`).values()].map((rows) => {
    const {officialId, name} = rows[0] as AffectedPerson
    return {officialId, name, itemIds: rows.map(({itemId}) => itemId)}
  })
}

/** Indexes the people concerned, with their relatives, by official ID and by their own and their relatives' names. */
const loadPartyIndex = cached(async (db, day: Day) => {
  const parties = await listPartiesWithItems(db)
  const officialIds = [...new Set(parties.flatMap(({officialId}) => officialId ?? []))]
  const files = Map.groupBy(await listOfficialRelatives(db, officialIds, day), ({officialId}) => officialId)
  const entries = parties.map((party) => ({...party, relatives: files.get(party.officialId ?? '') ?? []}))
  const index = new Map<string, typeof entries>()
  for (const entry of entries) {
    const names = [entry, ...entry.relatives].flatMap(({name}) => listNameKeys(name))
    for (const key of entry.officialId ? [entry.officialId, ...names] : names) index.getOrInsert(key, []).push(entry)
  }
  return index
})

/** Lists the items for which a committee has decided that one of these people may take part. */
const listReadmissions = (db: Reader, personIds: readonly string[]) =>
  db
    .selectFrom('recusal')
    .select(['itemId', 'personId'])
    .where('personId', 'in', personIds)
    .where((where) => where('kept', '=', 1).or(where('liftedAt', 'is not', null).and('lapsed', 'is', null)))
    .execute()

const listPersonIds = ({id, officialId, accountId}: RecusablePerson) =>
  [id, officialId, accountId].filter((each) => each !== null)

/**
 * Lists the IDs of the items that concern one of these people or a relative. A relative whom the committee has
 * readmitted does not count. A party can never be readmitted.
 */
export async function listItemIdsConcerning(
  db: Reader,
  people: readonly RecusablePerson[],
  day: Day,
): Promise<string[]> {
  const index = await loadPartyIndex(db, day)
  if (index.size === 0) return []
  const files = await listOfficialRelatives(
    db,
    people.flatMap(({officialId}) => officialId ?? []),
    day,
  )
  const conflicts = people.flatMap((person) => {
    const own = files.filter(({officialId}) => officialId === person.officialId)
    const keys = [person.officialId ?? [], ...[person, ...own].map(({name}) => listNameKeys(name))].flat()
    return [...new Set(keys.flatMap((key) => index.get(key) ?? []))].flatMap((party) =>
      matchInterestConflicts([person], [party], [...own, ...party.relatives]).flatMap(({ground}) =>
        party.itemIds.map((itemId) => ({itemId, person, isParty: ground === 'party'})),
      ),
    )
  })
  const readmitted = conflicts.every(({isParty}) => isParty)
    ? []
    : await listReadmissions(db, people.flatMap(listPersonIds))
  const isReadmitted = ({itemId, person}: (typeof conflicts)[number]) =>
    readmitted.some((row) => row.itemId === itemId && listPersonIds(person).includes(row.personId))
  return conflicts.filter((each) => each.isParty || !isReadmitted(each)).map(({itemId}) => itemId)
}
