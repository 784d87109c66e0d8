import type {Deps} from '#core'
import type {Day} from '#thai'
import {type ExpectedReports, fiscalYear, readAgencyLookup, tally} from './expected.ts'

type Db = Deps['db']

const account = 'chief-auditor'

const readEngagements = (db: Db) => db.selectFrom('engagement').selectAll().execute()
const readCounted = async (db: Db) => (await readEngagements(db)).filter(({state}) => state !== 'cancelled')

const dayInBangkok = (instant: string) => new Date(Date.parse(instant) + 7 * 3_600_000).toISOString().slice(0, 10)

/** Leaves out the slots that passed unworked before fieldwork began, and that later days have replaced. */
async function readCountingSlots(db: Db, today: Day) {
  const engagements = new Map((await readEngagements(db)).map((row) => [row.id, row]))
  const slots = await db.selectFrom('engagementSlot').selectAll().execute()
  const hours = await db.selectFrom('workHours').selectAll().execute()
  return slots.filter(({engagementId, officialId, fromDay, toDay, scheduledOn, recordedAt}) => {
    const {startedOn, notifiedOn} = engagements.get(engagementId) ?? {}
    const wasMissed =
      toDay < (startedOn ?? today) && [scheduledOn, dayInBangkok(recordedAt)].some((on) => on && on <= toDay)
    const wasWorked = hours.some(
      (it) =>
        it.engagementId === engagementId &&
        it.officialId === officialId &&
        it.workedOn >= fromDay &&
        it.workedOn <= toDay,
    )
    const isReplaced = slots.some(
      (later) =>
        later.engagementId === engagementId &&
        ((later.fromDay > toDay && (later.scheduledOn ?? dayInBangkok(later.recordedAt)) > fromDay) ||
          (notifiedOn && toDay < notifiedOn && later.toDay >= notifiedOn)),
    )
    return !wasMissed || wasWorked || !isReplaced
  })
}

/** The same day two months later, or that month's last day. */
function twoMonthsAfter(day: Day): Day {
  const [year = 0, month = 0, date = 0] = day.split('-').map(Number)
  const time = Math.min(Date.UTC(year, month + 1, date), Date.UTC(year, month + 2, 0))
  return new Date(time).toISOString().slice(0, 10)
}

/** Each auditor of each engagement that counts. Days that nobody has recorded are null. */
export async function readAuditorDays(db: Db, today: Day) {
  const slots = await readCountingSlots(db, today)
  const hours = await db.selectFrom('workHours').selectAll().execute()
  const members = await db.selectFrom('engagementMember').selectAll().where('toDay', 'is', null).execute()
  return (await readCounted(db)).flatMap(({id, fiscalYear, fieldworkEndedOn}) => {
    const isOwn = ({engagementId}: {engagementId: string}) => engagementId === id
    const planned = tally(
      slots.filter(isOwn),
      (it) => [it.officialId],
      (it) => it.personDays,
    )
    const minutes = tally(
      hours.filter(isOwn),
      (it) => [it.officialId],
      (it) => it.minutes,
    )
    const auditors = new Set([...members, ...slots, ...hours].filter(isOwn).map(({officialId}) => officialId))
    return [...auditors].map((officialId) => {
      const worked = minutes[officialId]
      const actual = worked ? Math.round(worked / 42) / 10 : null
      return {officialId, fiscalYear, fieldworkEndedOn, planned: planned[officialId] ?? null, actual}
    })
  })
}

export const fieldworkReports: ExpectedReports = {
  'engagement.reports.byState': {
    account,
    async calculate(db, today) {
      const year = fiscalYear(today)
      const items = await db
        .selectFrom('planItem')
        .innerJoin('planEdition', 'planEdition.id', 'editionId')
        .innerJoin('annualAuditPlan', 'annualAuditPlan.id', 'planEdition.planId')
        .select(['lineageId', 'carriedFromYear'])
        .where('annualAuditPlan.fiscalYear', '=', year)
        .where('planEdition.state', '=', 'approved')
        .execute()
      const carried = items.filter(({carriedFromYear}) => carriedFromYear).map(({lineageId}) => lineageId)
      const ofYear = (await readEngagements(db)).filter(({id, planItemId, state, fiscalYear}) =>
        fiscalYear < year
          ? carried.includes(planItemId ?? id) && !(planItemId && state === 'cancelled')
          : fiscalYear === year,
      )
      return tally(ofYear, ({state}) => [state])
    },
  },
  'engagement.reports.byKind': {
    account,
    calculate: async (db) => tally(await readCounted(db), (row) => [row.kind, row.fiscalYear]),
  },
  'engagement.reports.byAgency': {
    account,
    async calculate(db) {
      const parts = await db
        .selectFrom('engagementAgency as part')
        .innerJoin('engagement', 'engagement.id', 'part.engagementId')
        .select(['engagement.id', 'part.agencyId', 'fieldworkEndedOn'])
        .where('kind', '<>', 'consulting')
        .where('isAudited', '=', 1)
        .where('withdrawnOn', 'is', null)
        .where('state', '<>', 'cancelled')
        .execute()
      const agencyOf = await readAgencyLookup(db)
      const visits = parts.flatMap(({id, agencyId, fieldworkEndedOn}) =>
        fieldworkEndedOn ? `${id} ${agencyOf(agencyId)} ${fiscalYear(fieldworkEndedOn)}` : [],
      )
      return tally([...new Set(visits)], (visit) => visit.split(' ').slice(1))
    },
  },
  'engagement.reports.late': {
    account,
    async calculate(db, today) {
      const slots = await readCountingSlots(db, today)
      const late = (await readCounted(db)).filter((row) => {
        if (row.reportSubmittedOn) return false
        const own = slots.filter(({engagementId}) => engagementId === row.id)
        const [first] = own.map(({fromDay}) => fromDay).sort()
        const last = own
          .map(({toDay}) => toDay)
          .sort()
          .at(-1)
        const reportDays = [row.specialDueOn, row.fieldworkEndedOn && twoMonthsAfter(row.fieldworkEndedOn)]
        const until = row.closedOn ?? today
        if (reportDays.some((day) => day && day < until)) return true
        if (row.closedOn && reportDays.some(Boolean)) return false
        if (!first || !last) return false
        const endedOn = row.fieldworkEndedOn ?? row.closedOn
        return endedOn ? last < endedOn : last < today || first < (row.startedOn ?? today)
      })
      return late.map(({id}) => id)
    },
  },
  'auditorDays.reports.byAuditor': {
    account,
    calculate: async (db, today) =>
      tally(
        (await readAuditorDays(db, today)).filter((row) => row.fiscalYear === fiscalYear(today)),
        ({officialId}) => [officialId],
      ),
  },
  'auditorDays.reports.byYear': {
    account,
    calculate: async (db, today) =>
      tally(
        await readAuditorDays(db, today),
        (row) => [row.officialId, row.fiscalYear],
        ({actual}) => actual,
      ),
  },
}
