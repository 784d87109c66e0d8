import {can} from '#core'
import type {FormViewContext, PageViewerContext} from '#web'
import {formatDecimal, formatWeight} from '../decimal.ts'
import type {AppraisalRow} from './appraisal.store.ts'
import {appraisalSegmentSubject} from './appraisal.ts'
import {getAppraisalLevelFieldName, getAppraisalNoteFieldName} from './share.fields.ts'
import {formatAppraisalScore} from './share-card.page.ts'
import type {AppraisalItemTable, AppraisalSegmentTable} from './tables.ts'

export type AppraisalSegmentData = {
  form: AppraisalRow
  share: AppraisalSegmentTable
  items: readonly AppraisalItemTable[]
  /** The URL to return to: the appraisal's page, or the segment's page if the user may see only that segment. */
  back: string
}

type ReportedLevels = ReadonlyMap<string, {level: number | null; isOutdated: boolean}>

type FormPage = Awaited<ReturnType<FormViewContext['page']>>

export const listAppraisalSegmentIndicators = ({items}: AppraisalSegmentData) =>
  items.filter(({kind}) => kind === 'result')

export const buildAppraisalIndicatorFormValues = (record: AppraisalSegmentData) =>
  Object.fromEntries(
    listAppraisalSegmentIndicators(record).flatMap(({name, target, weight}, at) => [
      [`name${at}`, name],
      [`target${at}`, target],
      [`weight${at}`, formatWeight(weight)],
    ]),
  )

/**
 * Builds the page for editing the performance indicators in one segment (part) of an official's appraisal. If
 * `toSettle` is true, the page also has a button that finalises them.
 */
export const appraisalIndicatorsPage = (
  page: FormPage,
  keys: readonly string[],
  toSettle: boolean,
  {t}: PageViewerContext,
) => ({
  ...page,
  rows: keys.map((key) => ({
    name: page.form.fields[`name${key}`] ?? null,
    target: page.form.fields[`target${key}`] ?? null,
    weight: page.form.fields[`weight${key}`] ?? null,
  })),
  verb: toSettle ? t('appraisal.indicators.draft') : page.verb,
  send: toSettle ? {name: 'agreed', label: t('appraisal.indicators.settle')} : null,
})

/**
 * Returns the message key prefix of the rating form, which differs for self-assessment, scoring and recording from
 * paper.
 */
export function getRatingFormMessagePrefix(
  {share}: AppraisalSegmentData,
  assesses: boolean,
  {ability}: Pick<PageViewerContext, 'ability'>,
): string {
  if (!assesses) return 'appraisal.selfAssessment'
  return can(ability, 'assess', appraisalSegmentSubject, share) ? 'appraisal.scores' : 'appraisal.scoresOnPaper'
}

/**
 * Builds the page on which each indicator and competency of an appraisal is rated from 1 to 5. An appraiser also sees
 * the official's self-assessment of each item.
 */
export function appraisalRatingFormPage(
  page: FormPage,
  record: AppraisalSegmentData & {reported: ReportedLevels},
  assesses: boolean,
  reader: PageViewerContext,
) {
  const {items, share} = record
  const {t, today} = reader
  const row = (item: AppraisalItemTable) => ({
    target: item.target,
    isOutdated: record.reported.get(item.indicatorId ?? '')?.isOutdated ?? false,
    expected: item.expected === null ? null : String(item.expected),
    weight: formatWeight(item.weight),
    selfScore: assesses ? formatAppraisalScore(item.selfScore) : null,
    level: page.form.fields[getAppraisalLevelFieldName(item)] ?? null,
    note: page.form.fields[getAppraisalNoteFieldName(item)] ?? null,
  })
  const isOver = !assesses || share.endsOn <= today
  return {
    ...page,
    help: t(assesses ? 'appraisal.levelsHelp' : 'appraisal.selfLevelsHelp'),
    selfComment: assesses ? share.selfComment : null,
    parts: (['result', 'competency'] as const).map((kind) => ({
      title: t(`appraisal.part.${kind}`),
      rows: items.filter((item) => item.kind === kind).map(row),
    })),
    comment: page.form.fields.comment ?? null,
    send: isOver ? {name: 'finished', label: t(`${getRatingFormMessagePrefix(record, assesses, reader)}.send`)} : null,
    notYet: isOver ? null : t('appraisal.scores.notYet', {day: share.endsOn}),
  }
}

/**
 * Returns the rating form's initial values. For an appraiser, an unrated indicator from a performance agreement
 * defaults to the level reported there.
 */
export function buildAppraisalRatingFormValues(
  {items, share}: AppraisalSegmentData,
  reported: ReportedLevels,
  assesses: boolean,
) {
  const levels = items.flatMap((item) => {
    const level = assesses ? (item.score ?? reported.get(item.indicatorId ?? '')?.level ?? null) : item.selfScore
    return [
      [getAppraisalLevelFieldName(item), level === null ? '' : formatDecimal(level, 2)],
      [getAppraisalNoteFieldName(item), item.note],
    ]
  })
  return {...Object.fromEntries(levels), comment: assesses ? share.comment : share.selfComment}
}
