// The columns of a roster as the columns by which the staff list and its workbook are sorted and counted.
import type {Ability, Translate} from '#core'
import type {ListColumn} from '#services/lists'
import type {Directory} from '../unit/unit-directory.ts'
import {facets} from './choice.ts'
import {type ColumnName, columnNames, columns, isOffered, labelOf} from './columns.ts'
import type {ValuedRow} from './roster.read.ts'

const notArranged: readonly ColumnName[] = ['degrees', 'phone', 'email', 'nationalId']

const options: Partial<Record<ColumnName, Partial<ListColumn<ValuedRow>>>> = {
  level: {order: facets.level},
  kind: {order: facets.kind},
  status: {order: facets.status},
  educationLevel: {order: facets.educationLevel},
  retirementYear: {order: []},
  // Padding sorts position 9 before position 10.
  positionNumber: {sortOnly: true, valueLabel: (value) => value.padStart(20, '0')},
  birthDate: {sortOnly: true},
  retiresOn: {sortOnly: true},
  salary: {sortOnly: true},
}

/** A column is offered if the reader may read it in some unit. Its value is hidden in the rows of all other units. */
export const rosterListColumns = (ability: Ability, directory: Directory, t: Translate): ListColumn<ValuedRow>[] =>
  columnNames
    .filter((name) => !notArranged.includes(name) && isOffered(ability, name))
    .map((name) => {
      const {as: kind} = columns[name]
      // The URL can contain any value, but only the known education levels have a translation.
      const hasLabel = (value: string) =>
        name !== 'educationLevel' || facets.educationLevel.some((each) => each === value)
      return {
        name,
        label: t(`roster.field.${name}`),
        value: ({values}) => values[name] ?? null,
        ...(kind ? {kind} : {valueLabel: (value) => (hasLabel(value) ? labelOf(name, value, directory, t) : value)}),
        ...options[name],
      }
    })
