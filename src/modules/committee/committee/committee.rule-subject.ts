// Loads the data about committees that the compliance rules check, for many committees at once.

import {can} from '#core'
import {type RuleRecord, type RuleSubject, recurringDutyDateFields, type Subject} from '#core/rules'
import {pluckIds, readJson} from '#lib'
import {listOfficialsInServiceOrders} from '#modules/personnel'
import {addDays, type Day, daysBetween} from '#thai'
import type {CommitteeMemberTable, CommitteeTable} from '../tables.ts'
import {type ChairRole, chairRoles, findChairRole} from './chair-role.ts'
import {allCommittees} from './committee.store.ts'
import {wordSeatDeadline} from './committee.tasks.ts'
import {isCommitteeOpenOn} from './committee.ts'
import {listCommitteeSeats} from './member.store.ts'
import {isSeatOccupiedOn} from './member.ts'
import {filterCivilServantIds, listCommitteeIdsOfOfficials} from './member-record.store.ts'
import {findFormToFixCommitteeBreach} from './resolving-forms.ts'
import {
  calculateTermYears,
  countConsecutiveTerms,
  findLastEndedTerm,
  listSeatVacancies,
  loadTermRules,
} from './seat-status.ts'
import {listVacanciesAndRenewalsToCheck} from './successions.ts'

/** The committee types that the compliance rules distinguish. Types without their own law count as `other`. */
const evaluatedKinds = ['ocsc-subcommittee', 'good-governance', 'ethics', 'audit', 'fact-finding', 'other'] as const
const expertFields = ['human-resources', 'management', 'law'] as const

const messageKeys = (values: readonly string[], area: string) =>
  Object.fromEntries(values.map((value) => [value, `committee.${area}.${value}`]))

const committeeSubject: Subject = {
  name: 'committee',
  label: {th: 'คณะกรรมการ', en: 'committee'},
  facts: {
    ...recurringDutyDateFields,
    kind: {
      type: 'text',
      values: evaluatedKinds,
      valueKeys: messageKeys(evaluatedKinds, 'judgedKind'),
      label: {th: 'ประเภทของคณะกรรมการ', en: 'kind of committee'},
    },
    chairRole: {
      type: 'text',
      values: chairRoles,
      valueKeys: messageKeys(chairRoles, 'chairRole'),
      label: {th: 'ตำแหน่งของประธาน', en: 'office of the chair'},
    },
    viceChairs: {type: 'int', label: {th: 'จำนวนรองประธาน', en: 'vice-chairs'}},
    experts: {type: 'int', label: {th: 'จำนวนผู้ทรงคุณวุฒิ', en: 'experts'}},
    expertFields: {
      type: 'list',
      values: expertFields,
      valueKeys: messageKeys(expertFields, 'field'),
      label: {th: 'ด้านของผู้ทรงคุณวุฒิ', en: 'fields of the experts'},
    },
    expertsFromCivilServiceHere: {
      type: 'int',
      label: {th: 'จำนวนผู้ทรงคุณวุฒิที่เป็นข้าราชการในจังหวัด', en: 'experts who are civil servants of the province'},
    },
    officials: {type: 'int', label: {th: 'จำนวนข้าราชการที่ได้รับเลือก', en: 'elected officials'}},
    officialMinistriesRepeated: {
      type: 'int',
      label: {
        th: 'จำนวนข้าราชการที่ได้รับเลือกซึ่งสังกัดกระทรวงซ้ำกัน',
        en: 'elected officials of a ministry that has one already',
      },
    },
    secretaries: {type: 'int', label: {th: 'จำนวนเลขานุการ', en: 'secretaries'}},
    longestTermYears: {type: 'number', label: {th: 'วาระที่ยาวที่สุด (ปี)', en: 'longest term in years'}},
    mostConsecutiveExpertTerms: {
      type: 'int',
      label: {th: 'จำนวนวาระติดต่อกันมากที่สุดของผู้ทรงคุณวุฒิ', en: 'most terms in a row of an expert'},
    },
    mostCommitteesOfAnExpert: {
      type: 'int',
      label: {th: 'จำนวน อ.ก.พ. มากที่สุดที่ผู้ทรงคุณวุฒิคนหนึ่งดำรงตำแหน่ง', en: 'most such committees an expert sits on'},
    },
    termEndedOn: {type: 'date', label: {th: 'วันที่วาระครั้งล่าสุดสิ้นสุด', en: 'day the last term ended'}},
    renewedOn: {type: 'date', label: {th: 'วันที่ได้กรรมการชุดใหม่ครบ', en: 'day all of them were followed'}},
    oldestVacancyOn: {
      type: 'date',
      label: {th: 'วันที่ตำแหน่งว่างลงก่อนครบวาระ', en: 'day a seat fell vacant before its term'},
    },
    termDaysLeftAtVacancy: {
      type: 'int',
      label: {th: 'จำนวนวันของวาระที่เหลือเมื่อว่างลง', en: 'days of the term left at the vacancy'},
    },
    slowestRefillDays: {
      type: 'int',
      absent: 0,
      label: {th: 'จำนวนวันที่นานที่สุดกว่าจะแต่งตั้งแทนในวาระนี้', en: 'longest time to fill a seat in this term, in days'},
    },
    termDaysLeftAtSlowestRefill: {
      type: 'int',
      absent: 0,
      label: {th: 'จำนวนวันของวาระที่เหลือเมื่อตำแหน่งนั้นว่างลง', en: 'days of the term left when that seat fell vacant'},
    },
    executiveMembersFromLocalCouncils: {
      type: 'int',
      label: {th: 'จำนวนผู้แทนสภาท้องถิ่นที่ดำรงตำแหน่งบริหาร', en: 'members from local councils who are executives'},
    },
  },
}

