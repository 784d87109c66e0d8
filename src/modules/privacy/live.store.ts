// Pages generated from live data: the record of processing activities, and the annual statistics of data subject
// requests and breaches.
import type {YearlyReportGenerator} from '#services/live-pages'
import {bangkokDay, bangkokInstant, fiscalYearStart} from '#thai'
import {selectProcessingActivities} from './activity/activity.store.ts'
import {buildProcessingRecordBlocks, listProcessingActivities} from './activity/activity.ts'
import {loadDataRequestDueDateCalculator} from './law.ts'
import {listFileCorrectionsBetween} from './request/request.store.ts'
import {requestKinds} from './request/request.ts'

export const processingActivitiesReport: YearlyReportGenerator = async ({db, provinceId, t}) => {
  const rows = await selectProcessingActivities(db, provinceId)
  return rows.length === 0 ? null : buildProcessingRecordBlocks(listProcessingActivities(rows, t), t)
}

const formatCounts = <Row>(rows: readonly Row[], ...tests: ((row: Row) => unknown)[]) =>
  [rows, ...tests.map((test) => rows.filter(test))].map(({length}) => length.toLocaleString('en'))

export const yearlyPrivacyReport: YearlyReportGenerator = async ({deps, db, provinceId, fiscalYear, on, t}) => {
  const from = fiscalYearStart(fiscalYear)
  const until = fiscalYearStart(fiscalYear + 1)
  if (on < from) return null
  const [dueOf, requests, corrections, breaches] = await Promise.all([
    loadDataRequestDueDateCalculator(deps, db),
    db
      .selectFrom('dataRequest')
      .select(['kind', 'state', 'dueOn', 'answeredOn'])
      .where('state', '!=', 'withdrawn')
      .where('unitId', '=', provinceId)
      .where('receivedOn', '>=', from)
      .where('receivedOn', '<', until)
      .execute(),
    listFileCorrectionsBetween(db, provinceId, bangkokInstant(from), bangkokInstant(until)),
    db
      .selectFrom('dataBreach')
      .select(['risk', 'notifiedAt', 'dueAt', 'toldOn'])
      .where('unitId', '=', provinceId)
      .where('knownAt', '>=', bangkokInstant(from))
      .where('knownAt', '<', bangkokInstant(until))
      .execute(),
  ])
  const all = [
    ...requests,
    ...corrections.map(({state, askedAt, answeredAt}) => ({
      kind: 'correct',
      state,
      dueOn: dueOf(bangkokDay(askedAt)),
      answeredOn: answeredAt && bangkokDay(answeredAt),
    })),
  ]
  const byKind = requestKinds.map((kind) => [
    t(`dataRequest.kind.${kind}`),
    ...formatCounts(
      all.filter((row) => row.kind === kind),
      ({state}) => state !== 'waiting' && state !== 'refused',
      ({state}) => state === 'refused',
      ({state}) => state === 'waiting',
      ({answeredOn, dueOn}) => (answeredOn ?? on) > dueOn,
    ),
  ])
  const ofBreaches = formatCounts(
    breaches,
    ({risk}) => risk === 'none',
    ({notifiedAt, dueAt}) => notifiedAt && notifiedAt <= dueAt,
    ({notifiedAt, dueAt}) => notifiedAt && notifiedAt > dueAt,
    ({risk, notifiedAt}) => risk !== 'none' && !notifiedAt,
    ({toldOn}) => toldOn,
  )
  const head = (...names: string[]) => names.map((name) => t(`privacy.report.${name}`))
  return [
    {
      heading: t('dataRequest.many'),
      table: {head: head('kind', 'all', 'granted', 'refused', 'waiting', 'late'), rows: byKind},
    },
    {
      heading: t('dataBreach.many'),
      table: {head: head('all', 'noRisk', 'inTime', 'afterTime', 'notYet', 'told'), rows: [ofBreaches]},
    },
  ]
}
