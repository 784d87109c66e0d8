// The columns of a roster: who may read each, and its value for an official on a day.
import {type Ability, branches, type Translate} from '#core'
import {type Day, fiscalYearOf, fiscalYearStart} from '#thai'
import {educationLevelOf, educationOf} from '../entry/education.ts'
import type {Entry} from '../entry/entry.ts'
import {civilServant, levelName} from '../official/official.ts'
import {sexOf} from '../official/sex.ts'
import {type Break, countedFrom, lastingBreak, monthsBetween} from '../official/tenure/index.ts'
import type {Directory} from '../unit/unit-directory.ts'
import type {RosterRow} from './roster.store.ts'

export type Details = Record<'nationalId' | 'positionSince' | 'phone' | 'email', string | null> & {
  salary: number | null
}

/** What is known of some officials on the roster's day besides their rows. */
export type Facts = {
  day: Day
  directory: Directory
  may(row: RosterRow, field: string): boolean
  degrees(row: RosterRow): readonly Pick<Entry, 'details'>[]
  breaks(row: RosterRow): readonly Break[]
  details(row: RosterRow): Details | null
}

/** Stands for a value that this reader may not see. Null is a value that is not recorded. */
export const hidden = Symbol('hidden')
export type Value = string | number | null | typeof hidden

/** `field`: of the official, which the reader must be allowed to read. `needs`: what has to be loaded for it. */
type Column = {
  field: string
  needs?: 'degrees' | 'breaks' | 'details'
  as?: 'day' | 'number' | 'money'
  of(row: RosterRow, facts: Facts): string | number | null
}

const ofRow = (field: keyof RosterRow): Column => ({field, of: (row) => row[field]})

const ofDetails = (field: keyof Details): Column => ({
  field,
  needs: 'details',
  of: (row, {details}) => details(row)?.[field] ?? null,
})

const yearsBetween = (from: Day, to: Day): number => Math.max(0, Math.floor(monthsBetween(from, to) / 12))

/** The age at the start of the fiscal year follows from the retirement day, so it gives no birthday away. */
const ageOf = (row: RosterRow, {day, may}: Facts): number =>
  yearsBetween(row.birthDate, may(row, 'birthDate') ? day : fiscalYearStart(fiscalYearOf(day)))

/** Whole years without the time out of service, as on the page of his file. */
function serviceOf(row: RosterRow, {day, breaks}: Facts): number | null {
  const gone = lastingBreak(breaks(row))
  const end = gone ? gone.from : day
  return end === null ? null : yearsBetween(countedFrom(row.enteredOn, breaks(row)), end)
}

/** Only civil servants have a level; that others have none is no gap in their files. */
export const noLevel = 'none'

function levelOf({personnelType, positionType, positionLevel}: RosterRow): string | null {
  if (positionLevel !== null) return levelName(positionType, positionLevel)
  return personnelType === civilServant ? null : noLevel
}

const declared = {
  positionTitle: ofRow('positionTitle'),
  level: {field: 'positionLevel', of: levelOf},
  positionNumber: ofRow('positionNumber'),
  agency: {field: 'unitId', of: (row, {directory}) => directory.get(row.unitId ?? '')?.officeId ?? null},
  unit: ofRow('unitId'),
  kind: ofRow('personnelType'),
  status: ofRow('status'),
  sex: {field: 'sex', of: sexOf},
  birthDate: {...ofRow('birthDate'), as: 'day'},
  age: {field: 'retiresOn', as: 'number', of: ageOf},
  enteredOn: {...ofRow('enteredOn'), as: 'day'},
  service: {field: 'enteredOn', needs: 'breaks', as: 'number', of: serviceOf},
  positionSince: {...ofDetails('positionSince'), as: 'day'},
  retiresOn: {...ofRow('retiresOn'), as: 'day'},
  educationLevel: {
    field: 'education',
    needs: 'degrees',
    of: (row, {degrees}) => educationLevelOf(row.education, degrees(row)),
  },
  education: {field: 'education', needs: 'degrees', of: (row, {degrees}) => educationOf(row.education, degrees(row))},
  phone: ofDetails('phone'),
  email: ofDetails('email'),
  salary: {...ofDetails('salary'), as: 'money'},
  nationalId: ofDetails('nationalId'),
} satisfies Record<string, Column>

export type ColumnName = keyof typeof declared
export const columns: Record<ColumnName, Column> = declared
export const columnNames = Object.keys(columns) as ColumnName[]

export const cellOf = (name: ColumnName, row: RosterRow, facts: Facts): Value =>
  facts.may(row, columns[name].field) ? columns[name].of(row, facts) : hidden

/** Whether the reader may read a column in some unit. Each row is checked by itself all the same. */
export const isOffered = (ability: Ability, name: ColumnName): boolean =>
  branches(ability, 'read', 'Official', columns[name].field)?.some(
    ({field, values}) => field === 'unitId' && values.length > 0,
  ) ?? false

/** A value that is no day and no amount, in words. */
export function labelOf(name: ColumnName, value: Value, directory: Directory, t: Translate): string {
  if (value === hidden) return t('roster.hidden')
  if (value === null) return t('roster.unrecorded')
  if (name === 'agency' || name === 'unit') return directory.get(String(value))?.name ?? t('roster.unrecorded')
  if (name === 'level' && value === noLevel) return t('roster.noLevel')
  if (name !== 'educationLevel') return String(value)
  return t(value === 'other' ? 'roster.otherEducation' : `entry.value.educationLevel.${value}`)
}
