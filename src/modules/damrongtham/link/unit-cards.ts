import {buildOverdueCards, type UnitCardsLoader} from '#modules/personnel'
import {readListSelection} from '#services/lists'
import {referralList} from './link.list.ts'

/** The card of the referrals that a unit has not answered in time. */
export const loadUnitCards: UnitCardsLoader = async ({withInherited}, reader) =>
  buildOverdueCards(
    {
      id: 'late-referrals',
      title: reader.t('unitCard.lateReferrals.title'),
      unit: reader.t('unitCard.lateReferrals.unit'),
    },
    await readListSelection(referralList, reader, {show: 'overdue', ...withInherited.selection}),
  )
