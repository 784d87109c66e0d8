// The columns that several lists of people and posts share for sorting and counting.
import type {Translate} from '#core'
import type {ListColumn} from '#services/lists'
import {formatPositionLevel} from './official/official.ts'
import {rankedPositionLevels} from './position/position-level.ts'
import type {UnitDirectory} from './unit/unit-directory.ts'

type Named = {firstName: string; surname: string}

/** The names of the position levels, lowest first. */
export const rankedLevelNames = rankedPositionLevels.map(([type, level]) => formatPositionLevel(type, level) ?? level)

/** People are sorted by first name, without their titles. */
export const nameColumn = <Row extends Named>(t: Translate): ListColumn<Row> => ({
  name: 'name',
  label: t('personnel.official.name'),
  value: ({firstName, surname}) => `${firstName} ${surname}`,
  sortOnly: true,
})

/** A list column that groups each row under the agency to which its unit belongs. */
export const agencyColumn = <Row>(
  directory: UnitDirectory,
  unitOf: (row: Row) => string,
  t: Translate,
): ListColumn<Row> => ({
  name: 'agency',
  label: t('roster.field.agency'),
  value: (row) => directory.get(unitOf(row))?.officeId ?? null,
  valueLabel: (id) => directory.get(id)?.name ?? t('layout.none'),
})
