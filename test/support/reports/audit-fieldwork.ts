import type {Deps} from '#core'
import type {Day} from '#thai'
import {average, dayCount, type ExpectedReports, fiscalYear, readAgencyLookup, tally} from './expected.ts'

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

/** Each auditor of each engagement that counts. Days that nobody has recorded are null once work has begun. */
export async function readAuditorDays(db: Db, today: Day) {
  const slots = await readCountingSlots(db, today)
  const hours = await db.selectFrom('workHours').selectAll().execute()
  const members = await db.selectFrom('engagementMember').selectAll().where('toDay', 'is', null).execute()
  return (await readCounted(db)).flatMap(({id, fiscalYear, state, fieldworkEndedOn}) => {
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
      const absent = ['planned', 'notified', 'programme-approved'].includes(state) ? 0 : null
      const actual = worked ? Math.round(worked / 42) / 10 : absent
      return {officialId, fiscalYear, fieldworkEndedOn, planned: planned[officialId] ?? absent, actual}
    })
  })
}

/** An item that a later plan has taken over counts as done only in that plan. */
async function readPlanItems(db: Db) {
  const items = await db
    .selectFrom('planItem')
    .innerJoin('planEdition', 'planEdition.id', 'editionId')
    .innerJoin('annualAuditPlan', 'annualAuditPlan.id', 'planEdition.planId')
    .select(['planItem.id', 'lineageId', 'annualAuditPlan.fiscalYear'])
    .where('planEdition.state', '=', 'approved')
    .execute()
  const finished = (await readCounted(db)).filter((row) => row.reportSubmittedOn || row.closedOn)
  return items.map((item) => ({
    ...item,
    isDone:
      finished.some(({id, planItemId}) => [id, planItemId].includes(item.lineageId)) &&
      !items.some((later) => later.lineageId === item.lineageId && later.fiscalYear > item.fiscalYear),
  }))
}

export const fieldworkReports: ExpectedReports = {
  'engagement.reports.underWay': {
    account,
    calculate: async (db) =>
      (await readCounted(db)).filter((row) => !row.reportSubmittedOn && !row.closedOn).map(({id}) => id),
  },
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
  'engagement.reports.daysToReport': {
    account,
    async calculate(db) {
      const reported = (await readCounted(db)).flatMap(({fiscalYear, fieldworkEndedOn: from, reportSubmittedOn: to}) =>
        from && to && from <= to ? {fiscalYear, days: dayCount(from, to)} : [],
      )
      return average(
        reported,
        (row) => [row.fiscalYear],
        (row) => row.days,
      )
    },
  },
  'engagement.reports.personDays': {account, calculate: async (db) => (await readCounted(db)).map(({id}) => id)},
  'engagement.reports.personDaysByYear': {
    account,
    calculate: async (db) =>
      tally(
        await readCounted(db),
        (row) => [row.fiscalYear],
        (row) => row.personDays,
      ),
  },
  'planProgress.reports.thisYear': {
    account,
    calculate: async (db, today) =>
      (await readPlanItems(db)).filter((item) => item.fiscalYear === fiscalYear(today)).map(({id}) => id),
  },
  'planProgress.reports.byYear': {
    account,
    calculate: async (db) =>
      average(
        await readPlanItems(db),
        (item) => [item.fiscalYear],
        (item) => (item.isDone ? 100 : 0),
      ),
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
    async calculate(db, today) {
      const rows = await readAuditorDays(db, today)
      const keysOf = (row: (typeof rows)[number]) => [row.officialId, row.fiscalYear]
      // The 0 of an audit that has not begun does not make the days of another audit known.
      const begun = rows.filter(({actual}) => actual !== 0)
      return {...tally(rows, keysOf, () => 0), ...tally(begun, keysOf, ({actual}) => actual)}
    },
  },
}
