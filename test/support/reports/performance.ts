import type {Deps} from '#core'
import {readJson} from '#lib'
import type {Day} from '#thai'
import {average, type ExpectedReports, fiscalYear, readAgencyLookup, tally} from './expected.ts'

type Db = Deps['db']

const account = 'hr-head'

const readAgreementsInForce = (db: Db, year: number) =>
  db
    .selectFrom('agreement')
    .selectAll()
    .where('fiscalYear', '=', year)
    .where('state', 'in', ['signed', 'half-signed'])
    .execute()

/** Reads an agreement's indicators, each with its latest submitted result as HR has assessed it. */
async function readIndicators(db: Db, agreementId: string) {
  const results = await db
    .selectFrom('indicatorResult as result')
    .innerJoin('agreementReport as report', 'report.agreementId', 'result.agreementId')
    .selectAll('result')
    .whereRef('report.period', '=', 'result.period')
    .where('result.agreementId', '=', agreementId)
    .where('report.sentOn', 'is not', null)
    .orderBy('result.period', 'desc')
    .execute()
  const all = await db.selectFrom('indicator').selectAll().where('agreementId', '=', agreementId).execute()
  return all
    .filter(({weight}) => weight > 0)
    .map(({id, weight}) => {
      const last = results.find(({indicatorId}) => indicatorId === id)
      const [value, score] = [last?.assessedValue ?? last?.value ?? null, last?.assessedScore ?? last?.score ?? null]
      return {id, weight, period: last?.period ?? 0, value, score}
    })
}

/** The score of the latest approved score sheet of the year, if the agreement is on it. */
async function readFinalScore(db: Db, agreementId: string) {
  const editions = await db
    .selectFrom('finalScore')
    .innerJoin('decision', 'decision.id', 'decisionId')
    .select(['finalScore.score', 'decision.id', 'decision.subjectId'])
    .where('agreementId', '=', agreementId)
    .where('decision.state', '=', 'approved')
    .execute()
  const latest = await db
    .selectFrom('decision')
    .select('id')
    .where('subjectId', '=', editions[0]?.subjectId ?? '')
    .where('state', '=', 'approved')
    .orderBy('id', 'desc')
    .executeTakeFirst()
  return editions.find(({id}) => id === latest?.id)
}

async function calculateAgencyScores(db: Db, year: number) {
  const agencyOf = await readAgencyLookup(db)
  const rows = []
  for (const {id, unitId, scale} of (await readAgreementsInForce(db, year)).filter(({level}) => level === 'agency')) {
    const scored = (await readIndicators(db, id)).filter(({score}) => score !== null)
    const weights = scored.reduce((sum, {weight}) => sum + weight, 0)
    const points = scored.reduce((sum, {weight, score}) => sum + weight * (score ?? 0), 0)
    const calculated = weights ? Math.round(points / weights) : null
    const {score} = (await readFinalScore(db, id)) ?? {score: calculated}
    const toPoints = (value: number | null) => (value === null ? null : Math.round(value / 1000) / 100)
    const months = Math.max(0, ...(await readIndicators(db, id)).map(({period}) => period))
    const hasPeriod = score !== null && months > 0 && toPoints(score) === toPoints(calculated)
    rows.push({agency: agencyOf(unitId), basis: hasPeriod ? `${scale} ${months}` : scale, score: toPoints(score)})
  }
  return average(
    rows,
    ({agency, basis}) => [agency, basis],
    ({score}) => score,
  )
}

const scales = {'1-5': {middle: 300_000, full: 500_000}, '50-75-100': {middle: 7_500_000, full: 10_000_000}}

async function readOfficeIndicators(db: Db, today: Day) {
  const agencyOf = await readAgencyLookup(db)
  const monthsPassed = (Number(today.slice(5, 7)) + 2) % 12
  const rows = []
  for (const {id, unitId, level, scale, periods} of await readAgreementsInForce(db, fiscalYear(today))) {
    const due = Math.max(0, ...readJson(periods).filter((months) => months <= monthsPassed))
    const {middle, full} = scales[scale]
    for (const {id: indicatorId, period, value, score} of level === 'person' ? [] : await readIndicators(db, id)) {
      const measured =
        value === null ? 'no-data' : Number(score) >= full ? 'full' : Number(score) < middle ? 'behind' : 'on-way'
      const standing = period < due ? 'awaited' : score === null ? 'coming' : measured
      rows.push({id: indicatorId, agency: agencyOf(unitId), standing})
    }
  }
  return rows
}

