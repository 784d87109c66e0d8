// Reads the current facts about a round's officials from personnel files, leave records and appraisals.
import {inBatches, type Reader} from '#core'
import {pluckIds} from '#lib'
import {loadAppraisalRoundsEndingOn, loadScoresForSalaryIncrease} from '#modules/performance'
import {
  atWorkStatus,
  getGovernorAuthority,
  type HalfYearLeave,
  isSubunitWithinOffice,
  leftServiceStatus,
  loadHalfYearLeave,
  mapUnitsToDepartments,
  servingElsewhereStatus,
  suspendedStatus,
} from '#modules/personnel'
import {addDays, addMonths, type Day, daysBetween} from '#thai'
import type {PendingAmendedSalaries} from '../order/pay.store.ts'
import {findRowValidOn} from '../order/pay-plan.ts'
import {isEmployeeRound, type RoundKey, salaryRoundDates} from '../round/round.ts'
import {daysInAMonth, type SalaryFactsFromPersonnelFile} from './line.ts'
import {loadPersonnelDataForSalaryRound, type SalaryRoundPersonnelData} from './register.store.ts'

type Period = {from: Day; to: Day}
type Status = {validFrom: Day | null; status: string}

/**
 * Returns the length of a period in months. Each day counts as a fraction of its own month, so 2 December to 31 March
 * is less than four months.
 */
function monthsIn({from, to}: Period): number {
  let months = 0
  for (let first = `${from.slice(0, 8)}01`; first <= to && from <= to; first = addMonths(first, 1)) {
    const next = addMonths(first, 1)
    months += daysBetween(from > first ? from : first, to < next ? addDays(to, 1) : next) / daysBetween(first, next)
  }
  return months
}

/**
 * Returns the months of a period spent in each status. `statuses` must be in date order; `atFirst` is the status before
 * the first of them.
 */
export function countMonthsByStatus(statuses: readonly Status[], atFirst: string, period: Period): Map<string, number> {
  const months = new Map<string, number>()
  const all = [{validFrom: null, status: atFirst}, ...statuses]
  for (const [at, {validFrom, status}] of all.entries()) {
    const next = all[at + 1]
    if (next?.validFrom === null) continue
    const from = validFrom !== null && validFrom > period.from ? validFrom : period.from
    const to = next && next.validFrom <= period.to ? addDays(next.validFrom, -1) : period.to
    months.set(status, (months.get(status) ?? 0) + monthsIn({from, to}))
  }
  return months
}

type Round = RoundKey & {unitId: string}
type Person = SalaryRoundPersonnelData['people'][number]

const isInService = ({id, enteredOn, retiresOn}: Person, {statuses}: SalaryRoundPersonnelData, day: Day) =>
  enteredOn <= day &&
  (retiresOn === null || retiresOn > day) &&
  findRowValidOn(statuses.get(id), day)?.status !== leftServiceStatus

/**
 * Returns an official's posting, department, administration and paying office on a date. An entry in the personnel file
 * takes precedence over the position's data.
 */
function findAffiliation({id}: Person, {postings, entries, posts}: SalaryRoundPersonnelData, day: Day) {
  const posting = findRowValidOn(postings.get(id), day) ?? postings.get(id)?.[0]
  const post = posts.get(posting?.positionId ?? '')
  const own = findRowValidOn(
    entries.get(id)?.filter(({kind}) => kind === 'belonging'),
    day,
  )?.details
  return {
    posting,
    department: own?.department || post?.department || null,
    administration: own?.administration ?? post?.administration ?? null,
    payer: own?.payer ?? post?.payer ?? null,
  }
}

/** The maximum number of IDs in a query's filter. */
const maxIdsInFilter = 1000

/**
 * Loads the data needed to decide each official's salary increase, and the name of their budget pool. It covers
 * everyone who served in the province on the round's payroll date, or those of them who are in `officialIds`.
 */
