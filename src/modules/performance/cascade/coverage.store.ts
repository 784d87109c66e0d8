import {type Ability, type Reader, visible} from '#core'

const selectYearAgreements = (db: Reader, ability: Ability, year: number) =>
  db
    .selectFrom('agreement')
    .where('agreement.fiscalYear', '=', year)
    .where('agreement.state', '<>', 'cancelled')
    .where(visible(ability, 'read', 'Agreement', 'agreement'))

/** The agreements of a year that this reader may see, including those of persons. */
export const listVisibleAgreementsOfYear = (db: Reader, ability: Ability, year: number) =>
  selectYearAgreements(db, ability, year)
    .select([
      'agreement.id',
      'agreement.framework',
      'agreement.level',
      'agreement.unitId',
      'agreement.officialId',
      'agreement.makerName',
      'agreement.state',
    ])
    .orderBy('agreement.id')
    .execute()

export type AgreementForCascadeCoverage = Awaited<ReturnType<typeof listVisibleAgreementsOfYear>>[number]

/** Lists the indicators of a year's provincial agreements, and every indicator cascaded from another. */
export const listCascadeIndicators = (db: Reader, ability: Ability, year: number) =>
  selectYearAgreements(db, ability, year)
    .innerJoin('indicator', 'indicator.agreementId', 'agreement.id')
    .where('indicator.weight', '>', 0)
    .where((where) =>
      where.or([where('agreement.level', '=', 'province'), where('indicator.parentId', 'is not', null)]),
    )
    .select([
      'indicator.id',
      'indicator.agreementId',
      'indicator.parentId',
      'indicator.number',
      'indicator.name',
      'indicator.weight',
    ])
    .orderBy('indicator.agreementId')
    .orderBy('indicator.number')
    .execute()

export type CoverageIndicator = Awaited<ReturnType<typeof listCascadeIndicators>>[number]
