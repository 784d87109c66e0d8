// Resolves the owner name entered for a task to a unit or an official.
import type {Reader} from '#core'
import type {Problem} from '#lib'
import {
  buildUnitColumnAllowedValues,
  findOfficialsByName,
  formatNameWithPositionNumber,
  loadUnitDirectoryOnDate,
  provinceOfUnit,
  toImportUnits,
} from '#modules/personnel'
import {buildFieldError} from '#web/fields'
import {isOwnerKnownUnitOrOfficial, listTaskOwnerNames, type TaskOwnerIds} from './assignment.ts'

/** Lists the open units in the same province as `unitId`, except the province itself. */
export async function listOpenProvinceUnits(db: Reader, unitId: string) {
  const provinceId = await provinceOfUnit(db, unitId)
  const directory = await loadUnitDirectoryOnDate(db)
  return [...directory.values()].filter(
    (unit) => unit.provinceId === provinceId && unit.id !== provinceId && unit.closedOn === null,
  )
}

/**
 * The result of matching a task owner's name to a unit or official. `problems` has an error if several officials share
 * the name. For a task copied from paper minutes, such a name is stored as plain text, because Mukda cannot tell which
 * official was meant.
 */
type ResolvedOwner = {owner: TaskOwnerIds & {who: string}; problems: Problem[]}

type FindOwner = (who: string) => Promise<ResolvedOwner>

/**
 * Returns a function that resolves one name to a unit or official. Abbreviations are accepted, as in spreadsheet
 * imports. An unknown name, such as an outside body's, stays plain text.
 */
export async function createTaskOwnerResolver(db: Reader, unitId: string): Promise<FindOwner> {
  const provinceId = await provinceOfUnit(db, unitId)
  const units = [...(await loadUnitDirectoryOnDate(db)).values()].filter((unit) => unit.provinceId === provinceId)
  const {unit} = buildUnitColumnAllowedValues(toImportUnits(units, (id) => id !== provinceId))
  return async (who) => {
    const nobody = {who, ownerUnitId: null, ownerOfficialId: null}
    const ownerUnitId = unit.read(who, null)
    if (typeof ownerUnitId === 'string') return {owner: {...nobody, ownerUnitId}, problems: []}
    const namesakes = (await findOfficialsByName(db, provinceId, [who])).get(who) ?? []
    const [official, other] = namesakes
    if (!official) return {owner: nobody, problems: []}
    if (!other) return {owner: {...nobody, who: official.name, ownerOfficialId: official.id}, problems: []}
    const posts = namesakes.map(formatNameWithPositionNumber).join(', ')
    return {owner: nobody, problems: [buildFieldError('who', 'agenda.problem.severalCalled', {name: who, posts})]}
  }
}

const offices = ['provincial-office', 'agency']
const agencyKinds = [...offices, 'district-office']

/** Maps group phrases, such as ทุกอำเภอ ('all districts'), to the unit types that they cover. */
const unitKindsByGroup = new Map([
  ['ทุกส่วนราชการ', offices],
  ['ทุกอำเภอ', ['district-office']],
  ['ทุกหน่วยงาน', agencyKinds],
])

/** Maps each group phrase, such as ทุกอำเภอ ('all districts'), to the addressee line of a letter to that group. */
export const letterAddresseeByUnitGroup = new Map([
  ['ทุกส่วนราชการ', 'หัวหน้าส่วนราชการทุกส่วนราชการ'],
  ['ทุกอำเภอ', 'นายอำเภอทุกอำเภอ'],
  ['ทุกหน่วยงาน', 'หัวหน้าส่วนราชการทุกส่วนราชการ และนายอำเภอทุกอำเภอ'],
])

export type TaskOwner = TaskOwnerIds & {who: string; groupName: string | null}

export const isSameOwner = (one: TaskOwner, other: TaskOwner): boolean =>
  isOwnerKnownUnitOrOfficial(one) && isOwnerKnownUnitOrOfficial(other)
    ? one.ownerUnitId === other.ownerUnitId && one.ownerOfficialId === other.ownerOfficialId
    : one.who === other.who

