import {fullName} from '#thai'
import {buildPager, confirmButton, type PageViewerContext, withQuery} from '#web'
import {appraisalsPath, formatAppraisalRoundName} from '../round/round.ts'
import type {AppraisalRow} from './appraisal.store.ts'
import {
  appraisalFormPath,
  appraisalSegmentPath,
  appraisalsToAssessPath,
  appraisalsToReviewPath,
  bulkAppraisalReviewPath,
} from './appraisal.ts'
import {formatAppraisalScore, getAppraisalSegmentStatusKey} from './share-card.page.ts'
import {type AppraisalSegmentRow, type AppraisalTasksQuery, appraisalTaskPageSize} from './tasks.store.ts'

type Row = {
  id: string
  href: string
  name: string
  post: string
  round: string
  startsOn: string
  endsOn: string
  badge: {tone: string; label: string}
}

function tasksPage(
  text: string,
  rows: Row[],
  more: {next: string | null; first: string | null; tabs: object[]; state: string; agree: object | null},
  reader: PageViewerContext,
) {
  const {t} = reader
  const title = t(`appraisal.${text}`)
  return {
    title,
    crumbs: [
      {label: t('appraisalRound.many'), href: appraisalsPath},
      {label: title, href: null},
    ],
    lead: t(`appraisal.${text}Lead`),
    tabs: more.tabs,
    state: t(more.state),
    agree: more.agree,
    items: rows,
    next: more.next,
    total: null,
    pager: buildPager(more.first, more.next),
    empty: {why: t(`appraisal.${text}None`), todo: null, action: null},
  }
}

/** Builds the page `/appraisals/to-assess`, which lists the officials whom the user appraises, with due dates. */
export function appraisalsToAssessPage(
  found: readonly AppraisalSegmentRow[],
  {done, after}: AppraisalTasksQuery,
  reader: PageViewerContext,
) {
  const {t, today} = reader
  const shown = found.slice(0, appraisalTaskPageSize)
  const rows = shown.map((row) => {
    const dueOn = row.state === 'agreeing' ? row.agreedBy : row.scoredBy
    const isLate = row.state !== 'scored' && dueOn < today
    const toScore = row.state === 'under-way' && row.endsOn <= today
    return {
      id: row.id,
      href: appraisalSegmentPath(row),
      name: fullName(row),
      post: [row.positionTitle, row.unitName].filter(Boolean).join(' · '),
      round: formatAppraisalRoundName({...row, number: row.roundNumber, startsOn: row.roundStartsOn}, reader),
      startsOn: row.startsOn,
      endsOn: row.endsOn,
      badge: {
        tone: row.state === 'scored' ? 'good' : isLate || toScore ? 'attention' : 'info',
        label: isLate
          ? t(`appraisal.share.late.${row.state}`, {day: dueOn})
          : t(`appraisal.share.${toScore ? 'toScore' : 'state'}.${getAppraisalSegmentStatusKey(row)}`, {day: dueOn}),
      },
    }
  })
  const filter = {show: done ? 'done' : null}
  const last = shown.at(-1)
  const next =
    found.length > appraisalTaskPageSize && last ? withQuery(appraisalsToAssessPath, {...filter, after: last.id}) : null
  const tabs = [
    {label: t('appraisal.open'), href: appraisalsToAssessPath, current: !done},
    {label: t('appraisal.done'), href: `${appraisalsToAssessPath}?show=done`, current: done},
  ]
  const first = after === null ? null : withQuery(appraisalsToAssessPath, filter)
  return tasksPage('toAssess', rows, {next, first, tabs, state: 'appraisalRound.stateHead', agree: null}, reader)
}

/** Builds the hyperlink to the next official whom the user has to appraise. Returns null if there is none. */
export const buildNextAppraiseeLink = (next: AppraisalSegmentRow | undefined) =>
  next ? {name: fullName(next), href: appraisalSegmentPath(next)} : null

/** Builds the page `/appraisals/to-review`, which lists the appraisals that await the user's review. */
export function appraisalsToReviewPage(
  found: readonly AppraisalRow[],
  after: string | null,
  reader: PageViewerContext,
) {
  const shown = found.slice(0, appraisalTaskPageSize)
  const rows = shown.map((row) => ({
    id: row.id,
    href: appraisalFormPath(row.id),
    name: fullName(row),
    post: [row.positionTitle, row.unitName].filter(Boolean).join(' · '),
    round: formatAppraisalRoundName({...row, number: row.roundNumber}, reader),
    startsOn: row.startsOn,
    endsOn: row.endsOn,
    badge: {tone: 'info', label: [formatAppraisalScore(row.score), row.grade].filter(Boolean).join(' ')},
  }))
  const last = shown.at(-1)
  const next = found.length > appraisalTaskPageSize && last ? withQuery(appraisalsToReviewPath, {after: last.id}) : null
  const first = after === null ? null : appraisalsToReviewPath
  return tasksPage(
    'toReview',
    rows,
    {next, first, tabs: [], state: 'appraisal.result', agree: agreeButton(shown, reader)},
    reader,
  )
}

/**
 * Builds the button with which a reviewer agrees to all appraisals on the page, provided that they have not changed
 * since the page was shown.
 */
const agreeButton = (shown: readonly AppraisalRow[], {t}: PageViewerContext) =>
  shown.length < 2
    ? null
    : confirmButton(
        {
          action: `${bulkAppraisalReviewPath}?forms=${shown.map(({id, version}) => `${id}.${version}`).join(',')}`,
          label: t('appraisal.agreeAll.title'),
          what: t('appraisal.agreeAll.what', {count: shown.length}),
          follows: [t('appraisal.agreeAll.follows')],
        },
        t,
      )
