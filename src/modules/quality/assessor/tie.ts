// An assessor's conflicts of interest with the assessed office. They are calculated from the records for a given date,
// and never stored.

import type {Message} from '#lib'
import type {Called, Tenure} from '#modules/personnel'
import {addYears, type Day, isCalled} from '#thai'
import {linesOf, namesakesOf} from './assessor.ts'
import type {AssessorTable} from './tables.ts'

/**
 * A conflict of interest that disqualifies an assessor. `namesake` means that the official `officialId` has the same
 * name, and no one has yet recorded whether they are the same person.
 */
export type Tie = {
  kind: 'worked-here' | 'namesake' | 'kin' | 'each-other' | 'undeclared'
  officialId: string | null
  message: Message
}

/**
 * The records from which conflicts of interest are found. `called` maps an assessor's name to the province's officials
 * of that name. `auditKin` holds the names of relatives of the audit unit's staff.
 */
export type TieRecords = {
  called: ReadonlyMap<string, readonly Called[]>
  tenure: ReadonlyMap<string, Tenure>
  auditKin: readonly string[]
  /** The last day on which this audit unit assessed each office. */
  assessedByUs: ReadonlyMap<string, Day>
  years: number
}

type Of = Pick<
  AssessorTable,
  'name' | 'office' | 'officialId' | 'namesakes' | 'workedUntil' | 'kin' | 'declaredOn' | 'assessedByUsOn'
>

/** The name of an office without spaces, because people type it differently. */
export const officeKey = (office: string): string => office.replace(/\s+/g, '')

export function tiesOf(assessor: Of, records: TieRecords, day: Day): Tie[] {
  return [
    ...employmentTies(assessor, records, day),
    ...kin(assessor, records),
    ...eachOther(assessor, records, day),
  ].concat(assessor.declaredOn === null ? [tie('undeclared')] : [])
}

const tie = (
  kind: Tie['kind'],
  values?: Message['values'],
  key: string = kind,
  officialId: string | null = null,
): Tie => ({
  kind,
  officialId,
  message: {key: `assessor.tie.${key}`, ...(values ? {values} : {})},
})

/** Whether the cooling-off period has passed for a connection that ended on `until`. */
const isPast = (until: Day, {years}: TieRecords, day: Day): boolean => addYears(until, years) < day

function employmentTies(assessor: Of, records: TieRecords, day: Day): Tie[] {
  const {officialId, workedUntil, name} = assessor
  const others = namesakesOf(assessor)
  const bearers = (records.called.get(name) ?? []).filter(({id}) => id !== officialId && !others.includes(id))
  const candidates = [...(officialId === null ? [] : [{id: officialId, name}]), ...bearers]
  const found = candidates.flatMap(({id, name: called}): Tie[] => {
    const tenure = records.tenure.get(id)
    if (!tenure || tenure.since > day) return []
    const {serves, until, unitName} = tenure
    if (!serves && until !== null && isPast(until, records, day)) return []
    const values = {name: called, unit: unitName, until: until ?? ''}
    const when = serves ? 'Now' : until === null ? 'Once' : 'Until'
    return id === officialId
      ? [tie('worked-here', values, `worked${when}`, id)]
      : [tie('namesake', values, `namesake${when}`, id)]
  })
  if (found.some(({kind}) => kind === 'worked-here') || workedUntil === null || isPast(workedUntil, records, day))
    return found
  return [...found, tie('worked-here', {until: workedUntil}, 'toldWorked')]
}

/**
 * Returns a conflict if the assessor has declared relatives or is related to the audit unit's staff. The conflict does
 * not name the relatives.
 */
const kin = ({name, kin: declared}: Of, {auditKin}: TieRecords): Tie[] =>
  linesOf(declared).length > 0 || auditKin.some((each) => isCalled(each, name)) ? [tie('kin')] : []

/**
 * Returns a conflict if this audit unit recently assessed the assessor's office, because units that assess each other
 * are not independent.
 */
function eachOther({office, assessedByUsOn}: Of, records: TieRecords, day: Day): Tie[] {
  const last = [assessedByUsOn, records.assessedByUs.get(officeKey(office)) ?? null]
    .filter((each) => each !== null)
    .sort()
    .at(-1)
  return last === undefined || isPast(last, records, day) ? [] : [tie('each-other', {office, on: last}, 'eachOther')]
}
