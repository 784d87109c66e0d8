import type {Deps, Tx} from '#core'
import {invalidField, type Message, type Problem} from '#lib'
import {checkSalaryPlausibility, lockProvince} from '#modules/personnel'
import {serveList} from '#services/lists'
import {endOfTime} from '#thai'
import {
  type Ctx,
  createRecordByIdLoader,
  type FormViewContext,
  field,
  formGroup,
  type Input,
  type Routes,
  rowField,
} from '#web'
import {buildFieldError} from '#web/fields'
import {requireSalaryProvince} from '../round/round.store.ts'
import {roundPath, roundsCrumb, salaryTablesPath} from '../round/round.ts'
import type {SalaryScaleTable} from '../tables.ts'
import {salaryTableList} from './salary-table.list.ts'
import {findSalaryTableOn, salaryTables} from './salary-table.store.ts'
import {defaultSalaryBases, parseSalaryBases, payGroups, type SalaryBasesAndCeilings} from './salary-table.ts'

const amounts = ['split', 'lowerBase', 'upperBase', 'ceiling'] as const

/**
 * Builds the fields for one level's row. Each label names the level, because the error summary shows only the label.
 */
function buildLevelFields(key: string) {
  const row = defaultSalaryBases.levels[Number(key)]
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

const tableFields = {
  validFrom: field.date({help: true}),
  source: field.text(240, {help: true}),
  levels: field.rows({keys: defaultSalaryBases.levels.map((_, at) => String(at)), fieldsOf: buildLevelFields}),
  groups: field.rows({
    keys: payGroups,
    fieldsOf: (group) => ({
      maximum: field.money({}, {label: `salaryTable.group.${group || 'services'}`, optional: true}),
    }),
  }),
}

type TableInput = Input<typeof tableFields>

/** Validates that each level's amounts are in ascending order, which catches amounts entered in the wrong column. */
const checkTable = ({levels = []}: Partial<TableInput>): Problem[] =>
  levels.flatMap(({key, split, lowerBase, upperBase, ceiling}) => [
    ...(lowerBase > split ? [buildFieldError(rowField('lowerBase', key), 'salaryTable.problem.lowerBase')] : []),
    ...(upperBase < split ? [buildFieldError(rowField('upperBase', key), 'salaryTable.problem.upperBase')] : []),
    ...(ceiling < upperBase ? [buildFieldError(rowField('ceiling', key), 'salaryTable.problem.ceiling')] : []),
  ])

/**
 * Asks the user to confirm implausible amounts, because a mistyped base would change the increase of everyone at its
 * level.
 */
function tableQuestions(input: TableInput, before: SalaryBasesAndCeilings): Message[] {
  const {levels, groupMaxima} = parseSalaryBases(storedTable(input))
  const ask = (label: string, level: string, amount: number | null, old?: number | null) => {
    const doubt = checkSalaryPlausibility(amount, old)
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

const storedTable = ({validFrom, source, levels, groups}: TableInput) => ({
  validFrom,
  source,
  levels: JSON.stringify(levels.map(({key, ...typed}) => ({...defaultSalaryBases.levels[Number(key)], ...typed}))),
  groupMaxima: JSON.stringify(
    Object.fromEntries(groups.flatMap(({key, maximum}) => (maximum ? [[key, maximum]] : []))),
  ),
})

const tableValues = ({levels, groupMaxima}: SalaryBasesAndCeilings) =>
  Object.fromEntries([
    ...levels.flatMap((row, at) => Object.entries(row).map(([part, value]) => [rowField(part, String(at)), value])),
    ...Object.entries(groupMaxima).map(([group, most]) => [rowField('maximum', group), most]),
  ])

async function assertUniqueStartDate(tx: Tx, provinceId: string, validFrom: string, id: string | null) {
  await lockProvince(tx.db, provinceId)
  const other = await findSalaryTableOn(tx.db, provinceId, validFrom)
  if (other?.validFrom === validFrom && other.id !== id) throw invalidField('validFrom', 'salaryTable.problem.sameDay')
}

async function buildGridModel(_: object, {page}: FormViewContext) {
  const shown = await page()
  const {fields} = shown.form
  return {
    ...shown,
    levels: defaultSalaryBases.levels.map(({type, level, below}, at) => ({
      id: at,
      name: `${type} ${level}`,
      isOfSomeTitles: below !== null,
      cells: [...amounts, 'below', 'titles'].flatMap((part) => fields[rowField(part, String(at))] ?? []),
    })),
    groups: payGroups.map((group) => fields[rowField('maximum', group)]),
  }
}

export function salaryTableRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, salaryTableList)
  const form = formGroup(router, deps, {
    messages: 'salaryTable',
    above: (_, t) => [roundsCrumb(t), {label: t('salaryTable.many'), href: salaryTablesPath}],
  })
  async function basesOn(provinceId: string, day: string) {
    const table = await findSalaryTableOn(deps.db, provinceId, day)
    return table ? parseSalaryBases(table) : defaultSalaryBases
  }
  const grid = {fields: tableFields, check: checkTable, view: 'salary/table', model: buildGridModel}
  form('add', {
    path: `${salaryTablesPath}/new`,
    load: (ctx: Ctx) => requireSalaryProvince(deps.db, ctx.state.caller.ability),
    ...grid,
    suggest: async ({id}) => tableValues(await basesOn(id, endOfTime)),
    questions: async ({id}, input) => tableQuestions(input, await basesOn(id, input.validFrom)),
    async run(tx, {id: unitId}, input) {
      await assertUniqueStartDate(tx, unitId, input.validFrom, null)
      const isFirst = !(await findSalaryTableOn(tx.db, unitId, endOfTime))
      await salaryTables.add(tx, 'edit', {unitId, ...storedTable(input)})
      return isFirst
    },
    // After saving the first table, the user returns to starting the first round, which is what led here.
    redirect: (isFirst) => (isFirst ? roundPath('new') : salaryTablesPath),
    created: true,
  })
  form<SalaryScaleTable, typeof tableFields>('edit', {
    path: `${salaryTablesPath}/:id`,
    load: createRecordByIdLoader(deps, salaryTables, 'edit'),
    ...grid,
    values: (table) => ({...table, ...tableValues(parseSalaryBases(table))}),
    questions: (table, input) => tableQuestions(input, parseSalaryBases(table)),
    version: ({version}) => version,
    async run(tx, {id, unitId}, input, {version}) {
      await assertUniqueStartDate(tx, unitId, input.validFrom, id)
      const table = await salaryTables.lockForUpdate(tx, id, 'edit', version)
      await salaryTables.put(tx, table, {unitId, ...storedTable(input)}, 'changed')
    },
  })
}
