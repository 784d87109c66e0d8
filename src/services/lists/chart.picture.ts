// The chart of a table as a picture. It leaves Mukda on a slide, so it says all that the page says around the table.
import {invalid, notFound} from '#lib'
import type {ChartSlide} from '#lib/chart'
import {formatWithCommas} from '#thai'
import {buildSummaryChart, isComparison, localiseTerms} from './chart.ts'
import {describeConditions} from './conditions.ts'
import {type ListView, readArrangedRows} from './list-view.ts'
import {findReportTitle} from './saved-view.ts'
import {hasSecretRows, markSecretTitle} from './secrets.ts'
import {formatFigure, listSummaryNotes} from './summary.page.ts'
import {summarise} from './summary.ts'

/**
 * Reads the table and logs the reading, as the page does.
 * @throws Refusal invalid; not-found if the address has no table
 */
export async function loadChartSlide<Row>(view: ListView<Row>): Promise<ChartSlide> {
  const {source, arrangement, request, problems} = view
  const {t, today} = request
  if (problems.length > 0) throw invalid(problems)
  const arranged = arrangement.countBy.length > 0 ? await readArrangedRows(view) : null
  const summary = arranged && summarise(source, arranged.rows, arrangement, today)
  if (!summary || summary.down.keys.length === 0) throw notFound()
  await source.recordRead?.({rows: arranged.rows, columnNames: arranged.columnNames})

  const chart = buildSummaryChart(view, summary)
  const {measure} = arrangement
  const {count, figures, isUnknown} = summary.cellAt(null)
  const known = measure && figures[0] ? formatFigure(measure, figures[0], t) : formatWithCommas(count)
  const figure = isUnknown ? t('list.unknownFigure') : known
  const localise = (text: string) => localiseTerms(text, request)
  const conditions = await describeConditions(view)
  const report = await findReportTitle(view)
  return {
    heading: markSecretTitle(localise(report ?? view.title), hasSecretRows(source, arranged.rows), t),
    subheading: [
      ...(report ? [localise(view.title)] : []),
      chart.title,
      ...(isComparison(view, summary)
        ? []
        : [t(measure?.isAverage && !measure.column.isShare ? 'chart.overallAverage' : 'chart.total', {figure})]),
      ...(measure?.column.kind === 'money' && !/บาท|baht/i.test(chart.title) ? [t('chart.inBaht')] : []),
    ].join(' · '),
    chart,
    notes: [
      ...(conditions.length > 0 ? [conditions.map(localise).join('  |  ')] : []),
      ...chart.notes,
      ...[...listSummaryNotes(view, summary, arranged), ...(source.notes ?? [])].map(localise),
    ],
    date: t('chart.madeOn', {day: today}),
  }
}
