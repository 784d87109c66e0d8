// The columns that come from the personnel files: who may read each, what it needs, and its value on a day.
import {type Ability, buildFieldPermissionCheck, isPermittedInNamedUnit} from '#core'
import {type ColumnValue, hiddenValue, notApplicable} from '#services/lists'
import {addDays, type Day, fiscalYearOf, fiscalYearStart} from '#thai'
import {formatHighestEducation, getHighestEducationLevel} from '../entry/education.ts'
import type {PersonnelEntry} from '../entry/entry.ts'
import type {ServiceChange} from '../movement/movement.ts'
import {resolveOfficialScope} from '../official/list/list.ts'
import {civilServant} from '../official/official.ts'
import {isDepartedStatus, notAppointedStatus} from '../official/official-status.ts'
import {resolveOfficialSex} from '../official/sex.ts'
import {
  adjustStartForServiceBreaks,
  findLevelSince,
  findOngoingServiceBreak,
  isSameLevel,
  monthsBetween,
  type ServiceBreak,
} from '../official/tenure/index.ts'
import {retirementFiscalYear} from '../retirement/retirement-filter.ts'
import type {RosterPosting, RosterRow} from './roster.store.ts'

export type RosterValue = ColumnValue | typeof notApplicable

/** The further data from which the values of a batch of officials are calculated, as of the roster's date. */
export type RosterCellContext = {
  day: Day
  may(row: Pick<RosterRow, 'id' | 'unitToday'>, field: string): boolean
  degrees(row: RosterRow): readonly Pick<PersonnelEntry, 'details'>[]
  breaks(row: RosterRow): readonly ServiceBreak[]
  /** The departure from which the official has not returned, unless its date is not recorded. */
  departure(row: RosterRow): ServiceChange | null
  reason(row: RosterRow, departure: ServiceChange): ColumnValue
  lastTrainedOn(row: RosterRow): Day | null
  /** Whether the fiscal year of `day` is before the training records begin. */
  isTrainingUnknown: boolean
  postings(row: RosterRow): readonly RosterPosting[]
  nationalId(row: RosterRow): string | null
}

type Column = {
  /** The official's field that the reader must be allowed to read. */
  field: string
  /** The fields of the row that `of` uses. Only these are read from the database. */
  reads: readonly (keyof RosterRow)[]
  needs?: 'degrees' | 'statuses' | 'trainings' | 'postings'
  of(row: RosterRow, facts: RosterCellContext): RosterValue
}

const ofRow = (field: 'birthDate' | 'enteredOn' | 'positionSince' | 'phone' | 'email'): Column => ({
  field,
  reads: [field],
  of: (row) => row[field],
})

const yearsBetween = (from: Day, to: Day): number => Math.max(0, Math.floor(monthsBetween(from, to) / 12))

/**
 * Calculates an official's age. Users who may not see the birth date get the age at the start of the fiscal year, which
 * the retirement date already reveals.
 */
const ageOf = (row: RosterRow, {day, may}: RosterCellContext): number =>
  yearsBetween(row.birthDate, may(row, 'birthDate') ? day : fiscalYearStart(fiscalYearOf(day)))

/** Counts whole years of service excluding breaks, as the personnel file's page does. */
function serviceOf(row: RosterRow, {day, breaks}: RosterCellContext): number | null {
  const gone = findOngoingServiceBreak(breaks(row))
  const end = gone ? gone.from : day
  return end === null ? null : yearsBetween(adjustStartForServiceBreaks(row.enteredOn, breaks(row)), end)
}

/** Returns the first day of retirement, or null for somebody who left the service or the province before that day. */
function retirementOf(row: RosterRow, {breaks, day}: RosterCellContext): Day | null {
  if (row.retiresOn === null || !isDepartedStatus(row.status)) return row.retiresOn
  return (findOngoingServiceBreak(breaks(row))?.from ?? day) < row.retiresOn ? null : row.retiresOn
}

function lastDayOf(row: RosterRow, facts: RosterCellContext): Day | null {
  const day = retirementOf(row, facts)
  return day && addDays(day, -1)
}

/**
 * Returns the fiscal year in which an official retires. As on the retirements page, this is the year that contains the
 * last day in service.
 */
function retirementYearOf(row: RosterRow, facts: RosterCellContext): string | null {
  const day = retirementOf(row, facts)
  return day === null ? null : String(retirementFiscalYear(day))
}

/**
 * Formats an official's degrees and majors as a comma-separated list, followed by the free-text education field of the
 * personnel file.
 */
function degreesOf(row: RosterRow, {degrees}: RosterCellContext): string | null {
  const names = degrees(row).map(({details}) => [details.degree, details.major].filter(Boolean).join(' '))
  return [...new Set([...names, row.education])].filter(Boolean).join(', ') || null
}

/** A posting that is still pending counts only if the roster, for a future date, already shows its level. */
function levelSinceOf(row: RosterRow, {postings}: RosterCellContext): Day | null {
  if (row.positionLevel === null) return null
  const inForce = postings(row).filter((posting) => Number(posting.pending) !== 1 || isSameLevel(posting, row))
  return findLevelSince(inForce, row)
}

