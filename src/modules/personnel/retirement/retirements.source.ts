// The columns by which the list of people leaving service can be sorted and counted.
import type {Ability, Reader, Translate} from '#core'
import type {ListSource} from '#services/lists'
import {addDays} from '#thai'
import {agencyColumn, nameColumn, rankedLevelNames} from '../list-columns.ts'
import {formatPositionLevel, personnelTypes} from '../official/official.ts'
import type {UnitDirectory} from '../unit/unit-directory.ts'
import {retirementFiscalYear} from './retirement-filter.ts'
import {listRetirements, type Retirement, type RetirementQuery} from './retirements.store.ts'

export const retirementsSource = (
  db: Reader,
  ability: Ability,
  {question, directory, byLastDay}: {question: RetirementQuery; directory: UnitDirectory; byLastDay: boolean},
  t: Translate,
): ListSource<Retirement> => ({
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
    // This date depends on the typed range, so the separate `year` column is for grouping.
    {
      name: 'retiresOn',
      label: t(byLastDay ? 'personnel.retirement.lastDay' : 'personnel.retirement.on'),
      kind: 'day',
      value: ({retiresOn}) => retiresOn && (byLastDay ? addDays(retiresOn, -1) : retiresOn),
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