export async function loadOfficialFactsForRound(
  db: Reader,
  round: Round,
  officialIds: string[] | null = null,
  planned?: PendingAmendedSalaries,
) {
  if (officialIds === null) return loadFactsOfBatch(db, round, null, planned)
  const batches: Awaited<ReturnType<typeof loadFactsOfBatch>>[] = []
  await inBatches(
    officialIds,
    async (ids) => batches.push(await loadFactsOfBatch(db, round, ids, planned)),
    maxIdsInFilter,
  )
  return {
    people: batches.flatMap(({people}) => people),
    elsewhere: new Set(batches.flatMap(({elsewhere}) => [...elsewhere])),
  }
}

async function loadFactsOfBatch(
  db: Reader,
  round: Round,
  officialIds: string[] | null,
  planned?: PendingAmendedSalaries,
) {
  const {unitId: provinceId, staffKind, effectiveOn} = round
  const days = salaryRoundDates(round)
  const register = await loadPersonnelDataForSalaryRound(db, {
    provinceId,
    staffKind,
    officialIds,
    from: days.from,
    until: effectiveOn,
  })
  for (const [officialId, more] of planned ?? []) {
    const salaries = [...(register.salaries.get(officialId) ?? []), ...more.map((each) => ({...each, officialId}))]
    register.salaries.set(
      officialId,
      salaries.sort((one, other) => (one.validFrom ?? '').localeCompare(other.validFrom ?? '')),
    )
  }
  const departments = mapUnitsToDepartments(register.units)
  // Exclude officials who served elsewhere on the round's payroll cut-off date. Their employer on that date pays for
  // the increase, even if they have moved here since.
  const elsewhere = new Set(
    pluckIds(register.people).filter(
      (id) => findRowValidOn(register.statuses.get(id), days.frozenOn)?.status === servingElsewhereStatus,
    ),
  )
  const people = register.people.flatMap((person) => {
    const {posting, department} = findAffiliation(person, register, days.frozenOn)
    const isIn = posting && departments.has(posting.unitId) && isInService(person, register, days.frozenOn)
    return isIn && !elsewhere.has(person.id) ? {...person, unitId: posting.unitId, department} : []
  })
  const appraisals = await loadAppraisalRoundsEndingOn(db, provinceId, staffKind, days.to)
  const scores = await loadScoresForSalaryIncrease(
    db,
    appraisals.ids,
    people.length <= maxIdsInFilter ? pluckIds(people) : null,
  )
  const leave = isEmployeeRound(round) ? new Map<string, HalfYearLeave>() : await loadHalfYearLeave(db, people, days)
  // Salary budget pools are named after departments. For an official whose department is not recorded, use a
  // colleague's department, or else the name of the office.
  const names = new Map<string | undefined, string>()
  for (const {unitId, department} of people) if (department) names.getOrInsert(departments.get(unitId), department)
  for (const unit of register.units)
    if (!isSubunitWithinOffice(unit)) names.getOrInsert(departments.get(unit.id), unit.name)
  return {
    elsewhere,
    people: people.map((person) => {
      const {score = null, grade = null} = scores.get(person.id) ?? {}
      const recorded: SalaryFactsFromPersonnelFile = {
        ...postAndPay(person, register, round),
        ...calculateServiceFacts(person, register, round, leave.get(person.id)),
        score,
        grade,
      }
      const pool = person.department ?? names.get(departments.get(person.unitId)) ?? ''
      return {officialId: person.id, pool, recorded: JSON.stringify(recorded)}
    }),
  }
}