/** Counts the whole years since a day, for somebody who is still in service. */
function yearsSince(since: Day | null, row: RosterRow, {day}: RosterCellContext): RosterValue {
  if (isDepartedStatus(row.status)) return notApplicable
  return since === null ? null : yearsBetween(since, day)
}

/** Returns 100 or 0, so that the average of a group is the percentage of its staff who were trained. */
function trainedInYearOf(row: RosterRow, {day, lastTrainedOn, isTrainingUnknown}: RosterCellContext): number | null {
  // The few older entries are left out too, because their average alone would be 100.
  if (isTrainingUnknown) return null
  return (lastTrainedOn(row) ?? '') >= fiscalYearStart(fiscalYearOf(day)) ? 100 : 0
}

const ofRetirement = (of: Column['of']): Column => ({
  field: 'retiresOn',
  reads: ['retiresOn', 'enteredOn', 'status'],
  needs: 'statuses',
  of,
})

function ofDeparture(
  field: string,
  of: (...read: [RosterRow, ServiceChange, RosterCellContext]) => RosterValue,
): Column {
  const readValue: Column['of'] = (row, facts) => {
    if (!isDepartedStatus(row.status) || row.status === notAppointedStatus) return notApplicable
    const departure = facts.departure(row)
    return departure && of(row, departure, facts)
  }
  return {...ofRetirement(readValue), field}
}

const ofEducation = (of: Column['of']): Column => ({field: 'education', reads: ['education'], needs: 'degrees', of})

const declared = {
  sex: {field: 'sex', reads: ['sex', 'title'], of: resolveOfficialSex},
  birthDate: ofRow('birthDate'),
  age: {field: 'retiresOn', reads: ['birthDate'], of: ageOf},
  enteredOn: ofRow('enteredOn'),
  service: {field: 'enteredOn', reads: ['enteredOn'], needs: 'statuses', of: serviceOf},
  positionSince: ofRow('positionSince'),
  levelSince: {field: 'positionSince', reads: ['positionType', 'positionLevel'], needs: 'postings', of: levelSinceOf},
  yearsInPosition: {
    field: 'positionSince',
    reads: ['positionSince', 'status'],
    of: (row, facts) => yearsSince(row.positionSince, row, facts),
  },
  yearsInLevel: {
    field: 'positionSince',
    reads: ['personnelType', 'positionType', 'positionLevel', 'status'],
    needs: 'postings',
    of: (row, facts) =>
      row.positionLevel === null && row.personnelType !== civilServant
        ? notApplicable
        : yearsSince(levelSinceOf(row, facts), row, facts),
  },
  retiresOn: ofRetirement(retirementOf),
  lastDay: ofRetirement(lastDayOf),
  retirementYear: ofRetirement(retirementYearOf),
  leftOn: ofDeparture('status', (_, {day}) => day),
  leavingReason: ofDeparture('retiresOn', (row, departure, {reason}) => reason(row, departure)),
  educationLevel: ofEducation((row, {degrees}) => getHighestEducationLevel(row.education, degrees(row))),
  education: ofEducation((row, {degrees}) => formatHighestEducation(row.education, degrees(row))),
  degrees: ofEducation(degreesOf),
  lastTrainedOn: {field: 'training', reads: [], needs: 'trainings', of: (row, {lastTrainedOn}) => lastTrainedOn(row)},
  trainedInYear: {field: 'training', reads: [], needs: 'trainings', of: trainedInYearOf},
  phone: ofRow('phone'),
  email: ofRow('email'),
  salary: {field: 'salary', reads: ['salary'], of: ({salary}) => (salary === null ? null : Number(salary))},
  nationalId: {field: 'nationalId', reads: ['nationalIdSealed'], of: (row, {nationalId}) => nationalId(row)},
} satisfies Record<string, Column>

export type FileColumnName = keyof typeof declared
export const fileColumns: Record<FileColumnName, Column> = declared
export const fileColumnNames = Object.keys(fileColumns) as FileColumnName[]

/** The other columns say who holds which position. Every reader sees them, and reading them is not logged. */
export const isFileColumn = (name: string): name is FileColumnName => Object.hasOwn(fileColumns, name)

export const readRosterCell = (name: FileColumnName, row: RosterRow, facts: RosterCellContext): RosterValue =>
  facts.may(row, fileColumns[name].field) ? fileColumns[name].of(row, facts) : hiddenValue

/** Whether the user may read a column in at least one unit. Each row is still checked individually. */
export const canReadRosterColumn = (ability: Ability, name: FileColumnName): boolean =>
  isPermittedInNamedUnit(ability, 'read', 'Official', fileColumns[name].field)

/** Creates a check of field permissions. They differ only by unit and for the user's own file, so each is checked once. */
export function createFieldCheck(ability: Ability): RosterCellContext['may'] {
  const {own} = resolveOfficialScope(ability, 'read')
  const known = new Map<string, Map<string, boolean>>()
  return ({id, unitToday: unitId}, field) =>
    known
      .getOrInsertComputed(id === own ? id : unitId, () => new Map())
      .getOrInsertComputed(field, () => buildFieldPermissionCheck(ability, 'read', 'Official', {id, unitId})(field))
}
