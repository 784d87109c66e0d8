// Builds an official's database row from plain values, including its encrypted and calculated columns.

import {blindIndex, decryptFieldText, encryptFieldText, type Keys} from '#lib'
import {buildNormalisedSearchText, nationalIdEncryptionPurpose, sortKey, stripThousandsSeparators} from '#thai'
import {calculateRetirementDate, retirementAge} from '../retirement/retirement.ts'
import type {OfficialTable, PostingColumns} from '../tables.ts'
import type {ParsedOfficial} from '../workbook/reading.ts'
import {resolveOfficialStatus, toStoredOfficialStatus} from './official-status.ts'
import {calculateOfficialSearchBucket} from './search/index.ts'

/**
 * An official's data in the personnel register, without the national ID. The salary is monthly and in satang
 * (hundredths of a baht).
 */
export type OfficialValues = Omit<ParsedOfficial, 'nationalId'>

/** A row whose status, type and level come from the fixed lists, as in every row of the register. */
export type OfficialRow = OfficialTable & OfficialValues

/** A keyed hash by which a national id can be found, but not read. */
export const nationalIdIndex = (keys: Pick<Keys, 'index'>, nationalId: string): string =>
  blindIndex(keys, nationalIdEncryptionPurpose, nationalId)

export const encryptNationalId = (keys: Pick<Keys, 'field'>, nationalId: string): string =>
  encryptFieldText(keys, nationalIdEncryptionPurpose, nationalId)

export const decryptNationalId = (keys: Pick<Keys, 'field'>, sealed: string): string =>
  decryptFieldText(keys, nationalIdEncryptionPurpose, sealed)

/** The national id; null if its key is lost, as after a restore without keys. */
export function tryDecryptNationalId(
  keys: Pick<Keys, 'field'>,
  {nationalIdSealed}: Pick<OfficialTable, 'nationalIdSealed'>,
): string | null {
  try {
    return decryptNationalId(keys, nationalIdSealed)
  } catch {
    return null
  }
}

/** The maximum length of the search text, which is what its database index covers. */
const maxSearchTextLength = 255

type Derived = Pick<OfficialTable, 'sortKey' | 'searchText' | 'shelf' | 'retiresOn'>

/** The calculated columns. Staff of every kind retire by the rule for civil servants (RT-01). */
export function deriveOfficialColumns(official: OfficialValues, formerNames: string | null = null): Derived {
  const {firstName, surname, positionTitle, positionNumber, birthDate} = official
  // Put the surname both before and after the first name, so that a search finds the name in either order.
  const sought = buildNormalisedSearchText(
    surname,
    firstName,
    surname,
    positionTitle ?? '',
    stripThousandsSeparators(positionNumber ?? ''),
  )
  // Append former names to the search text after a space, the only space in that text. For users who may not see former
  // names, a query can then search only the part before the space.
  const former = formerNames ? ` ${buildNormalisedSearchText(formerNames)}` : ''
  const key = sortKey(firstName, surname)
  return {
    sortKey: key,
    searchText: (sought + former).slice(0, maxSearchTextLength),
    shelf: calculateOfficialSearchBucket(key),
    retiresOn: calculateRetirementDate(birthDate, retirementAge),
  }
}

const derivedFrom = ['firstName', 'surname', 'positionTitle', 'positionNumber', 'birthDate'] as const

/**
 * Recalculates the derived columns of an existing official. A manually corrected retirement date stays until the birth
 * date changes.
 */
export function recalculateOfficialColumns(row: OfficialRow, values: OfficialValues): Derived {
  if (derivedFrom.every((field) => row[field] === values[field])) {
    const {sortKey, searchText, shelf: bucket, retiresOn} = row
    return {sortKey, searchText, shelf: bucket, retiresOn}
  }
  const derived = deriveOfficialColumns(values, row.formerNames)
  return row.birthDate === values.birthDate ? {...derived, retiresOn: row.retiresOn} : derived
}

/** Builds the row of a new official. `index` is the blind index of the national ID, if already calculated. */
export function buildNewOfficialRow(
  keys: Pick<Keys, 'field' | 'index'>,
  id: string,
  official: ParsedOfficial,
  now: string,
  index = nationalIdIndex(keys, official.nationalId),
): OfficialRow {
  return {
    id,
    nationalIdSealed: encryptNationalId(keys, official.nationalId),
    nationalIdIndex: index,
    ...toOfficialColumns(official),
    ...deriveOfficialColumns(official),
    sex: null,
    formerNames: null,
    positionId: null,
    onProbationSince: null,
    probationEvaluations: 0,
    probationExtended: 0,
    probationExtendedAgain: 0,
    absentSince: null,
    absenceExcused: null,
    disciplinaryCaseOpenedOn: null,
    noDisciplinaryCase: null,
    createdAt: now,
    changedAt: now,
    version: 1,
  }
}

/** Picks an official's editable values from a row, always in the same key order. */
export const pickOfficialValues = (row: OfficialValues): OfficialValues => ({
  title: row.title,
  firstName: row.firstName,
  surname: row.surname,
  birthDate: row.birthDate,
  enteredOn: row.enteredOn,
  personnelType: row.personnelType,
  positionNumber: row.positionNumber,
  positionTitle: row.positionTitle,
  positionType: row.positionType,
  positionLevel: row.positionLevel,
  positionSince: row.positionSince,
  unitId: row.unitId,
  salary: row.salary,
  education: row.education,
  phone: row.phone,
  email: row.email,
  status: resolveOfficialStatus(row),
})

/** Converts an official's values to their stored columns, splitting the status into `status` and `isElsewhere`. */
export const toOfficialColumns = (values: OfficialValues) => ({
  ...pickOfficialValues(values),
  ...toStoredOfficialStatus(resolveOfficialStatus(values)),
})

/**
 * Returns the value of an official's field as it appears in forms, workbooks and audit events. The status is combined
 * from two columns, `status` and `isElsewhere`. All other fields are returned as stored.
 */
export const readOfficialField = <Row extends OfficialValues, Field extends keyof Row>(row: Row, field: Field) =>
  (field === 'status' ? resolveOfficialStatus(row) : row[field]) as Row[Field]

export const postingFields = [
  'positionNumber',
  'positionTitle',
  'positionType',
  'positionLevel',
  'unitId',
] as const satisfies readonly (keyof OfficialValues & keyof PostingColumns)[]

/**
 * Builds the columns that record an official's position and unit, effective from `positionSince`. `positionId` links to
 * the numbered position that they hold.
 */
export const toPostingColumns = (official: OfficialValues, positionId: string | null): PostingColumns => ({
  positionId,
  positionNumber: official.positionNumber,
  positionTitle: official.positionTitle,
  positionType: official.positionType,
  positionLevel: official.positionLevel,
  positionSince: official.positionSince,
  unitId: official.unitId,
})
