import {can} from '#core'
import {acceptedFiles} from '#lib/file-kinds'
import type {ShownFile} from '#services/files'
import {fiscalYearOf} from '#thai'
import {type FormState, formPage} from '#web'
import type {NamedAgreement} from '../agreement/agreement.store.ts'
import {isInForce} from '../agreement/agreement.ts'
import {crumbsTo, field} from '../agreement/agreement-form.page.ts'
import {scoreShown} from '../agreement/agreements.page.ts'
import {targetsText} from '../agreement/change.ts'
import {agreementTabs} from '../dashboard/reading.ts'
import {formatValue, formatWeight} from '../decimal.ts'
import type {PageReader} from '../reader.ts'
import type {AgreementReportTable, IndicatorResultTable, IndicatorTable} from '../tables.ts'
import {mayReport} from './result.actions.ts'
import {indicatorPath, indicatorsPath, resultPath} from './result.ts'

type Of = {indicator: IndicatorTable; agreement: NamedAgreement}

/** Somebody who may not read the agreement returns to the list of their own indicators. */
const above = ({agreement}: Of, {ability, t}: PageReader) =>
  can(ability, 'read', 'Agreement', agreement)
    ? crumbsTo(agreement, t)
    : [{label: t('agreement.own.title'), href: indicatorsPath}]

export type IndicatorRead = Of & {
  owner: string | null
  reports: readonly AgreementReportTable[]
  results: readonly IndicatorResultTable[]
  evidence: ReadonlyMap<string, ShownFile[]>
}

/** A result with its unit, for people to read. */
export const valueShown = ({direction, measure}: IndicatorTable, value: number | null, t: PageReader['t']): string => {
  if (value === null) return t('agreement.noData')
  if (direction === 'yes-no') return t(value > 0 ? 'layout.yes' : 'layout.no')
  return t('agreement.valueOf', {value: formatValue(value), measure})
}

/** `/indicators/:id` */
export function indicatorPage(read: IndicatorRead, reader: PageReader) {
  const {indicator, agreement, owner, reports, results, evidence} = read
  const {ability, t} = reader
  const writes = isInForce(agreement) && mayReport(ability, agreement, indicator)
  const fact = (name: string, value: string | null) => ({
    label: t(`agreement.field.${name}`),
    value,
    href: null,
    note: null,
  })
  return {
    title: indicator.name,
    crumbs: [...above(read, reader), {label: t('agreement.numberOf', {number: indicator.number}), href: null}],
    lead: t('agreement.targetsAre', {targets: targetsText(indicator, t)}),
    periods: reports.map((report, at) => {
      const result = results.find(({period}) => period === report.period) ?? null
      const begun = at === 0 || (reports[at - 1]?.endsOn ?? '') < reader.today
      return {
        name: t('agreement.months', {months: report.period}),
        endsOn: report.endsOn,
        value: result ? valueShown(indicator, result.value, t) : null,
        score: scoreShown(result?.score),
        note: result?.note ?? null,
        by: result ? {name: result.recordedByName, at: result.recordedAt} : null,
        files: result ? (evidence.get(result.id) ?? []) : [],
        record: writes && begun && report.sentOn === null ? resultPath(indicator.id, report.period) : null,
        verb: t(result ? 'agreement.result.correct' : 'agreement.result.title'),
      }
    }),
    none: t('agreement.notInForce'),
    facts: [
      fact('weight', formatWeight(indicator.weight)),
      fact('measure', indicator.measure),
      fact('direction', t(`agreement.direction.${indicator.direction}`)),
      fact('dataSource', indicator.dataSource),
      fact('evidence', indicator.evidence),
      fact('owner', owner),
    ],
  }
}

/** `/indicators/:id/results/:period` */
export function resultPage(
  of: Of & {period: number; result: IndicatorResultTable | null},
  formState: FormState,
  reader: PageReader,
) {
  const {indicator, period, result} = of
  const {t} = reader
  const yesNo = indicator.direction === 'yes-no'
  const options = ['yes', 'no'].map((value) => ({value, label: t(`layout.${value}`)}))
  const fields = [
    yesNo
      ? field('value', 'radios', {optional: true, options})
      : field('value', 'text', {
          label: 'agreement.field.valueIn',
          values: {measure: indicator.measure},
          optional: true,
          width: 'medium',
          max: 40,
        }),
    field('note', 'textarea', {
      label: 'agreement.field.resultNote',
      help: 'agreement.field.resultNoteHelp',
      optional: true,
      max: 8000,
    }),
    field('evidence', 'file', {
      label: 'agreement.field.evidenceFiles',
      optional: true,
      multiple: true,
      accept: acceptedFiles(),
    }),
  ]
  const back = indicatorPath(indicator.id)
  const place = {
    title: t('agreement.result.in', {months: period}),
    lead: `${indicator.name} · ${t('agreement.targetsAre', {targets: targetsText(indicator, t)})}`,
    verb: t('agreement.result.submit'),
    above: [...above(of, reader), {label: t('agreement.numberOf', {number: indicator.number}), href: back}],
    action: resultPath(indicator.id, period),
    back,
    version: result?.version ?? 0,
  }
  const known = result?.value ?? null
  const value = known === null ? '' : yesNo ? (known > 0 ? 'yes' : 'no') : formatValue(known)
  return formPage(place, fields, formState, t, {value, note: result?.note ?? ''})
}

type Owned = IndicatorTable & {fiscalYear: number; makerName: string; officialId: string | null; unitName: string}

/** `/indicators`: the indicators the reader answers for. */
export function ownIndicatorsPage(rows: readonly Owned[], {actor, today, t}: PageReader) {
  const title = t('agreement.own.title')
  return {
    title,
    crumbs: [{label: title, href: null}],
    lead: t('agreement.own.lead', {count: rows.length}),
    ...agreementTabs('own', {actor, year: fiscalYearOf(today), t}),
    items: rows.map((row) => ({
      id: row.id,
      href: indicatorPath(row.id),
      name: row.name,
      under: row.officialId === null ? row.unitName : row.makerName,
      year: row.fiscalYear,
      weight: formatWeight(row.weight),
      targets: targetsText(row, t),
    })),
    next: null,
    total: rows.length,
    empty: {why: t('agreement.own.none'), todo: t('agreement.own.noneTodo'), action: null},
  }
}