const maxOrZero = (numbers: readonly number[]): number => Math.max(0, ...numbers)

const toEvaluatedKind = (kind: string) => evaluatedKinds.find((each) => each === kind) ?? 'other'

/**
 * Finds the vacancy in the committee's current term that took longest to fill. No built-in compliance rule uses this
 * value, but rules that an office defines itself can.
 */
function slowestRefill(seats: readonly CommitteeMemberTable[], day: Day) {
  const refills = seats.flatMap(({replacesId, fromDay}) => {
    const {endedOn, toDay} = seats.find(({id}) => id === replacesId) ?? {}
    if (!endedOn || !toDay || toDay < day || fromDay > day || fromDay <= endedOn) return []
    return {
      slowestRefillDays: daysBetween(endedOn, fromDay),
      termDaysLeftAtSlowestRefill: daysBetween(endedOn, toDay) + 1,
    }
  })
  return refills.sort((one, other) => other.slowestRefillDays - one.slowestRefillDays)[0]
}

/** Builds the compliance facts about one committee on a date, omitting facts that were not recorded. */
export function buildCommitteeFacts(
  {kind}: Pick<CommitteeTable, 'kind'>,
  seats: readonly CommitteeMemberTable[],
  civilServants: ReadonlySet<string>,
  day: Day,
  chairRole?: ChairRole,
) {
  const sitting = seats.filter((seat) => isSeatOccupiedOn(seat, day))
  const as = (capacity: string) => sitting.filter((seat) => seat.capacity === capacity)
  const experts = as('expert')
  const covered = [...new Set(experts.flatMap(({fields}) => (fields === null ? [] : readJson(fields))))]
  const areFieldsKnown = covered.length === expertFields.length || experts.every(({fields}) => fields !== null)
  const elected = as('elected')
  const ministries = elected.flatMap(({ministry}) => ministry ?? [])
  const [vacancy] = listSeatVacancies(seats, day)
  const term = findLastEndedTerm(seats, day)
  const councils = as('local-council')
  const termFacts = {
    kind: toEvaluatedKind(kind),
    termEndedOn: term.endedOn,
    renewedOn: term.renewedOn,
    oldestVacancyOn: vacancy?.since ?? null,
    termDaysLeftAtVacancy: vacancy?.daysLeft ?? 0,
  }
  const composition = {
    ...(chairRole && {chairRole}),
    viceChairs: as('vice-chair').length,
    experts: experts.length,
    ...(areFieldsKnown && {expertFields: covered}),
    expertsFromCivilServiceHere: experts.filter(({officialId}) => civilServants.has(officialId ?? '')).length,
    officials: elected.length,
    ...(ministries.length === elected.length
      ? {officialMinistriesRepeated: ministries.length - new Set(ministries).size}
      : {}),
    secretaries: as('secretary').length,
    longestTermYears: maxOrZero(sitting.map(calculateTermYears)),
    mostConsecutiveExpertTerms: maxOrZero(experts.map((seat) => countConsecutiveTerms(seat, seats))),
    ...(experts.every(({otherCommittees}) => otherCommittees !== null)
      ? {mostCommitteesOfAnExpert: maxOrZero(experts.map(({otherCommittees}) => 1 + (otherCommittees ?? 0)))}
      : {}),
    ...slowestRefill(seats, day),
    ...(councils.every(({localExecutive}) => localExecutive !== null)
      ? {executiveMembersFromLocalCouncils: councils.filter(({localExecutive}) => localExecutive === 1).length}
      : {}),
  }
  // Leave out the facts about the committee's membership until at least one member is recorded. The compliance rules
  // then treat those facts as unknown.
  return {...termFacts, ...(seats.length > 0 && composition)}
}

