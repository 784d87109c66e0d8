// The officials whom the reader appraises, and the appraisals that await his review. Neither list can be exported,
// because the scores are not released yet.
import {canSome, type Translate} from '#core'
import {defineList, type ListColumn, translatedCodes} from '#services/lists'
import type {Day} from '#thai'
import {confirmButton} from '#web'
import {choiceFilter, readFilters} from '#web/fields'
import {fromHundredths, personColumn, pointsColumn, readInIdOrder} from '../list-parts.ts'
import {appraisalsCrumb, formatAppraisalRoundName} from '../round/round.ts'
import type {AppraisalRow} from './appraisal.store.ts'
import {
  appraisalFormPath,
  appraisalSegmentPath,
  appraisalSegmentSubject,
  appraisalSubject,
  appraisalsToAssessPath,
  appraisalsToReviewPath,
  bulkAppraisalReviewPath,
} from './appraisal.ts'
import {getAppraisalSegmentStatusKey} from './share-card.page.ts'
import {type AppraisalSegmentRow, listAppraisalSegmentsToAssess, listAppraisalsToReview} from './tasks.store.ts'

const buildCommonColumns = <Row extends AppraisalSegmentRow | AppraisalRow>(
  roundStartOf: (row: Row) => Day,
  t: Translate,
): ListColumn<Row>[] => [
  personColumn(t('appraisal.field.person')),
  {name: 'position', label: t('calibration.column.position'), value: (row) => row.positionTitle, under: 'name'},
  {name: 'unit', label: t('calibration.column.unit'), value: (row) => row.unitName, under: 'name'},
  {
    name: 'round',
    label: t('appraisalRound.one'),
    value: (row) => formatAppraisalRoundName({...row, number: row.roundNumber, startsOn: roundStartOf(row)}, {t}),
  },
  {
    name: 'period',
    label: t('appraisal.field.period'),
    kind: 'day',
    value: (row) => row.startsOn,
    text: (row) => t('appraisal.period', {from: row.startsOn, to: row.endsOn}),
  },
]

function describeSegment(row: AppraisalSegmentRow, today: Day, t: Translate) {
  const dueOn = row.state === 'agreeing' ? row.agreedBy : row.scoredBy
  const isLate = row.state !== 'scored' && dueOn < today
  const toScore = row.state === 'under-way' && row.endsOn <= today
  return {
    tone: row.state === 'scored' ? 'good' : isLate || toScore ? 'attention' : 'info',
    label: isLate
      ? t(`appraisal.share.late.${row.state}`, {day: dueOn})
      : t(`appraisal.share.${toScore ? 'toScore' : 'state'}.${getAppraisalSegmentStatusKey(row)}`, {day: dueOn}),
  }
}

export const appraisalsToAssessList = defineList<AppraisalSegmentRow>({
  path: appraisalsToAssessPath,
  title: 'appraisal.toAssess',
  allows: (ability) => canSome(ability, 'assess', appraisalSegmentSubject),
  isGrouped: false,
  exports: false,
  open({deps, ability, query, today, t}) {
    const done = readFilters(query, {show: choiceFilter(['done'])}).show === 'done'
    return {
      columns: [
        ...buildCommonColumns<AppraisalSegmentRow>((row) => row.roundStartsOn, t),
        {
          name: 'state',
          label: t('appraisalRound.stateHead'),
          value: getAppraisalSegmentStatusKey,
          ...translatedCodes(['agreeing', 'under-way', 'self-assessed', 'scored'], 'appraisal.share.state', t),
          text: (row) => describeSegment(row, today, t).label,
          tone: (row) => describeSegment(row, today, t).tone,
        },
      ],
      ...readInIdOrder((after, limit) => listAppraisalSegmentsToAssess(deps.db, ability, {done, after, limit})),
      href: appraisalSegmentPath,
      page: () => ({
        above: [appraisalsCrumb(t)],
        lead: t('appraisal.toAssessLead'),
        tabs: [
          {label: t('appraisal.open'), href: appraisalsToAssessPath, current: !done},
          {label: t('appraisal.done'), href: `${appraisalsToAssessPath}?show=done`, current: done},
        ],
        empty: {why: t('appraisal.toAssessNone')},
      }),
    }
  },
})

/**
 * Builds the button with which a reviewer agrees to all appraisals on the page, provided that they have not changed
 * since the page was shown.
 */
const buildAgreeButton = (shown: readonly AppraisalRow[], t: Translate) =>
  confirmButton(
    {
      action: `${bulkAppraisalReviewPath}?forms=${shown.map(({id, version}) => `${id}.${version}`).join(',')}`,
      label: t('appraisal.agreeAll.title'),
      what: t('appraisal.agreeAll.what', {count: shown.length}),
      follows: [t('appraisal.agreeAll.follows')],
    },
    t,
  )

export const appraisalsToReviewList = defineList<AppraisalRow>({
  path: appraisalsToReviewPath,
  title: 'appraisal.toReview',
  allows: (ability) => canSome(ability, 'review', appraisalSubject),
  isGrouped: false,
  exports: false,
  view: 'performance/appraisal/to-review',
  open: ({deps, ability, query, t}) => ({
    columns: [
      ...buildCommonColumns<AppraisalRow>((row) => row.startsOn, t),
      pointsColumn<AppraisalRow>('score', t('calibration.column.score'), (row) => fromHundredths(row.score)),
      {name: 'grade', label: t('calibration.column.grade'), value: (row) => row.grade, sortOnly: true, width: 'nowrap'},
    ],
    ...readInIdOrder((after, limit) => listAppraisalsToReview(deps.db, ability, after, limit)),
    href: ({id}) => appraisalFormPath(id),
    page: ({rows}) => ({
      above: [appraisalsCrumb(t)],
      lead: t('appraisal.toReviewLead'),
      empty: {why: t('appraisal.toReviewNone')},
      slots: {agree: rows.length > 1 && !query.print ? buildAgreeButton(rows, t) : null},
    }),
  }),
})
