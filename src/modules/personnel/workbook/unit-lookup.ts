// Finds units by name. It recognises common informal names and abbreviations, but does no fuzzy matching.
import {normaliseForMatching} from '#lib/tables'
import {cleanText} from '#thai'
import {isSubunitWithinOffice} from '../unit/unit.ts'

/**
 * A unit as imports see it. `parentId` is the unit that it belongs to, and `barred` is the reason why the uploading
 * user may not use it.
 */
export type ImportUnit = {
  id: string
  name: string
  abbreviation: string | null
  parentId: string | null
  kind: string
  /** Names under which an older workbook may list the unit. */
  formerNames?: readonly string[]
  barred?: 'closed' | 'outOfReach'
}

/** Common abbreviations and informal terms in unit names, with their full forms. */
const expansions: readonly [RegExp, string][] = [
  [/สนง\.?/g, 'สำนักงาน'],
  [/(?<=^|[ .]|สำนักงาน\S*|ปกครอง)จ\./g, 'จังหวัด'],
  [/อ\./g, 'อำเภอ'],
  [/ที่ว่าการ ?(?=อำเภอ)/g, 'ที่ทำการปกครอง'],
  [/^กง\./, 'กลุ่มงาน'],
]

export const expandUnitName = (text: string): string =>
  normaliseForMatching(expansions.reduce((word, [short, whole]) => word.replace(short, whole), cleanText(text)))

export function createUnitLookup(units: readonly ImportUnit[]) {
  const byId = new Map(units.map((unit) => [unit.id, unit]))
  function above(unit: ImportUnit): ImportUnit[] {
    const found: ImportUnit[] = []
    for (let it = byId.get(unit.parentId ?? ''); it && !found.includes(it); it = byId.get(it.parentId ?? ''))
      found.push(it)
    return found
  }
  const officeOf = (unit: ImportUnit): ImportUnit =>
    [unit, ...above(unit)].find((each) => !isSubunitWithinOffice(each)) ?? unit
  const provinceOf = (unit: ImportUnit) =>
    above(unit)
      .at(-1)
      ?.name.replace(/^จังหวัด/, '') ?? ''
  const index = (keysOf: (unit: ImportUnit) => string[]) => {
    const keyed = units.flatMap((unit) => [...new Set(keysOf(unit))].filter(Boolean).map((key) => ({key, unit})))
    return new Map([...Map.groupBy(keyed, ({key}) => key)].map(([key, some]) => [key, some.map(({unit}) => unit)]))
  }
  const exact = index(({name, abbreviation}) => [
    normaliseForMatching(name),
    expandUnitName(name),
    normaliseForMatching(abbreviation ?? ''),
  ])
  const called = index((unit) =>
    isSubunitWithinOffice(unit) ? groupKeys(unit, officeOf(unit)) : officeKeys(unit, provinceOf(unit)),
  )
  const stems = index((unit) => (isSubunitWithinOffice(unit) || unit.parentId === null ? [] : [stemOf(unit)]))
  const offices = index((unit) =>
    isSubunitWithinOffice(unit) || unit.parentId === null ? [] : [expandUnitName(unit.name)],
  )
  const former = index(({formerNames = []}) =>
    formerNames.flatMap((name) => [normaliseForMatching(name), expandUnitName(name)]),
  )
  const find = (text: string) =>
    [exact, called, former]
      .map((it) => it.get(normaliseForMatching(text)) ?? it.get(expandUnitName(text)))
      .find(Boolean)
  return {
    byId,
    above,
    officeOf,
    /** Returns the normalised variants of an office's name under which the office can be looked up. */
    namesOf: (office: ImportUnit): string[] => officeKeys(office, provinceOf(office)),
    /** Finds all units with this name, ignoring a department or ministry written after it. */
    named: (text: string): readonly ImportUnit[] =>
      find(text) ?? find(text.replace(/ \(?(?:สังกัด|กระทรวง|กรม).*$/, '')) ?? [],
    /** Finds the offices whose abbreviation, without its province suffix, equals the text. */
    abbreviated: (text: string): readonly ImportUnit[] => stems.get(normaliseForMatching(text)) ?? [],
    /** Finds the offices whose full names occur in a sentence. */
    mentioned(text: string): ImportUnit[] {
      const sentence = expandUnitName(text)
      const keys = [...offices.keys()].filter((key) => sentence.includes(key))
      const longest = keys.filter((key) => !keys.some((other) => other !== key && other.includes(key)))
      return longest.flatMap((key) => offices.get(key) ?? [])
    },
  }
}

const stemOf = ({abbreviation}: ImportUnit): string =>
  normaliseForMatching(abbreviation?.replace(/\.[^.]+\.?$/, '') ?? '')

/**
 * Lists the lookup keys of an office: its name with and without the province, and with and without the word for
 * 'office'.
 */
function officeKeys(unit: ImportUnit, province: string): string[] {
  const name = expandUnitName(unit.name)
  const whole = province !== '' && name.endsWith(`จังหวัด${province}`) ? [name, name.slice(0, -province.length)] : [name]
  const short = whole.map((each) => each.replace(/^(?:สำนักงาน|ที่ทำการ)(?!จังหวัด)/, ''))
  return [...whole, ...short, `${name}จังหวัด${province}`, stemOf(unit) && stemOf(unit) + province]
}

/**
 * Lists the names under which a workbook may refer to a work group within an office. The office's name may come before
 * or after the group's. The group's name may also start with either กลุ่ม or กลุ่มงาน, which both mean 'group'.
 */
function groupKeys({name}: ImportUnit, office: ImportUnit): string[] {
  const own = expandUnitName(name)
  const its = expandUnitName(office.name)
  const bare = own.replace(/^กลุ่ม(?:งาน)?/, '')
  return [own + its, its + own, ...(bare === own ? [] : [`กลุ่ม${bare}`, `กลุ่มงาน${bare}`])]
}