/**
 * Committees of these types keep their compliance results after they are closed. The rules then check the membership
 * that the committee had on its last day.
 */
const kindsWithRules = ['ocsc-subcommittee', 'good-governance']

const lapsedComposition = Object.fromEntries(
  [
    'civil-service/expert-fields-covered',
    'civil-service/officials-from-different-ministries',
    'civil-service/subcommittee-composition',
    'civil-service/subcommittee-terms',
    'prime-minister/good-governance-composition',
  ].map((rule) => [rule, [{key: '', name: '', facts: {}, hasLapsed: true}]]),
)

export const committeeRuleSubject: RuleSubject = {
  subject: committeeSubject,
  record: 'Committee',
  changesBack: true,
  keeper: 'committee-secretary',
  async facts(deps, which, on = null, isFuture = false) {
    const {db, clock} = deps
    const day = on ?? clock.today()
    const all = await allCommittees(db)
    const closed = all.filter((row) => !isCommitteeOpenOn(row, day) && kindsWithRules.includes(row.kind))
    const formerSeats = await listCommitteeSeats(db, pluckIds(closed))
    const wasConstituted = ({id}: CommitteeTable) => formerSeats.some(({committeeId}) => committeeId === id)
    const judged = all.filter((row) => isCommitteeOpenOn(row, day) || wasConstituted(row))
    const rows =
      'ids' in which
        ? judged.filter(({id}) => which.ids.includes(id))
        : judged.filter(({id}) => which.after === null || id > which.after).slice(0, which.limit)
    const seats = await listCommitteeSeats(db, pluckIds(rows), isFuture ? 'ordered' : 'recorded')
    const byCommittee = Map.groupBy(seats, ({committeeId}) => committeeId)
    const experts = seats.flatMap(({capacity, officialId}) => (capacity === 'expert' && officialId ? officialId : []))
    const civilServants = await filterCivilServantIds(db, experts)
    const law = await loadTermRules(deps)
    const records: RuleRecord[] = []
    for (const row of rows) {
      const own = byCommittee.get(row.id) ?? []
      const closedOn = isCommitteeOpenOn(row, day) ? null : row.closedOn
      const lastDay = closedOn === null ? day : addDays(closedOn, -1)
      records.push({
        id: row.id,
        label: row.name,
        unitId: row.unitId,
        facts: buildCommitteeFacts(row, own, civilServants, lastDay, await findChairRole(db, row.kind, own, lastDay)),
        occurrences: {
          ...listVacanciesAndRenewalsToCheck(row.kind === 'ocsc-subcommittee' ? own : [], {
            day: lastDay,
            closedOn,
            law,
          }),
          ...(closedOn !== null && lapsedComposition),
        },
      })
    }
    return records
  },
  // A change to a member triggers a new check, because a seat ends when its holder leaves.
  touchedBy: {
    hears: ['Official', 'Order'],
    async ids(db, events) {
      const idsOf = (kind: string) => events.filter(({subject}) => subject === kind).map(({subjectId}) => subjectId)
      const ordered = await listOfficialsInServiceOrders(db, idsOf('Order'))
      return listCommitteeIdsOfOfficials(db, [...idsOf('Official'), ...ordered])
    },
  },
  deadlineTask: wordSeatDeadline,
  mend: findFormToFixCommitteeBreach,
  mayMend: (ability, record) => can(ability, 'edit', 'Committee', record),
}
