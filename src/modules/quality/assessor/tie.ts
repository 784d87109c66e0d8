// An assessor's ties to the office he is to assess. They are worked out from the records for a given day, and never
// stored.

import type {Message} from '#lib'
import type {Called, Tenure} from '#modules/personnel'
import {addYears, type Day, isCalled} from '#thai'
import {linesOf, namesakesOf} from './assessor.ts'
import type {AssessorTable} from './tables.ts'

/**
 * Whoever has a tie may not assess. `namesake`: an official, `officialId`, has the same name, and nobody has said yet
 * whether he is the assessor.
 */
export type Tie = {
  kind: 'worked-here' | 'namesake' | 'kin' | 'each-other' | 'undeclared'
  officialId: string | null
  message: Message
}

/**
 * `called`: officials of the province who have an assessor's name, by that name. `auditKin`: names of relatives of the
 * audit unit's staff.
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

/** Whether something that ended on `until` no longer counts. */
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

/** Says only that there are relatives, not who they are. */
const kin = ({name, kin: declared}: Of, {auditKin}: TieRecords): Tie[] =>
  linesOf(declared).length > 0 || auditKin.some((each) => isCalled(each, name)) ? [tie('kin')] : []

/** Two units that assess each other are not independent. */
function eachOther({office, assessedByUsOn}: Of, records: TieRecords, day: Day): Tie[] {
  const last = [assessedByUsOn, records.assessedByUs.get(officeKey(office)) ?? null]
    .filter((each) => each !== null)
    .sort()
    .at(-1)
  return last === undefined || isPast(last, records, day) ? [] : [tie('each-other', {office, on: last}, 'eachOther')]
}
