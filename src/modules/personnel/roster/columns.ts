// The columns of a roster: who may read each, and its value for an official on a day.
import {type Ability, isPermittedInNamedUnit, type Translate} from '#core'
import {type ColumnValue, hiddenValue} from '#services/lists'
import {addDays, type Day, fiscalYearOf, fiscalYearStart} from '#thai'
import {formatHighestEducation, getHighestEducationLevel} from '../entry/education.ts'
import type {PersonnelEntry} from '../entry/entry.ts'
import {civilServant, formatPositionLevel} from '../official/official.ts'
import {isDepartedStatus} from '../official/official-status.ts'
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
import type {UnitDirectory} from '../unit/unit-directory.ts'
import type {RosterPosting, RosterRow} from './roster.store.ts'

export type RosterDetails = Record<'nationalId' | 'positionSince' | 'phone' | 'email', string | null> & {
  salary: number | null
}

/** The additional data needed to calculate roster cells for a batch of officials, as of the roster's date. */
export type RosterCellContext = {
  day: Day
  directory: UnitDirectory
  may(row: RosterRow, field: string): boolean
  degrees(row: RosterRow): readonly Pick<PersonnelEntry, 'details'>[]
  breaks(row: RosterRow): readonly ServiceBreak[]
  details(row: RosterRow): RosterDetails | null
  lastTrainedOn(row: RosterRow): Day | null
  postings(row: RosterRow): readonly RosterPosting[]
}

/**
 * A roster column. `field` is the official's field that the user must be allowed to read, and `needs` names the extra
 * data to load.
 */
type Column = {
  field: string
  needs?: 'degrees' | 'breaks' | 'details' | 'trainings' | 'postings'
  as?: 'day' | 'number' | 'money'
  of(row: RosterRow, facts: RosterCellContext): string | number | null
}

const ofRow = (field: keyof RosterRow): Column => ({field, of: (row) => row[field]})

const ofDetails = (field: keyof RosterDetails): Column => ({
  field,
  needs: 'details',
  of: (row, {details}) => details(row)?.[field] ?? null,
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

/** The level value for staff other than civil servants, who have no level. It distinguishes them from missing data. */
export const notApplicablePositionLevel = 'none'

function levelOf({personnelType, positionType, positionLevel}: RosterRow): string | null {
  if (positionLevel !== null) return formatPositionLevel(positionType, positionLevel)
  return personnelType === civilServant ? null : notApplicablePositionLevel
}

/** A posting that is still pending counts only if the roster, for a future date, already shows its level. */
function levelSinceOf(row: RosterRow, {postings}: RosterCellContext): Day | null {
  if (row.positionLevel === null) return null
  const inForce = postings(row).filter((posting) => Number(posting.pending) !== 1 || isSameLevel(posting, row))
  return findLevelSince(inForce, row)
}

const declared = {
  positionTitle: ofRow('positionTitle'),
  level: {field: 'positionLevel', of: levelOf},
  positionNumber: ofRow('positionNumber'),
  agency: {field: 'unitId', of: (row, {directory}) => directory.get(row.unitId ?? '')?.officeId ?? null},
  unit: ofRow('unitId'),
  kind: ofRow('personnelType'),
  status: ofRow('status'),
  sex: {field: 'sex', of: resolveOfficialSex},
  birthDate: {...ofRow('birthDate'), as: 'day'},
  age: {field: 'retiresOn', as: 'number', of: ageOf},
  enteredOn: {...ofRow('enteredOn'), as: 'day'},
  service: {field: 'enteredOn', needs: 'breaks', as: 'number', of: serviceOf},
  positionSince: {...ofDetails('positionSince'), as: 'day'},
  levelSince: {field: 'positionSince', needs: 'postings', as: 'day', of: levelSinceOf},
  retiresOn: {field: 'retiresOn', needs: 'breaks', as: 'day', of: retirementOf},
  lastDay: {field: 'retiresOn', needs: 'breaks', as: 'day', of: lastDayOf},
  retirementYear: {field: 'retiresOn', needs: 'breaks', of: retirementYearOf},
  educationLevel: {
    field: 'education',
    needs: 'degrees',
    of: (row, {degrees}) => getHighestEducationLevel(row.education, degrees(row)),
  },
  education: {
    field: 'education',
    needs: 'degrees',
    of: (row, {degrees}) => formatHighestEducation(row.education, degrees(row)),
  },
  degrees: {field: 'education', needs: 'degrees', of: degreesOf},
  lastTrainedOn: {field: 'training', needs: 'trainings', as: 'day', of: (row, {lastTrainedOn}) => lastTrainedOn(row)},
  phone: ofDetails('phone'),
  email: ofDetails('email'),
  salary: {...ofDetails('salary'), as: 'money'},
  nationalId: ofDetails('nationalId'),
} satisfies Record<string, Column>

export type RosterColumnName = keyof typeof declared
export const rosterColumns: Record<RosterColumnName, Column> = declared
export const rosterColumnNames = Object.keys(rosterColumns) as RosterColumnName[]

export const readRosterCell = (name: RosterColumnName, row: RosterRow, facts: RosterCellContext): ColumnValue =>
  facts.may(row, rosterColumns[name].field) ? rosterColumns[name].of(row, facts) : hiddenValue

/** Whether the user may read a roster column in at least one unit. Each row is still checked individually. */
export const canReadRosterColumn = (ability: Ability, name: RosterColumnName): boolean =>
  isPermittedInNamedUnit(ability, 'read', 'Official', rosterColumns[name].field)

/** Formats a roster value other than a date or an amount. */
export function formatRosterValue(
  name: RosterColumnName,
  value: ColumnValue,
  directory: UnitDirectory,
  t: Translate,
): string {
  if (value === hiddenValue) return t('list.hiddenValue')
  if (value === null) return t(name === 'lastTrainedOn' ? 'roster.neverTrained' : 'roster.unrecorded')
  if (name === 'agency' || name === 'unit') return directory.get(String(value))?.name ?? t('roster.unrecorded')
  if (name === 'level' && value === notApplicablePositionLevel) return t('roster.noLevel')
  if (name === 'retirementYear') return t('date.fy', {year: value})
  if (name !== 'educationLevel') return String(value)
  return t(value === 'other' ? 'roster.otherEducation' : `entry.value.educationLevel.${value}`)
}
