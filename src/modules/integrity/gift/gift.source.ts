// The columns by which the gifts of a year can be sorted and counted.
import type {Translate} from '#core'
import type {FormerListSource} from '#services/lists'
import {giftBadge} from './gift.page.ts'
import {giftName, giftOutcomes} from './gift.ts'
import type {GiftTable} from './tables.ts'

/** The labels of `giftBadge`, from the report to the end. */
const stateLabelKeys = [
  ...['reported', 'toSendUp', 'sentUp', 'returned', 'handed-over'].map((name) => `gift.stands.${name}`),
  ...giftOutcomes.map((outcome) => `gift.outcome.${outcome}`),
  'gift.stands.withdrawn',
]

export const giftListSource = (gifts: readonly GiftTable[], t: Translate): FormerListSource<GiftTable> => ({
  columns: [
    {name: 'name', label: t('gift.field.what'), value: giftName, sortOnly: true},
    {name: 'reporter', label: t('gift.field.reporter'), value: (gift) => gift.reporter},
    {name: 'giver', label: t('gift.field.giver'), value: (gift) => gift.giver},
    {
      name: 'receivedOn',
      label: t('gift.field.receivedOn'),
      kind: 'day',
      value: (gift) => gift.receivedOn,
      sortOnly: true,
    },
    {name: 'amount', label: t('gift.baht'), kind: 'money', value: (gift) => gift.amount, sortOnly: true, summed: true},
    {
      name: 'state',
      label: t('gift.standing'),
      value: (gift) => giftBadge(gift, t).label,
      order: stateLabelKeys.map((key) => t(key)),
    },
  ],
  readAll: () => gifts,
})