function postAndPay(person: Person & {unitId: string}, register: SalaryRoundPersonnelData, round: Round) {
  const {frozenOn, to} = salaryRoundDates(round)
  const retires = person.retiresOn === round.effectiveOn && isInService(person, register, to)
  // A retiring official's increase takes effect on their last day, so that day's salary may already include it.
  const salaryDate = retires ? addDays(to, -1) : to
  const {posting, administration, payer} = findAffiliation(person, register, to)
  const {positionNumber = null, positionTitle = null, positionType = null, positionLevel = null} = posting ?? {}
  const payroll = findRowValidOn(register.salaries.get(person.id), frozenOn)?.salary ?? null
  const salary = findRowValidOn(register.salaries.get(person.id), salaryDate)?.salary ?? null
  const post = {kind: round.staffKind, positionType, level: positionLevel}
  // If the position's administration is unknown, assume `provincial` for this check. That still detects an agency head,
  // whose salary increase the governor does not order under any administration.
  const power = getGovernorAuthority({...post, administration: administration ?? 'provincial'})?.salary
  const isElsewhere = power === 'told' || power === 'opinion'
  const frozen = findAffiliation(person, register, frozenOn).posting
  const contracts = register.entries.get(person.id)?.filter(({kind}) => kind === 'contract')
  const stays = isInService(person, register, round.effectiveOn)
  return {
    unitId: person.unitId,
    positionNumber,
    positionTitle,
    positionType,
    positionLevel,
    payer,
    payroll,
    salary,
    payGroup: findRowValidOn(contracts, to)?.details.payGroup ?? null,
    isHere: isElsewhere ? false : administration === null ? null : true,
    hasMoved: salary !== payroll || posting?.unitId !== frozen?.unitId || positionLevel !== frozen?.positionLevel,
    ends: retires ? ('retires' as const) : stays ? null : ('left' as const),
  }
}

function calculateServiceFacts(
  person: Person,
  register: SalaryRoundPersonnelData,
  round: Round,
  leave: HalfYearLeave | undefined,
) {
  const {id, enteredOn, absentSince, absenceExcused} = person
  const {from, to} = salaryRoundDates(round)
  const months = countMonthsByStatus(register.statuses.get(id) ?? [], atWorkStatus, {
    from: enteredOn > from ? enteredOn : from,
    to,
  })
  const sum = (...statuses: string[]) => statuses.reduce((all, status) => all + (months.get(status) ?? 0), 0)
  // Study leave may be recorded as a status, as leave, or as both, so the larger figure counts.
  const away = Math.max(sum('ลาศึกษาต่อ'), (leave?.daysAway ?? 0) / daysInAMonth)
  const isWithin = (day: Day | null) => day !== null && from <= day && day <= to
  const isPunished = register.entries
    .get(id)
    ?.some(({kind, validFrom, details}) => kind === 'penalty' && isWithin(validFrom) && details.penalty !== 'ภาคทัณฑ์')
  // A suspension or study leave that was imported from a workbook may have no start date. The months served and the
  // months suspended are then unknown.
  const atFirst = findRowValidOn(register.statuses.get(id), from)
  const isUndated = atFirst?.validFrom === null && [suspendedStatus, 'ลาศึกษาต่อ'].includes(atFirst.status)
  const unexcused = leave?.unexcusedDays ?? null
  // Rounds a number of months to two decimals. One day is about 0.03 months, so this rounding cannot change whether an
  // eligibility limit is met.
  const rounded = (value: number) => Math.max(0, Math.round(value * 100) / 100)
  return {
    monthsServed: isUndated ? null : rounded(sum(atWorkStatus, servingElsewhereStatus, 'ช่วยราชการ', 'ลาศึกษาต่อ') - away),
    monthsSuspended: isUndated ? null : rounded(sum(suspendedStatus, leftServiceStatus)),
    leaveDays: leave?.leaveDays ?? null,
    leaveTimes: leave?.leaveTimes ?? null,
    lateTimes: leave?.lateTimes ?? null,
    unexcusedAbsenceDays: isWithin(absentSince) && absenceExcused === 0 ? unexcused || 1 : unexcused,
    penaltyAboveProbation: isPunished || null,
    criminalSentence: null,
    ...(leave?.contradictions && {leaveContradictions: leave.contradictions}),
    ...(leave?.laterForms && {laterLeave: leave.laterForms}),
  }
}
