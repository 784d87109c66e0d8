import type {Translate} from '#core'
import {formatDay, type Lang} from '#thai'
import type {FindingTable} from '../tables.ts'
import type {UrgentReportStatus} from './urgent.ts'

/**
 * Builds the notice that says when and by which letter a serious finding was reported to the governor, or when the
 * report is due.
 */
export function urgentReportNotice(
  {dueOn, left, reportedOn, late}: UrgentReportStatus,
  {seriousLetter, seriousNotedOn}: Pick<FindingTable, 'seriousLetter' | 'seriousNotedOn'>,
  lang: Lang,
  t: Translate,
) {
  const noted = formatDay(seriousNotedOn ?? '', lang, 'long')
  if (reportedOn !== null)
    return {
      tone: late ? 'danger' : 'good',
      text: t(late ? 'finding.urgent.toldLate' : 'finding.urgent.told', {
        noted,
        day: formatDay(reportedOn, lang, 'long'),
        letter: seriousLetter ?? '',
      }),
    }
  if (dueOn === null || left === null) return {tone: 'attention', text: t('finding.urgent.unknown', {noted})}
  const values = {noted, day: formatDay(dueOn, lang, 'long'), count: Math.abs(left)}
  if (late) return {tone: 'danger', text: t('finding.urgent.late', values)}
  return {tone: 'attention', text: t(left === 0 ? 'finding.urgent.today' : 'finding.urgent.left', values)}
}
