import type {Translate} from '#core'
import type {AgreementWithUnitName} from './agreement.store.ts'
import {agreementPath, agreementsPath} from './agreement.ts'

export const formatShortAgreementTitle = (
  {
    officialId,
    makerName,
    unitName,
    fiscalYear,
  }: Pick<AgreementWithUnitName, 'officialId' | 'makerName' | 'unitName' | 'fiscalYear'>,
  t: Translate,
): string => t('agreement.title', {name: officialId === null ? unitName : makerName, year: fiscalYear})

export const buildAgreementCrumbs = (row: AgreementWithUnitName, t: Translate) => [
  {label: t('agreement.many'), href: `${agreementsPath}?year=${row.fiscalYear}`},
  {label: formatShortAgreementTitle(row, t), href: agreementPath(row.id)},
]
