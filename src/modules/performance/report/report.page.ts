import {can} from '#core'
import type {PageReader} from '#web'
import {confirmButton, type FormState} from '#web'
import type {NamedAgreement} from '../agreement/agreement.store.ts'
import {agreementPath} from '../agreement/agreement.ts'
import {crumbsTo, shortTitle} from '../agreement/agreement-crumbs.ts'
import {scoreShown} from '../agreement/agreements.page.ts'
import {targetsText} from '../agreement/change.ts'
import {formatScore, formatWeight, timesOver, wholeWeight} from '../decimal.ts'
import {importsPath} from '../import/agreement-import.ts'
import {valueShown} from '../indicator/result.page.ts'
import {indicatorPath, resultPath} from '../indicator/result.ts'
import type {AgreementReportTable} from '../tables.ts'
import {type Progress, reportPath, scoreOfPeriod} from './report.ts'

type ReportPageData = {
  agreement: NamedAgreement
  report: AgreementReportTable
  progress: readonly Progress[]
  formState: FormState
}

/** `/agreements/:id/reports/:period`: รายงานการประเมินตนเอง */
export function reportPage({agreement, report, progress, formState}: ReportPageData, reader: PageReader) {
  const {ability, today, t} = reader
  const path = reportPath(agreement.id, report.period)
  const sent = report.sentOn !== null
  const writes = !sent && can(ability, 'report', 'Agreement', agreement)
  const {score, reported, complete} = scoreOfPeriod(progress)
  const title = t('agreement.report.title', {months: report.period})
  return {
    title,
    crumbs: [...crumbsTo(agreement, t), {label: title, href: null}],
    lead: t('agreement.report.lead', {name: shortTitle(agreement, t), day: report.endsOn}),
    badge: {tone: sent ? 'good' : 'attention', label: t(`agreement.report.${sent ? 'sent' : 'open'}`)},
    menu: [
      ...(writes
        ? [
            {
              label: t('agreementImport.resultsShort'),
              href: importsPath(agreement.id, String(report.period)),
              icon: 'upload',
            },
          ]
        : []),
      ...(writes && today >= report.endsOn && can(ability, 'reopen', 'Agreement', agreement)
        ? [{label: t('agreement.report.letter.title'), href: `${path}/from-paper`, icon: 'pencil'}]
        : []),
      {label: t('print.print'), href: `${path}/print`, icon: 'printer'},
    ],
    edit: writes ? `${path}/edit` : null,
    send: writes && today >= report.endsOn ? sendButton(path, report, t) : null,
    reopen: sent && can(ability, 'reopen', 'Agreement', agreement) ? `${path}/reopening` : null,
    problems:
      formState.problems.length === 0 && formState.refused === null
        ? null
        : {
            tone: 'attention',
            title: t(formState.refused?.key ?? 'agreement.report.notYet', formState.refused?.values),
            text: null,
            items: formState.problems.map(({message}) => ({text: t(message.key, message.values), href: null})),
          },
    score: scoreShown(report.score ?? score),
    partly: complete || score === null ? null : t('agreement.report.partly', {weight: formatWeight(reported)}),
    items: progress.map(({indicator, result}) => ({
      name: `${indicator.number}. ${indicator.name}`,
      href: indicatorPath(indicator.id),
      weight: formatWeight(indicator.weight),
      targets: targetsText(indicator, t),
      record: writes ? {href: resultPath(indicator.id, report.period), label: verbOf(result, t)} : null,
      value: result ? valueShown(indicator, result.value, t) : null,
      score: scoreShown(result?.score),
      weighted: result ? formatScore(timesOver(indicator.weight, result.score, wholeWeight)) : null,
    })),
    parts: [
      {title: t('agreement.field.achievements'), text: report.achievements},
      {title: t('agreement.field.obstacles'), text: report.obstacles},
      {title: t('agreement.field.plans'), text: report.plans},
    ],
    back: agreementPath(agreement.id),
    by: report.sentOn ? t('agreement.report.by', {name: report.recordedByName, day: report.sentOn}) : null,
  }
}

const verbOf = (result: Progress['result'], t: PageReader['t']) =>
  t(result ? 'agreement.result.correct' : 'agreement.result.title')

const sendButton = (path: string, {version}: AgreementReportTable, t: PageReader['t']) =>
  confirmButton(
    {
      action: `${path}/sending`,
      label: t('agreement.report.send'),
      what: t('agreement.report.sendWhat'),
      version,
    },
    t,
  )