/** The scores of the province's latest round that has ended, or else of its latest, without the reader's unreleased own. */
async function readLatestScores(db: Db, today: Day, accountId: string, {withPrevious = false} = {}) {
  const rounds = await db
    .selectFrom('appraisalRound as round')
    .innerJoin('unit', 'unit.id', 'round.unitId')
    .select(['round.id', 'startsOn', 'endsOn', 'staffKind'])
    .where('unit.parentId', 'is', null)
    .where('round.state', 'in', ['open', 'told'])
    .orderBy('startsOn', 'desc')
    .orderBy('staffKind')
    .execute()
  const round = rounds.find(({endsOn}) => endsOn < today) ?? rounds[0]
  const previous =
    withPrevious && rounds.find((it) => it.staffKind === round?.staffKind && it.startsOn < round.startsOn)
  const reader = await db.selectFrom('account').select('officialId').where('id', '=', accountId).executeTakeFirst()
  const agencyOf = await readAgencyLookup(db)
  const all = await db
    .selectFrom('appraisal')
    .selectAll()
    .where('roundId', 'in', [round?.id ?? '', previous ? previous.id : ''])
    .execute()
  const posts = [
    ...(await db.selectFrom('officialPosting').selectAll().where('supersededAt', 'is', null).execute()),
    ...(await db
      .selectFrom('official')
      .select(['id as officialId', 'positionTitle', 'positionType', 'positionLevel'])
      .execute()),
  ]
  function levelOf({officialId, positionTitle, positionLevel}: (typeof all)[number]) {
    if (positionLevel !== 'ต้น' && positionLevel !== 'สูง') return positionLevel
    const own = posts.filter((post) => post.officialId === officialId)
    const post =
      own.find((it) => it.positionTitle === positionTitle && it.positionLevel === positionLevel) ?? own.at(-1)
    return `${post?.positionType ?? ''}ระดับ${positionLevel}`
  }
  return all
    .filter(({score}) => score !== null)
    .filter(({officialId, state}) => officialId !== reader?.officialId || state === 'told' || state === 'acknowledged')
    .map((row) => ({...row, agency: agencyOf(row.unitId), level: levelOf(row)}))
}

const stepsByState = {
  'under-way': 'score',
  scored: 'review',
  forwarded: 'review',
  reviewed: 'tell',
  told: 'acknowledge',
}

export const expectedReports: ExpectedReports = {
  'agreement.reports.scores': {account, calculate: (db, today) => calculateAgencyScores(db, fiscalYear(today))},
  'agreement.reports.lastYearScores': {
    account,
    calculate: (db, today) => calculateAgencyScores(db, fiscalYear(today) - 1),
  },
  'agreement.reports.weakIndicators': {
    account,
    calculate: async (db, today) =>
      (await readOfficeIndicators(db, today)).flatMap(({id, standing}) =>
        ['behind', 'no-data', 'awaited'].includes(standing) ? id : [],
      ),
  },
  'agreement.reports.indicatorsByAgency': {
    account,
    calculate: async (db, today) => tally(await readOfficeIndicators(db, today), (it) => [it.agency, it.standing]),
  },
  'calibration.reports.grades': {
    account,
    calculate: async (db, today, _deps, {accountId}) =>
      tally(await readLatestScores(db, today, accountId), ({agency, grade}) => [agency, grade]),
  },
  'calibration.reports.gradesCompared': {
    account,
    calculate: async (db, today, _deps, {accountId}) =>
      average(
        await readLatestScores(db, today, accountId, {withPrevious: true}),
        ({roundId}) => [roundId],
        ({grade}) => (grade === 'ดีเด่น' ? 100 : 0),
      ),
  },
  'calibration.reports.averages': {
    account,
    calculate: async (db, today, _deps, {accountId}) =>
      average(
        await readLatestScores(db, today, accountId),
        ({agency, level}) => [agency, level],
        ({score}) => Number(score) / 100,
      ),
  },
  'calibration.reports.unfinished': {
    account,
    async calculate(db) {
      const agencyOf = await readAgencyLookup(db)
      const shares = await db
        .selectFrom('appraisalShare')
        .select('appraisalId')
        .where('state', '=', 'agreeing')
        .execute()
      const agreeing = new Set(shares.map(({appraisalId}) => appraisalId))
      const all = await db.selectFrom('appraisal').select(['id', 'unitId', 'state']).execute()
      const unfinished = all.flatMap(({id, unitId, state}) =>
        state === 'acknowledged'
          ? []
          : {agency: agencyOf(unitId), step: state === 'under-way' && agreeing.has(id) ? 'agree' : stepsByState[state]},
      )
      return tally(unfinished, ({agency, step}) => [agency, step])
    },
  },
}
