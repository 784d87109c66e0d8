// The columns by which the list of people leaving service can be sorted and counted.
import type {Ability, Reader, Translate} from '#core'
import type {FormerListSource} from '#services/lists'
import {addDays} from '#thai'
import {agencyColumn, nameColumn, rankedLevelNames} from '../list-columns.ts'
import {formatPositionLevel, personnelTypes} from '../official/official.ts'
import type {UnitDirectory} from '../unit/unit-directory.ts'
import {retirementFiscalYear} from './retirement-filter.ts'
import {listRetirements, type Retirement, type RetirementQuery} from './retirements.store.ts'

export const retirementsSource = (
  db: Reader,
  ability: Ability,
  {question, directory}: {question: RetirementQuery; directory: UnitDirectory},
  t: Translate,
): FormerListSource<Retirement> => ({
  columns: [
    nameColumn<Retirement>(t),
    {name: 'positionTitle', label: t('personnel.official.position'), value: (row) => row.positionTitle},
    {
      name: 'level',
      label: t('personnel.official.positionLevel'),
      value: (row) => formatPositionLevel(row.positionType, row.positionLevel),
      order: rankedLevelNames,
    },
    agencyColumn<Retirement>(directory, (row) => row.unitId, t),
    {
      name: 'kind',
      label: t('personnel.official.personnelType'),
      value: (row) => row.personnelType,
      order: personnelTypes,
    },
    // The dates of a fiscal year find its retirees by this date. The first day out of service is in the next year.
    {
      name: 'lastDay',
      label: t('personnel.retirement.lastDay'),
      kind: 'day',
      value: ({retiresOn}) => retiresOn && addDays(retiresOn, -1),
      sortOnly: true,
    },
    {
      name: 'retiresOn',
      label: t('personnel.retirement.on'),
      kind: 'day',
      value: (row) => row.retiresOn,
      sortOnly: true,
    },
    {
      name: 'year',
      label: t('personnel.retirement.fiscalYear'),
      value: ({retiresOn}) => retiresOn && String(retirementFiscalYear(retiresOn)),
      valueLabel: (year) => t('date.fy', {year}),
      order: [],
    },
  ],
  readAll: () => listRetirements(db, ability, question, {after: null, limit: Number.MAX_SAFE_INTEGER}),
})
