// Finds the unit or the official behind the name that a task was given to.
import type {Reader} from '#core'
import type {Problem} from '#lib'
import {directoryOn, officialsCalled, provinceOfUnit, unitsFor, unitVocabularies} from '#modules/personnel'
import {problemAt} from '#web/fields'
import {hasOwner, type Owner, ownerNames} from './assignment.ts'

/** The open units in the province of this one, without the province itself. */
export async function unitsAround(db: Reader, unitId: string) {
  const provinceId = await provinceOfUnit(db, unitId)
  const directory = await directoryOn(db)
  return [...directory.values()].filter(
    (unit) => unit.provinceId === provinceId && unit.id !== provinceId && unit.closedOn === null,
  )
}

/** `problems`: several officials have the name. Paper cannot be asked which was meant, so there it has no owner. */
type Found = {owner: Owner & {who: string}; problems: Problem[]}

type FindOwner = (who: string) => Promise<Found>

/** Names are read as in tables, so abbreviations count. A name that is not known stays text, as for an outside body. */
export async function ownerFinder(db: Reader, unitId: string): Promise<FindOwner> {
  const provinceId = await provinceOfUnit(db, unitId)
  const units = [...(await directoryOn(db)).values()].filter((unit) => unit.provinceId === provinceId)
  const {unit} = unitVocabularies(unitsFor(units, (id) => id !== provinceId))
  return async (who) => {
    const nobody = {who, ownerUnitId: null, ownerOfficialId: null}
    const ownerUnitId = unit.read(who, null)
    if (typeof ownerUnitId === 'string') return {owner: {...nobody, ownerUnitId}, problems: []}
    const namesakes = (await officialsCalled(db, provinceId, [who])).get(who) ?? []
    const [official, other] = namesakes
    if (!official) return {owner: nobody, problems: []}
    if (!other) return {owner: {...nobody, who: official.name, ownerOfficialId: official.id}, problems: []}
    const posts = namesakes.map((each) => `${each.name} (${each.positionNumber ?? '-'})`).join(', ')
    return {owner: nobody, problems: [problemAt('who', 'agenda.problem.severalCalled', {name: who, posts})]}
  }
}

const offices = ['provincial-office', 'agency']
const agencyKinds = [...offices, 'district-office']

/** The words by which a resolution names all units of some kinds. */
const groups = new Map([
  ['ทุกส่วนราชการ', offices],
  ['ทุกอำเภอ', ['district-office']],
  ['ทุกหน่วยงาน', agencyKinds],
])

/** How a letter to a group is addressed. */
export const groupHeads = new Map([
  ['ทุกส่วนราชการ', 'หัวหน้าส่วนราชการทุกส่วนราชการ'],
  ['ทุกอำเภอ', 'นายอำเภอทุกอำเภอ'],
  ['ทุกหน่วยงาน', 'หัวหน้าส่วนราชการทุกส่วนราชการ และนายอำเภอทุกอำเภอ'],
])

export type TaskOwner = Owner & {who: string; groupName: string | null}

export const isSameOwner = (one: TaskOwner, other: TaskOwner): boolean =>
  hasOwner(one) && hasOwner(other)
    ? one.ownerUnitId === other.ownerUnitId && one.ownerOfficialId === other.ownerOfficialId
    : one.who === other.who

type FoundOwners = {owners: TaskOwner[]; problems: Problem[]}
export type FindOwners = (who: string | null, agencies?: readonly string[]) => Promise<FoundOwners>

/**
 * Reads one name, a group, or a list of them, and the ids of ticked agencies. The `current` owners of a task keep their
 * names, because a unit may have been renamed, closed or added to a group since.
 */
export async function ownersFinder(
  db: Reader,
  unitId: string,
  current: readonly TaskOwner[] = [],
): Promise<FindOwners> {
  const findOwner = await ownerFinder(db, unitId)
  const units = await unitsAround(db, unitId)
  const known = current
    .filter(hasOwner)
    .map(({who, groupName, ownerUnitId, ownerOfficialId}) => ({who, groupName, ownerUnitId, ownerOfficialId}))
  const ofUnits = (some: typeof units, groupName: string | null): TaskOwner[] =>
    some.map(({id, label}) => ({who: label, groupName, ownerUnitId: id, ownerOfficialId: null}))

  async function named(name: string): Promise<FoundOwners> {
    const unchanged = known.filter(({who, groupName}) => name === (groupName ?? who))
    if (unchanged.length > 0) return {owners: unchanged, problems: []}
    const members = units.filter(({kind}) => groups.get(name)?.includes(kind))
    if (members.length > 0) return {owners: ofUnits(members, name), problems: []}
    const {owner, problems} = await findOwner(name)
    return {owners: [{...owner, groupName: null}], problems}
  }

  /** The name of an outside body may hold a comma, so a list is only what names somebody known. */
  async function listed(who: string): Promise<FoundOwners[]> {
    // the correction of a task for several lists their names, which must come apart as they were
    const names = current.length > 1 ? ownerNames(current) : []
    const first = names.find((name) => who.startsWith(`${name}, `))
    if (first) return [await named(first), ...(await listed(who.slice(first.length + 2)))]
    const whole = await named(who)
    if (whole.owners.some(hasOwner)) return [whole]
    const parts: FoundOwners[] = []
    for (const name of who.split(/[,;]| และ|และ(?=ทุก)/)) if (name.trim()) parts.push(await named(name.trim()))
    return parts.some(({owners, problems}) => owners.some(hasOwner) || problems.length > 0) ? parts : [whole]
  }

  return async (who, agencies = []) => {
    const found = who === null ? [] : await listed(who)
    const problems = found.flatMap((each) => each.problems)
    const ticked = units.filter(({id}) => agencies.includes(id))
    if (ticked.length < new Set(agencies).size) problems.push(problemAt('agencies', 'form.choiceUnknown'))
    const all = [...found.flatMap((each) => each.owners), ...ofUnits(ticked, null)]
    // whoever is named twice belongs to the largest group, whose name must go if he is taken out
    const sizeOf = ({groupName}: TaskOwner) => groups.get(groupName ?? '')?.length ?? 0
    all.sort((a, b) => sizeOf(b) - sizeOf(a))
    return {owners: all.filter((one) => all.find((other) => isSameOwner(one, other)) === one), problems}
  }
}

/** `who` offers the groups and units while it is typed, and `agencies` are ticked. */
export async function ownerWidget(db: Reader, unitId: string) {
  const units = await unitsAround(db, unitId)
  const agencies = units.filter(({kind}) => agencyKinds.includes(kind))
  return {
    who: {suggestions: [...groups.keys(), ...units.map(({label}) => label)]},
    agencies: {options: agencies.map(({id, label}) => ({value: id, label}))},
  }
}
