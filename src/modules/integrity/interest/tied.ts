// Finds the people with a possible conflict of interest in a matter because of a gift or a declared interest. The
// result reveals neither the cause nor the other party.
import {directoryOn} from '#modules/personnel'
import type {TiedTo} from '#services/interests'
import {readSetting} from '#services/settings'
import {addMonths, bareName, searchText} from '#thai'
import {standingGifts} from '../gift/gift.store.ts'
import {ownInterests} from './interest.store.ts'

const legalForms = /^(บริษัท|ห้างหุ้นส่วน(จำกัด|สามัญ)?|บจก\.|บมจ\.|หจก\.|ร้าน)|(จำกัด)?(\(มหาชน\))?$/g

/** Normalises a name for comparison by removing a person's title or a business's legal form. */
const keyOf = (name: string): string => searchText(bareName(name)).replace(legalForms, '')

/** The minimum length of a name that is searched for in free text. A shorter name would match inside other words. */
const shortestInText = 8

export const tiedByGiftOrInterest: TiedTo = async (
  {db, clock},
  people,
  {names = [], words: wording = '', agencyId},
) => {
  const today = clock.today()
  const since = addMonths(today, -(await readSetting(db, 'integrity.tieMonths', today)))
  const officialIds = people.flatMap(({officialId}) => officialId ?? [])
  const accountIds = people.flatMap(({accountId}) => accountId ?? [])
  const gifts = await standingGifts(db)
    .where((where) =>
      where.or([where('officialId', 'in', ['', ...officialIds]), where('accountId', 'in', ['', ...accountIds])]),
    )
    .where('receivedOn', '>=', since)
    .execute()
  const interests = (await ownInterests(db, officialIds)).filter(({givenUpOn}) => (givenUpOn ?? since) >= since)
  const ties = [
    ...gifts.map((gift) => ({...gift, party: gift.giver})),
    ...interests.map((each) => ({...each, accountId: null})),
  ]
  if (ties.length === 0) return []

  const units = await directoryOn(db)
  const isWithin = (id: string | null | undefined): boolean =>
    Boolean(id) && (id === agencyId || isWithin(units.get(id ?? '')?.parentId))
  const keys = [...names, ...(agencyId ? [units.get(agencyId)?.name ?? ''] : [])].map(keyOf)
  const text = searchText(wording, ...names)
  const concerning = ties.filter((tie) => {
    const key = keyOf(tie.party)
    return (
      isWithin(tie.agencyId) ||
      (key !== '' && keys.includes(key)) ||
      (key.length >= shortestInText && text.includes(key))
    )
  })
  return people
    .filter(({officialId, accountId}) =>
      concerning.some(
        (tie) => (officialId && tie.officialId === officialId) || (accountId && tie.accountId === accountId),
      ),
    )
    .map(({id}) => id)
}
