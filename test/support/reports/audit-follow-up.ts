// The answers to the reports on repeated and closed findings, money recovered, tort cases and audit coverage.
import type {Deps} from '#core'
import type {Day} from '#thai'
import {dayCount, type ExpectedReports, fiscalQuarter, fiscalYear, tally} from './expected.ts'

type Db = Deps['db']

const account = 'chief-auditor'

const readIssuedFindings = (db: Db) =>
  db.selectFrom('finding').selectAll().where('state', 'not in', ['draft', 'withdrawn']).execute()

const readTortSteps = (db: Db) =>
  db
    .selectFrom('tortStep')
    .innerJoin('tortCase', 'tortCase.id', 'caseId')
    .select(['findingId', 'kind', 'onDay', 'amount'])
    .where('withdrawnReason', 'is', null)
    .orderBy('tortStep.id')
    .execute()

const isInThreeYears = (day: Day, today: Day) => [0, 1, 2].includes(fiscalYear(today) - fiscalYear(day))

async function readRecoveries(db: Db, today: Day) {
  const agencies = new Map((await readIssuedFindings(db)).map(({id, agencyId}) => [id, agencyId]))
  const receipts = await db
    .selectFrom('findingReceipt')
    .select(['findingId', 'receivedOn as onDay', 'amount'])
    .execute()
  return [...receipts, ...(await readTortSteps(db)).filter(({kind}) => kind === 'payment')].flatMap((row) => {
    const agencyId = agencies.get(row.findingId)
    return agencyId && isInThreeYears(row.onDay, today) ? {...row, agencyId} : []
  })
}

async function readOpenTorts(db: Db) {
  const steps = await readTortSteps(db)
  const findings = await db
    .selectFrom('finding')
    .leftJoin('tortCase', 'tortCase.findingId', 'finding.id')
    .select(['finding.id', 'agencyId', 'state', 'damage', 'tortCase.id as caseId', 'tortCase.closedOn'])
    .execute()
  return findings
    .filter(({caseId, closedOn, damage, state}) =>
      caseId ? !closedOn : damage && ['issued', 'responded', 'in-progress'].includes(state),
    )
    .map(({id, agencyId, damage}) => {
      const own = (...kinds: string[]) => steps.filter(({findingId, kind}) => findingId === id && kinds.includes(kind))
      const deciding = own('order', 'no-liability').at(-1) ?? own('reported', 'ruling', 'opinion').at(-1)
      const paid = own('payment').reduce((sum, {amount}) => sum + Number(amount), 0)
      return {id, agencyId, outstanding: Math.max(0, Number(deciding ? deciding.amount : damage) - paid)}
    })
}

/** Returns each open office with the group of its last audit. */
async function readCoverage(db: Db, today: Day) {
  const units = await db.selectFrom('unit').selectAll().execute()
  function officeOf(id: string): string {
    const unit = units.find((each) => each.id === id)
    return unit?.parentId && ['group', 'audit-unit'].includes(unit.kind) ? officeOf(unit.parentId) : id
  }
  const visits = await db
    .selectFrom('engagementAgency')
    .innerJoin('engagement', 'engagement.id', 'engagementId')
    .select(['engagementAgency.agencyId', 'toDay', 'fieldworkEndedOn', 'isAudited', 'withdrawnOn', 'kind', 'state'])
    .execute()
  const audits = [
    ...visits
      .filter(
        (it) =>
          it.fieldworkEndedOn &&
          it.isAudited &&
          !it.withdrawnOn &&
          it.kind !== 'consulting' &&
          it.state !== 'cancelled',
      )
      .map(({agencyId, toDay, fieldworkEndedOn}) => ({agencyId, day: toDay ?? fieldworkEndedOn})),
    ...(await db
      .selectFrom('auditable')
      .select(['agencyId', 'lastAuditedOn as day'])
      .where('lastAuditedOn', '<=', today)
      .execute()),
  ]
  const imported = (await readIssuedFindings(db)).filter(({source, engagementId}) => source === 'own' && !engagementId)
  const threeYearsAgo = `${Number(today.slice(0, 4)) - 3}${today.slice(4)}`
  return units
    .filter(
      ({kind, closedOn}) => !['province', 'group', 'audit-unit'].includes(kind) && !(closedOn && closedOn <= today),
    )
    .map(({id}) => {
      const days = audits.flatMap(({agencyId, day}) => (day && officeOf(agencyId) === id ? day : []))
      const reported = imported.flatMap(({agencyId, issuedOn}) =>
        issuedOn && officeOf(agencyId) === id ? issuedOn : [],
      )
      for (const day of reported.sort())
        if (!days.some((other) => other <= day && dayCount(other, day) <= 180)) days.push(day)
      return {id, group: days.length === 0 ? 'never' : days.some((day) => day > threeYearsAgo) ? 'recent' : 'long'}
    })
}

export const expectedFollowUpReports: ExpectedReports = {
  'followUp.reports.bySeverity': {
    account,
    calculate: async (db) => tally(await readIssuedFindings(db), ({agencyId, severity}) => [agencyId, severity]),
  },
  'followUp.reports.repeated': {
    account,
    async calculate(db) {
      const all = await readIssuedFindings(db)
      const letters = (title: string) => title.split(/\s/).join('')
      const repeated = all.filter(
        (one) =>
          one.repeatOf ||
          all.some(
            (other) =>
              other.agencyId === one.agencyId &&
              letters(other.title) === letters(one.title) &&
              String(other.issuedOn) < String(one.issuedOn) &&
              !(one.engagementId && one.engagementId === other.engagementId),
          ),
      )
      return tally(repeated, ({agencyId, repeatOf}) => [agencyId, repeatOf ? 'cited' : 'sameTitle'])
    },
  },
  'followUp.reports.closed': {
    account,
    async calculate(db, today) {
      const closed = (await readIssuedFindings(db)).flatMap(({state, issuedOn, closedOn}) =>
        state === 'closed' && issuedOn && closedOn && isInThreeYears(closedOn, today)
          ? {quarter: fiscalQuarter(closedOn), days: dayCount(issuedOn, closedOn)}
          : [],
      )
      const averages = [...Map.groupBy(closed, ({quarter}) => quarter)].map(([quarter, own]) => [
        quarter,
        Math.round((own.reduce((sum, {days}) => sum + days, 0) / own.length) * 100) / 100,
      ])
      return Object.fromEntries(averages)
    },
  },
  'recovery.reports.byQuarter': {
    account,
    calculate: async (db, today) =>
      tally(
        await readRecoveries(db, today),
        ({onDay}) => [fiscalQuarter(onDay)],
        ({amount}) => amount,
      ),
  },
  'recovery.reports.byAgency': {
    account,
    calculate: async (db, today) =>
      tally(
        await readRecoveries(db, today),
        ({agencyId, onDay}) => [agencyId, fiscalYear(onDay)],
        ({amount}) => amount,
      ),
  },
  'tort.reports.open': {account, calculate: async (db) => (await readOpenTorts(db)).map(({id}) => id)},
  'tort.reports.byAgency': {
    account,
    calculate: async (db) =>
      tally(
        await readOpenTorts(db),
        ({agencyId}) => [agencyId],
        ({outstanding}) => outstanding,
      ),
  },
  'auditCoverage.reports.notAudited': {
    account,
    calculate: async (db, today) =>
      (await readCoverage(db, today)).flatMap(({id, group}) => (group === 'recent' ? [] : id)),
  },
  'auditCoverage.reports.share': {
    account,
    calculate: async (db, today) => tally(await readCoverage(db, today), ({group}) => [group]),
  },
}