type FoundOwners = {owners: TaskOwner[]; problems: Problem[]}
export type TaskOwnersResolver = (who: string | null, agencies?: readonly string[]) => Promise<FoundOwners>

/**
 * Returns a function that finds a task's owners from the selected agency IDs and the entered text (a name, a group or a
 * list). The task's existing owners (`current`) are recognised by their saved names. Their units may since have been
 * renamed, closed or added to a group.
 */
export async function createTaskOwnersResolver(
  db: Reader,
  unitId: string,
  current: readonly TaskOwner[] = [],
): Promise<TaskOwnersResolver> {
  const findOwner = await createTaskOwnerResolver(db, unitId)
  const units = await listOpenProvinceUnits(db, unitId)
  const known = current
    .filter(isOwnerKnownUnitOrOfficial)
    .map(({who, groupName, ownerUnitId, ownerOfficialId}) => ({who, groupName, ownerUnitId, ownerOfficialId}))
  const ofUnits = (some: typeof units, groupName: string | null): TaskOwner[] =>
    some.map(({id, label}) => ({who: label, groupName, ownerUnitId: id, ownerOfficialId: null}))

  async function named(name: string): Promise<FoundOwners> {
    const unchanged = known.filter(({who, groupName}) => name === (groupName ?? who))
    if (unchanged.length > 0) return {owners: unchanged, problems: []}
    const members = units.filter(({kind}) => unitKindsByGroup.get(name)?.includes(kind))
    if (members.length > 0) return {owners: ofUnits(members, name), problems: []}
    const {owner, problems} = await findOwner(name)
    return {owners: [{...owner, groupName: null}], problems}
  }

  /**
   * Parses the text that names a task's owners, which may be one name or a list. An outside body's name can contain a
   * comma, so the text is split only if one of the parts is a known name.
   */
  async function listed(who: string): Promise<FoundOwners[]> {
    // The correction form is prefilled with the current owners' names, separated by commas. A name may itself contain a
    // comma, so these known names are recognised first, before the rest is split.
    const names = current.length > 1 ? listTaskOwnerNames(current) : []
    const first = names.find((name) => who.startsWith(`${name}, `))
    if (first) return [await named(first), ...(await listed(who.slice(first.length + 2)))]
    const whole = await named(who)
    if (whole.owners.some(isOwnerKnownUnitOrOfficial)) return [whole]
    const parts: FoundOwners[] = []
    for (const name of who.split(/[,;]| และ|และ(?=ทุก)/)) if (name.trim()) parts.push(await named(name.trim()))
    return parts.some(({owners, problems}) => owners.some(isOwnerKnownUnitOrOfficial) || problems.length > 0)
      ? parts
      : [whole]
  }

  return async (who, agencies = []) => {
    const found = who === null ? [] : await listed(who)
    const problems = found.flatMap((each) => each.problems)
    const ticked = units.filter(({id}) => agencies.includes(id))
    if (ticked.length < new Set(agencies).size) problems.push(buildFieldError('agencies', 'form.choiceUnknown'))
    const all = [...found.flatMap((each) => each.owners), ...ofUnits(ticked, null)]
    // A task's owner may be entered twice, for example by name and as part of the group 'all districts'. Keep the entry
    // from the largest group. If that owner is later removed, Mukda can then tell that the group is incomplete and stop
    // showing the group's name.
    const sizeOf = ({groupName}: TaskOwner) => unitKindsByGroup.get(groupName ?? '')?.length ?? 0
    all.sort((a, b) => sizeOf(b) - sizeOf(a))
    return {owners: all.filter((one) => all.find((other) => isSameOwner(one, other)) === one), problems}
  }
}

/** Builds the widgets for a task's owners: suggestions of groups and units for `who`, and checkboxes for `agencies`. */
export async function buildTaskOwnerWidgets(db: Reader, unitId: string) {
  const units = await listOpenProvinceUnits(db, unitId)
  const agencies = units.filter(({kind}) => agencyKinds.includes(kind))
  return {
    who: {suggestions: [...unitKindsByGroup.keys(), ...units.map(({label}) => label)]},
    agencies: {options: agencies.map(({id, label}) => ({value: id, label}))},
  }
}
