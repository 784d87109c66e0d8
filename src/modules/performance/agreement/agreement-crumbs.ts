import type {Translate} from '#core'
import type {NamedAgreement} from './agreement.store.ts'
import {agreementPath, agreementsPath} from './agreement.ts'

export const shortTitle = ({officialId, makerName, unitName, fiscalYear}: NamedAgreement, t: Translate): string =>
  t('agreement.title', {name: officialId === null ? unitName : makerName, year: fiscalYear})

export const crumbsTo = (row: NamedAgreement, t: Translate) => [
  {label: t('agreement.many'), href: `${agreementsPath}?year=${row.fiscalYear}`},
  {label: shortTitle(row, t), href: agreementPath(row.id)},
]
