// What is said beside the table of a period: that it was sent and what differs since, or that no sending is on record.

import type {Translate} from '#core'
import {callout} from '#web'
import {type MatterCounts, type Period, reportPath} from './report.ts'
import {countsSent, differencesOf, fingerprint, type PaperReport, type SentReport} from './sent-report.ts'

/** A sent report beside the province's numbers of today. */
export function compared(report: SentReport, now: MatterCounts) {
  const {sentOn, memoNumber, letterNumber, reason} = report
  const counts = countsSent(report)
  const differs = fingerprint(counts) !== fingerprint(now)
  return {sentOn, memoNumber, letterNumber, reason, differs, differences: differencesOf(counts, now)}
}

type Compared = ReturnType<typeof compared>

function differenceLines({differs, differences}: Compared, t: Translate): string[] {
  if (differs && differences.length === 0) return [t('centreReport.sent.rowsDiffer')]
  return differences.map(({column, sent, now}) =>
    t('centreReport.sent.difference', {column: t(`centreReport.column.${column}`), sent, now}),
  )
}

type State = {sent: Compared | null; onPaper: PaperReport | undefined; isEnded: boolean; isToday: boolean}

/** Null while the period lasts. */
export function sendingNotice({sent, onPaper, isEnded, isToday}: State, t: Translate) {
  if (!sent && onPaper) {
    const title = t('centreReport.sent.onPaper', {day: onPaper.sentOn, letterNumber: onPaper.letterNumber})
    return callout('good', title, t('centreReport.sent.today'))
  }
  if (!sent) return isEnded ? callout('info', null, t('centreReport.sent.unrecorded')) : null
  const {sentOn: day, memoNumber, letterNumber, differs} = sent
  return {
    tone: differs ? 'attention' : 'good',
    title: t('centreReport.sent.title', {day, memoNumber, letterNumber}),
    text: t(`centreReport.sent.${isToday ? 'today' : differs ? 'differs' : 'same'}`),
    items: differenceLines(sent, t).map((text) => ({text, href: null})),
  }
}

/** The same as plain lines, for papers and the workbook. */
export function sendingLines(state: State, t: Translate): string[] {
  const notice = sendingNotice(state, t)
  return notice ? [...(notice.title ? [notice.title] : []), notice.text, ...notice.items.map(({text}) => text)] : []
}

/** What the centre can do about it. */
export function sendingLinks(period: Period, {sent, onPaper, isEnded, isToday}: State, t: Translate) {
  const link = (name: string, href: string) => ({label: t(`centreReport.sending.${name}`), href})
  const form = reportPath(period, '/sending')
  const paper =
    onPaper || (period.month && !sent) ? [link(onPaper ? 'mendPaper' : 'paper', reportPath(period, '/from-paper'))] : []
  if (!sent) return isEnded ? [link('first', form), ...paper] : []
  if (!sent.differs) return paper
  const page = reportPath(period)
  return [isToday ? link('asSent', page) : link('today', `${page}&view=today`), link('again', form), ...paper]
}
