// Finds the people with a possible conflict of interest in a matter because of a gift or a declared interest. The
// result reveals neither the cause nor the other party.
import {loadUnitDirectoryOnDate} from '#modules/personnel'
import type {InterestConflictFinder} from '#services/interests'
import {readSetting} from '#services/settings'
import {addMonths, buildNormalisedSearchText, nameWithoutAnyTitle} from '#thai'
import {selectUnwithdrawnGifts} from '../gift/gift.store.ts'
import {listInterestsOfOfficials} from './interest.store.ts'

const legalForms = /^(บริษัท|ห้างหุ้นส่วน(จำกัด|สามัญ)?|บจก\.|บมจ\.|หจก\.|ร้าน)|(จำกัด)?(\(มหาชน\))?$/g

/** Normalises a name for comparison by removing a person's title or a business's legal form. */
const normalisePartyName = (name: string): string =>
  buildNormalisedSearchText(nameWithoutAnyTitle(name)).replace(legalForms, '')

/** The minimum length of a name that is searched for in free text. A shorter name would match inside other words. */
const minSearchableNameLength = 8

export const findGiftOrInterestConflicts: InterestConflictFinder = async (
  {db, clock},
  people,
  {names = [], words: wording = '', agencyId},
) => {
  const today = clock.today()
  const since = addMonths(today, -(await readSetting(db, 'integrity.tieMonths', today)))
  const officialIds = people.flatMap(({officialId}) => officialId ?? [])
  const accountIds = people.flatMap(({accountId}) => accountId ?? [])
  const gifts = await selectUnwithdrawnGifts(db)
    .where((where) =>
      where.or([where('officialId', 'in', ['', ...officialIds]), where('accountId', 'in', ['', ...accountIds])]),
    )
    .where('receivedOn', '>=', since)
    .execute()
  const interests = (await listInterestsOfOfficials(db, officialIds)).filter(
    ({givenUpOn}) => (givenUpOn ?? since) >= since,
  )
  const connections = [
    ...gifts.map((gift) => ({...gift, party: gift.giver})),
    ...interests.map((each) => ({...each, accountId: null})),
  ]
  if (connections.length === 0) return []

  const units = await loadUnitDirectoryOnDate(db)
  const isWithin = (id: string | null | undefined): boolean =>
    Boolean(id) && (id === agencyId || isWithin(units.get(id ?? '')?.parentId))
  const keys = [...names, ...(agencyId ? [units.get(agencyId)?.name ?? ''] : [])].map(normalisePartyName)
  const text = buildNormalisedSearchText(wording, ...names)
  const concerning = connections.filter((connection) => {
    const key = normalisePartyName(connection.party)
    return (
      isWithin(connection.agencyId) ||
      (key !== '' && keys.includes(key)) ||
      (key.length >= minSearchableNameLength && text.includes(key))
    )
  })
  return people
    .filter(({officialId, accountId}) =>
      concerning.some(
        (connection) =>
          (officialId && connection.officialId === officialId) || (accountId && connection.accountId === accountId),
      ),
    )
    .map(({id}) => id)
}
