// Matches the office and group names in an imported workbook to unit IDs.
import {type ColumnAllowedValues, findSimilarNames, type UnknownValueError} from '#lib/tables'
import {isSubunitWithinOffice} from '../unit/unit.ts'
import {buildWorkbookImportMessage} from './read-cell.ts'
import {createUnitLookup, expandUnitName, type ImportUnit} from './unit-lookup.ts'

/** Converts units for an import, marking those that are closed or that the uploading user may not use. */
export const toImportUnits = (
  units: Iterable<Omit<ImportUnit, 'barred'> & {closedOn: string | null}>,
  mayUse: (unitId: string) => boolean,
): ImportUnit[] =>
  Array.from(units, ({id, name, abbreviation, parentId, kind, closedOn}) => ({
    ...{id, name, abbreviation, parentId, kind},
    ...(closedOn !== null ? {barred: 'closed' as const} : !mayUse(id) && {barred: 'outOfReach' as const}),
  }))

/**
 * The maximum number of unknown names for which suggestions are calculated. A column with more does not contain units,
 * and comparing them all would take minutes.
 */
const maxSuggestionLookups = 1000

/** Strips the numbering, label and headcount from a subheading such as `1. สังกัด: สำนักงานคลังจังหวัด (4 คน)`. */
const stripSubheading = (text: string) =>
  text
    .replace(/^[\d๐-๙.)( ]+/, '')
    .replace(/^(?:สังกัด ?:?|(?:หน่วยงาน|ส่วนราชการ)(?: ?:| )) ?/, '')
    .replace(/ ?\(?(?:จำนวน|รวม)? ?[\d๐-๙,]+ ?(?:คน|ราย|อัตรา)?\)?$| ?\(ต่อ\)$/, '')

/**
 * Defines the values accepted in the personnel workbook's `unit` and `group` columns. `unit` accepts an office, or a
 * work group whose name is unique. `group` accepts a work group within that row's unit.
 */
export function buildUnitColumnAllowedValues(units: readonly ImportUnit[]): {
  unit: ColumnAllowedValues
  group: ColumnAllowedValues
} {
  const lookup = createUnitLookup(units)
  const usable = units.filter(({barred}) => !barred)
  const choiceOf = (unit: ImportUnit) => ({
    value: unit.id,
    label: isSubunitWithinOffice(unit) ? `${unit.name} ${lookup.officeOf(unit).name}` : unit.name,
  })
  const officesOf = (some: readonly ImportUnit[]) =>
    some.map((unit) => lookup.above(unit)[0]?.name ?? unit.name).join(', ')
  let compared = 0

  function suggestionsFor(text: string, among: readonly ImportUnit[]): Pick<UnknownValueError, 'hint' | 'choices'> {
    const alike =
      ++compared > maxSuggestionLookups
        ? []
        : findSimilarNames(expandUnitName(text), [...new Set(among.map(({name}) => name))])
    const abbreviated = lookup.abbreviated(text).filter((unit) => among.includes(unit))
    const names = [...new Set([...abbreviated.map(({name}) => name), ...alike])]
    const near = names.flatMap((name) => among.filter((unit) => unit.name === name))
    return {
      hint:
        names.length === 0
          ? buildWorkbookImportMessage('unit.noneAlike')
          : buildWorkbookImportMessage('unit.nearest', {names: names.join(', ')}),
      choices: () => [...new Set([...near, ...among])].map(choiceOf),
    }
  }

  function barredOf(named: readonly ImportUnit[], unit: string): UnknownValueError {
    const why = named.some(({barred}) => barred === 'outOfReach') ? 'outOfReach' : 'closed'
    return {problem: {key: `listed.unit.${why}`, values: {unit}}, hint: {key: `listed.unitTodo.${why}`}}
  }

  function readUnit(value: string): string | UnknownValueError {
    const named = lookup.named(value)
    const open = named.filter(({barred}) => !barred)
    if (open.length === 1) return open[0]!.id
    if (named.length === 0)
      return {problem: buildWorkbookImportMessage('unit.unknown', {value}), ...suggestionsFor(value, usable)}
    if (open.length === 0) return barredOf(named, value)
    return {
      problem: buildWorkbookImportMessage('unit.several', {value, offices: officesOf(open)}),
      hint: buildWorkbookImportMessage('unit.chooseOffice'),
    }
  }

  function readGroup(value: string, unitId: string | null): string | UnknownValueError {
    const named = lookup.named(value).filter(isSubunitWithinOffice)
    const within = lookup.byId.get(unitId ?? '')
    // Skip validating the group if its office is unknown.
    if (!within) return ''
    if (value === 'ไม่มี' || lookup.named(value).includes(within)) return within.id
    const isWithin = (unit: ImportUnit) => isSubunitWithinOffice(unit) && lookup.above(unit).includes(within)
    const own = (named.length > 0 ? named : lookup.named(`กลุ่ม${value}`)).filter(isWithin)
    const open = own.filter(({barred}) => !barred)
    if (open.length === 1) return open[0]!.id
    const values = {value, office: within.name}
    if (open.length > 1)
      return {
        problem: buildWorkbookImportMessage('group.several', values),
        hint: buildWorkbookImportMessage('group.useAbbreviation'),
      }
    if (own.length > 0) return barredOf(own, value)
    const question = {...suggestionsFor(value, usable.filter(isWithin)), scope: within.name}
    if (named.length === 0) return {problem: buildWorkbookImportMessage('group.unknown', values), ...question}
    const problem = buildWorkbookImportMessage('group.elsewhere', {...values, offices: officesOf(named)})
    return {...question, problem, hint: buildWorkbookImportMessage('group.checkBoth')}
  }

  function officesIn(line: string): string[] {
    // Ignore an office name that follows words such as โดย (by) or เรียน (to). That office wrote or receives the
    // spreadsheet, and is not the office that the table describes.
    const text = stripSubheading(
      line.replace(/(?:โดย|เรียน|เสนอ(?:ต่อ)?|(?<!ขน)ส่ง(?:ให้|ถึง|ที่)?)[ :]*(?=สำนัก|สน[งจ]|ที่ทำการ|กลุ่ม).*/, ''),
    )
    const isOffice = (unit: ImportUnit) => !isSubunitWithinOffice(unit) && unit.parentId !== null
    const byWord = () => text.split(' ').flatMap((word) => lookup.named(word))
    const lookups = [lookup.named(text), lookup.abbreviated(text), lookup.mentioned(text), byWord()]
    const found = lookups.map((some) => some.filter(isOffice)).find((some) => some.length > 0) ?? []
    // Every province has an office with the same short name, so prefer the user's own province.
    const isOurs = (unit: ImportUnit) => usable.some((each) => lookup.above(each).at(-1) === lookup.above(unit).at(-1))
    return [...new Set((found.some(isOurs) ? found.filter(isOurs) : found).map(({name}) => name))]
  }

  const isGroupLine = (text: string) => /^(?:กลุ่ม|ฝ่าย)/.test(text) || lookup.named(text).some(isSubunitWithinOffice)
  return {
    unit: {name: 'unit', all: usable.map(choiceOf), read: readUnit, inLine: officesIn},
    group: {
      name: 'group',
      all: usable.filter(isSubunitWithinOffice).map(choiceOf),
      read: readGroup,
      inLine: (line) => [stripSubheading(line)].filter(isGroupLine),
    },
  }
}
