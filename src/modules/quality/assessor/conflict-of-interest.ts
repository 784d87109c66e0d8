// An assessor's conflicts of interest with the assessed office. They are calculated from the records for a given date,
// and never stored.

import type {Message} from '#lib'
import type {OfficialNameMatch, Tenure} from '#modules/personnel'
import {addYears, type Day, isSameFullName} from '#thai'
import {parseSameNameOfficialIds, splitTrimmedLines} from './assessor.ts'
import type {AssessorTable} from './tables.ts'

/**
 * A conflict of interest that disqualifies an assessor. `namesake` means that the official `officialId` has the same
 * name, and no one has yet recorded whether they are the same person.
 */
export type AssessorConflict = {
  kind: 'worked-here' | 'namesake' | 'kin' | 'each-other' | 'undeclared'
  officialId: string | null
  message: Message
}

/**
 * The records from which conflicts of interest are found. `called` maps an assessor's name to the province's officials
 * of that name. `auditKin` holds the names of relatives of the audit unit's staff.
 */
export type AssessorConflictRecords = {
  called: ReadonlyMap<string, readonly OfficialNameMatch[]>
  tenure: ReadonlyMap<string, Tenure>
  auditKin: readonly string[]
  /** The last day on which this audit unit assessed each office. */
  assessedByUs: ReadonlyMap<string, Day>
  years: number
}

type AssessorDetails = Pick<
  AssessorTable,
  'name' | 'office' | 'officialId' | 'namesakes' | 'workedUntil' | 'kin' | 'declaredOn' | 'assessedByUsOn'
>

/** The name of an office without spaces, because people type it differently. */
export const officeNameComparisonKey = (office: string): string => office.replace(/\s+/g, '')

export function findAssessorConflicts(
  assessor: AssessorDetails,
  records: AssessorConflictRecords,
  day: Day,
): AssessorConflict[] {
  return [
    ...findEmploymentConflicts(assessor, records, day),
    ...findKinshipConflicts(assessor, records),
    ...findReciprocalConflicts(assessor, records, day),
  ].concat(assessor.declaredOn === null ? [buildConflict('undeclared')] : [])
}

const buildConflict = (
  kind: AssessorConflict['kind'],
  values?: Message['values'],
  key: string = kind,
  officialId: string | null = null,
): AssessorConflict => ({
  kind,
  officialId,
  message: {key: `assessor.tie.${key}`, ...(values ? {values} : {})},
})

/**
 * Whether the cooling-off period has passed since an assessor's relationship with the assessed office, such as
 * employment, ended on `until`.
 */
const hasCooledOff = (until: Day, {years}: AssessorConflictRecords, day: Day): boolean => addYears(until, years) < day

function findEmploymentConflicts(
  assessor: AssessorDetails,
  records: AssessorConflictRecords,
  day: Day,
): AssessorConflict[] {
  const {officialId, workedUntil, name} = assessor
  const others = parseSameNameOfficialIds(assessor)
  const bearers = (records.called.get(name) ?? []).filter(({id}) => id !== officialId && !others.includes(id))
  const candidates = [...(officialId === null ? [] : [{id: officialId, name}]), ...bearers]
  const found = candidates.flatMap(({id, name: called}): AssessorConflict[] => {
    const tenure = records.tenure.get(id)
    if (!tenure || tenure.since > day) return []
    const {serves, until, unitName} = tenure
    if (!serves && until !== null && hasCooledOff(until, records, day)) return []
    const values = {name: called, unit: unitName, until: until ?? ''}
    const when = serves ? 'Now' : until === null ? 'Once' : 'Until'
    return id === officialId
      ? [buildConflict('worked-here', values, `worked${when}`, id)]
      : [buildConflict('namesake', values, `namesake${when}`, id)]
  })
  if (found.some(({kind}) => kind === 'worked-here') || workedUntil === null || hasCooledOff(workedUntil, records, day))
    return found
  return [...found, buildConflict('worked-here', {until: workedUntil}, 'toldWorked')]
}

/**
 * Returns a conflict if the assessor has declared relatives or is related to the audit unit's staff. The conflict does
 * not name the relatives.
 */
const findKinshipConflicts = (
  {name, kin: declared}: AssessorDetails,
  {auditKin}: AssessorConflictRecords,
): AssessorConflict[] =>
  splitTrimmedLines(declared).length > 0 || auditKin.some((each) => isSameFullName(each, name))
    ? [buildConflict('kin')]
    : []

/**
 * Returns a conflict if this audit unit recently assessed the assessor's office, because units that assess each other
 * are not independent.
 */
function findReciprocalConflicts(
  {office, assessedByUsOn}: AssessorDetails,
  records: AssessorConflictRecords,
  day: Day,
): AssessorConflict[] {
  const last = [assessedByUsOn, records.assessedByUs.get(officeNameComparisonKey(office)) ?? null]
    .filter((each) => each !== null)
    .sort()
    .at(-1)
  return last === undefined || hasCooledOff(last, records, day)
    ? []
    : [buildConflict('each-other', {office, on: last}, 'eachOther')]
}
