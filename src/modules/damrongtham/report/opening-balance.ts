// Compares the number of matters pending at the start of a period (the opening balance) with the number that the
// previous report gave as pending at its end. Proposes an explanation if the two differ.
import {type Reader, type Translate, translator} from '#core'
import {addDays} from '#thai'
import {countMatters, findPeriodWithoutCentreRecords} from './report.store.ts'
import {buildMatterCounts, type CentreReportPeriod, countPendingMatters, type MatterCounts} from './report.ts'
import {readPreviousCentreReports} from './reporting.store.ts'
import {
  diffReportTotals,
  type OpeningBalanceMismatch,
  parseOpeningBalanceMismatch,
  parsePeriodKey,
  parseSentReportMatterCounts,
  type SentReport,
} from './sent-report.ts'

/**
 * Finds the most recently sent report for the last period before `period`. The September report and the yearly report
 * both end on 30 September. If both exist, the September report is chosen when `period` is a month, and the yearly
 * report when it is a year.
 */
async function findPreviousSentReport(db: Reader, provinceId: string, period: CentreReportPeriod) {
  const {numbered, onPaper} = await readPreviousCentreReports(db, provinceId, period)
  const sendings = [
    ...onPaper.map((report) => ({...report, counts: null})),
    ...numbered.map((report) => {
      const counts = parseSentReportMatterCounts(report)
      return {...report, counts, closingBalance: countPendingMatters(counts.total)}
    }),
  ].map((report) => ({...report, period: parsePeriodKey(report.period, period.from)}))
  const isSameKind = ({month}: CentreReportPeriod) => Boolean(month) === Boolean(period.month)
  const rank = ({period, closingBalance, sentOn, recordedAt}: (typeof sendings)[number]) =>
    `${period.until} ${Number(closingBalance !== null)} ${Number(isSameKind(period))} ${sentOn} ${recordedAt}`
  return sendings.sort((one, other) => rank(one).localeCompare(rank(other))).at(-1)
}

/**
 * Describes how the current petition counts differ from those in a report that was already sent. It gives only totals,
 * because counts by topic could reveal what an individual petition is about.
 */
function describeLateEntries(sent: MatterCounts | null, recount: MatterCounts, t: Translate): string {
  if (!sent) return t('centreReport.opening.onPaper')
  const changes = diffReportTotals(sent, recount)
    .filter(({column}) => ['carried', 'received', 'returned', 'closed', 'left'].includes(column))
    .map((change) => t('centreReport.opening.change', {...change, column: t(`centreReport.column.${change.column}`)}))
  return t('centreReport.opening.lateEntries', {changes: changes.join(' ')})
}

/**
 * Finds a difference between a period's opening balance and the last reported closing balance, and proposes an
 * explanation. Returns null if they agree or no closing balance is known. The explanation of an `earlier` edition is
 * reused if neither balance has changed.
 */
export async function findOpeningBalanceMismatch(
  db: Reader,
  provinceId: string,
  {period, counts}: {period: CentreReportPeriod; counts: MatterCounts},
  earlier?: SentReport | null,
): Promise<OpeningBalanceMismatch | null> {
  if ((await findPeriodWithoutCentreRecords(db, period, addDays(period.until, 1)))?.isWhole) return null
  const last = await findPreviousSentReport(db, provinceId, period)
  const openingBalance = counts.total.carried
  if (!last || last.closingBalance === null || last.closingBalance === openingBalance) return null
  const {closingBalance, letterNumber} = last
  const balances = {openingBalance, closingBalance, letterNumber, until: last.period.until}
  const former = parseOpeningBalanceMismatch(earlier)
  if (former?.openingBalance === openingBalance && former.closingBalance === closingBalance)
    return {...balances, explanation: former.explanation}

  const t = translator('th')
  const recount = buildMatterCounts(await countMatters(db, {provinceId}, last.period), [])
  const recounted = countPendingMatters(recount.total)
  const reasons = [
    ...(recounted === closingBalance ? [] : [describeLateEntries(last.counts, recount, t)]),
    ...(recounted === openingBalance ? [] : [t('centreReport.opening.unsentMonths', {recounted, openingBalance})]),
  ]
  return {...balances, explanation: reasons.join(' และ')}
}
