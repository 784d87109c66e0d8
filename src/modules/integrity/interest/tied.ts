// Whom a gift or a declared interest ties to a matter. Which of the two, and to whom, is not told.
import {directoryOn} from '#modules/personnel'
import type {TiedTo} from '#services/interests'
import {readSetting} from '#services/settings'
import {addMonths, bareName, searchText} from '#thai'
import {standingGifts} from '../gift/gift.store.ts'
import {ownInterests} from './interest.store.ts'

const legalForms = /^(บริษัท|ห้างหุ้นส่วน(จำกัด|สามัญ)?|บจก\.|บมจ\.|หจก\.|ร้าน)|(จำกัด)?(\(มหาชน\))?$/g

/** The same for a person with or without his title, and for a firm with or without its legal form. */
const keyOf = (name: string): string => searchText(bareName(name)).replace(legalForms, '')

/** A shorter name would be found within other words. */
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
