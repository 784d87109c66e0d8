// Shows one appraisal segment (share) as a card, with its indicators, scores, comments and the actions available to the
// user.
import {type Action, can, type Office} from '#core'
import type {PageViewerContext} from '#web'
import {confirmButton} from '#web'
import {formatDecimal, formatWeight} from '../decimal.ts'
import type {AppraisalRow} from './appraisal.store.ts'
import {appraisalSegmentPath, appraisalSegmentSubject, appraisalSubject} from './appraisal.ts'
import type {AppraisalItemTable, AppraisalSegmentTable} from './tables.ts'

/**
 * Returns the status of one segment of an appraisal, for looking up its label. This is normally the stored `state`. It
 * is `self-assessed` if the segment is under way and the official has finished the self-assessment.
 */
export const getAppraisalSegmentStatusKey = ({
  state,
  selfAssessedAt,
}: Pick<AppraisalSegmentTable, 'state' | 'selfAssessedAt'>): string =>
  state === 'under-way' && selfAssessedAt !== null ? 'self-assessed' : state

/** A level or score with two decimals, as on the printed form. */
export const formatAppraisalScore = (score: number | null): string | null =>
  score === null ? null : formatDecimal(score, 2, {least: 2})

export type OfficialAndUnitNames = ReadonlyMap<string, string>

/**
 * Returns the name of an appraiser or reviewer. If the appraisal names only a position, such as the governor, returns
 * the title of that position.
 */
export const formatSuperiorName = (
  id: string | null,
  office: Office | null,
  names: OfficialAndUnitNames,
  {t}: Pick<PageViewerContext, 't'>,
) => (id !== null ? (names.get(id) ?? null) : office && t(`decision.office.${office}`))

/**
 * Builds the card of an appraisal segment. `count` is the appraisal's number of segments, and `canSeeScores` says
 * whether the user may see the appraiser's scores and comments.
 */
export function buildAppraisalSegmentCard(
  share: AppraisalSegmentTable,
  count: number,
  {form, items, names}: {form: AppraisalRow; items: readonly AppraisalItemTable[]; names: OfficialAndUnitNames},
  canSeeScores: boolean,
  reader: PageViewerContext,
) {
  const {ability, t} = reader
  const path = appraisalSegmentPath(share)
  const own = items.filter(({shareId}) => shareId === share.id)
  const may = (action: Action<'AppraisalShare'>) => can(ability, action, appraisalSegmentSubject, share)
  const isScored = share.state === 'scored'
  const writes = may('assess') || (may('self-assess') && share.state === 'agreeing')
  const fromPaper = may('transcribe') && !may('assess') && !isScored
  return {
    id: share.id,
    title: count > 1 ? t('appraisal.share.part', {from: share.startsOn, to: share.endsOn}) : t('appraisal.share.whole'),
    said: t('appraisal.share.said', {
      unit: names.get(share.unitId) ?? '',
      days: share.days,
      assessor:
        formatSuperiorName(share.assessorId, share.assessorOffice, names, reader) ?? t('appraisal.nobodyAssesses'),
    }),
    badge: {
      tone: isScored ? 'good' : share.state === 'agreeing' ? 'attention' : 'info',
      label: t(`appraisal.share.state.${getAppraisalSegmentStatusKey(share)}`),
    },
    recorded:
      share.onPaper === 1 && share.scoredByName !== null
        ? t('appraisal.review.recordedBy', {name: share.scoredByName})
        : null,
    scored: canSeeScores && own.some(({score}) => score !== null),
    selfs: own.some(({selfScore}) => selfScore !== null),
    parts: {results: t('appraisal.part.result'), competencies: t('appraisal.part.competency')},
    ...buildItemLists(own, canSeeScores),
    comment: canSeeScores ? share.comment : null,
    selfComment: share.selfComment,
    ways: [
      {shown: writes && !isScored, words: 'indicators', href: 'indicators', main: share.state === 'agreeing'},
      {
        shown: may('self-assess') && share.state === 'under-way',
        words: 'selfAssessment',
        href: 'self-assessment',
        main: true,
      },
      {shown: may('assess') && share.state === 'under-way', words: 'scores', href: 'scores', main: true},
      {shown: fromPaper, words: 'indicatorsOnPaper', href: 'indicators', main: false},
      {shown: fromPaper && share.state === 'under-way', words: 'scoresOnPaper', href: 'scores', main: false},
      {
        shown: can(ability, 'edit', appraisalSubject, form) && !isScored,
        words: 'assign',
        href: 'assessor',
        main: false,
      },
    ]
      .filter(({shown}) => shown)
      .map(({words: keyPrefix, href, main}) => ({
        label: t(`appraisal.${keyPrefix}.title`),
        href: `${path}/${href}`,
        main,
      })),
    reopen:
      (may('assess') || may('transcribe')) && isScored && (form.state === 'under-way' || form.state === 'scored')
        ? confirmButton(
            {
              action: `${path}/reopening`,
              label: t('appraisal.reopen.title'),
              what: t('appraisal.reopen.what'),
              version: share.version,
            },
            t,
          )
        : null,
  }
}

/**
 * Builds separate lists of indicators and competencies. The appraiser's levels and notes are included only if
 * `canSeeScores` is true.
 */
function buildItemLists(items: readonly AppraisalItemTable[], canSeeScores: boolean) {
  const shown = (kind: AppraisalItemTable['kind']) =>
    items
      .filter((item) => item.kind === kind)
      .map((item) => ({
        name: item.name,
        target: item.target,
        expected: item.expected === null ? null : String(item.expected),
        weight: formatWeight(item.weight),
        selfScore: formatAppraisalScore(item.selfScore),
        score: canSeeScores ? formatAppraisalScore(item.score) : null,
        note: canSeeScores ? item.note : null,
      }))
  return {results: shown('result'), competencies: shown('competency')}
}
