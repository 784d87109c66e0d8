import type {Message, Problem} from '#lib'
import {implausibleSalary} from '#modules/personnel'
import {field, type Input, rowField} from '#web'
import {problemAt} from '#web/fields'
import {type Bases, basesOf, payGroups, shippedBases} from './salary-table.ts'

export const amounts = ['split', 'lowerBase', 'upperBase', 'ceiling'] as const

/** The summary of errors has only a field's label to say which row it is in. */
function cellsOf(key: string) {
  const row = shippedBases.levels[Number(key)]
  const about = (part: string) => ({label: `salaryTable.cell.${part}`, values: {level: `${row?.type} ${row?.level}`}})
  return {
    split: field.money({}, about('split')),
    lowerBase: field.money({}, about('lowerBase')),
    upperBase: field.money({}, about('upperBase')),
    ceiling: field.money({}, about('ceiling')),
    ...(row?.below !== null && {
      below: field.money({}, about('below')),
      titles: field.text(2000, {...about('titles'), optional: true}),
    }),
  } as Record<(typeof amounts)[number], field.Field<number>>
}

export const tableFields = {
  validFrom: field.date({help: true}),
  source: field.text(240, {help: true}),
  levels: field.rows({keys: shippedBases.levels.map((_, at) => String(at)), fieldsOf: cellsOf}),
  groups: field.rows({
    keys: payGroups,
    fieldsOf: (group) => ({
      maximum: field.money({}, {label: `salaryTable.group.${group || 'services'}`, optional: true}),
    }),
  }),
}

type TableInput = Input<typeof tableFields>

/** Catches amounts that were typed into each other's place. */
export const checkTable = ({levels = []}: Partial<TableInput>): Problem[] =>
  levels.flatMap(({key, split, lowerBase, upperBase, ceiling}) => [
    ...(lowerBase > split ? [problemAt(rowField('lowerBase', key), 'salaryTable.problem.lowerBase')] : []),
    ...(upperBase < split ? [problemAt(rowField('upperBase', key), 'salaryTable.problem.upperBase')] : []),
    ...(ceiling < upperBase ? [problemAt(rowField('ceiling', key), 'salaryTable.problem.ceiling')] : []),
  ])

/** A mistyped base would change the increase of everybody at its level. */
export function tableQuestions(input: TableInput, before: Bases): Message[] {
  const {levels, groupMaxima} = basesOf(storedTable(input))
  const ask = (label: string, level: string, amount: number | null, old?: number | null) => {
    const doubt = implausibleSalary(amount, old)
    return doubt ? {key: 'salaryTable.doubt', values: {...doubt.values, label, level, doubt: doubt.key}} : []
  }
  return [
    ...levels.flatMap((row, at) =>
      ([...amounts, 'below'] as const).flatMap((part) =>
        ask(`salaryTable.cell.${part}`, `${row.type} ${row.level}`, row[part], before.levels[at]?.[part]),
      ),
    ),
    ...Object.entries(groupMaxima).flatMap(([group, most]) =>
      ask(`salaryTable.group.${group}`, '', most, before.groupMaxima[group]),
    ),
  ]
}

export const storedTable = ({validFrom, source, levels, groups}: TableInput) => ({
  validFrom,
  source,
  levels: JSON.stringify(levels.map(({key, ...typed}) => ({...shippedBases.levels[Number(key)], ...typed}))),
  groupMaxima: JSON.stringify(
    Object.fromEntries(groups.flatMap(({key, maximum}) => (maximum ? [[key, maximum]] : []))),
  ),
})

export const tableValues = ({levels, groupMaxima}: Bases) =>
  Object.fromEntries([
    ...levels.flatMap((row, at) => Object.entries(row).map(([part, value]) => [rowField(part, String(at)), value])),
    ...Object.entries(groupMaxima).map(([group, most]) => [rowField('maximum', group), most]),
  ])
