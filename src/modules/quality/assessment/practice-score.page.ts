import {type Action, can, type Translate} from '#core'
import type {Lang} from '#thai'
import {callout, type FormViewContext, type PageViewerContext, type Panel, pageHead, rowField} from '#web'
import {improvementRows} from '../improvement/improvement-rows.page.ts'
import type {ImprovementActionTable} from '../improvement/tables.ts'
import {formatReadinessPercent} from '../readiness/readiness.page.ts'
import {type ReadinessByStandard, standardReadinessPercent} from '../readiness/readiness.ts'
import {buildEvidencePanel, type EvidencePanelData} from '../readiness/shown-evidence.page.ts'
import type {StandardsEdition} from '../standard/standard.ts'
import {assessmentPath, isOpenForScoring, isSelfAssessment} from './assessment.ts'
import {assessmentListCrumbs, assessmentName, scoreBadge, shortScoreBadge} from './assessment-text.page.ts'
import {practicePath} from './practice-rows.page.ts'
import {listEditionPractices, type StandardPractice, scoreFingerprint} from './practice-score.ts'
import type {PracticeScoreTable, QualityAssessmentTable} from './tables.ts'

const texts = ['reason', 'evidence', 'gap', 'remedy'] as const

export type PracticePageData = {
  row: QualityAssessmentTable
  by: StandardsEdition
  of: StandardPractice
  score: PracticeScoreTable
  /** The scores that this audit practice received in earlier quality assessments, latest first. */
  before: readonly {row: QualityAssessmentTable; score: PracticeScoreTable}[]
  earlier: readonly ImprovementActionTable[]
  /** The evidence in Mukda's records for the practice's standard, as of the scoring date and as of today. */
  shown: EvidencePanelData
  panels: readonly Panel[]
}

export const practiceScoreFieldLabelKey = (row: QualityAssessmentTable, part: string) =>
  `assessment.part.${isSelfAssessment(row) ? 'self' : 'external'}.${part}`

export const assessmentSubpageCrumbs = (row: QualityAssessmentTable, lang: Lang, t: Translate) => [
  ...assessmentListCrumbs(t),
  {label: assessmentName(row, lang, t), href: assessmentPath(row.id)},
]

/** Links to the practices before and after this one, in the edition's order. */
function neighbours(row: QualityAssessmentTable, by: StandardsEdition, code: string) {
  const codes = listEditionPractices(by).map(({practice}) => practice.code)
  const at = codes.indexOf(code)
  const link = (other: string | undefined) => (other ? practicePath(row.id, other) : null)
  return {previous: link(at > 0 ? codes[at - 1] : undefined), next: link(codes[at + 1])}
}

/** Builds the page `/audit/quality/assessments/:id/practices/:practice`. */
export function practicePage(
  {row, by, of, score, before, earlier, shown, panels}: PracticePageData,
  reader: PageViewerContext,
) {
  const {ability, lang, t} = reader
  const {standard, practice} = of
  const path = practicePath(row.id, practice.code)
  const may = (action: Action<'QualityAssessment'>) => can(ability, action, 'QualityAssessment', row)
  return {
    title: `${practice.code} ${practice[lang]}`,
    crumbs: [...assessmentSubpageCrumbs(row, lang, t), {label: practice.code, href: null}],
    lead: t('assessment.ofStandard', {code: standard.code, name: standard[lang]}),
    badge: scoreBadge(score.score, by.scale, lang, t),
    draft:
      score.draftScore !== null && score.draftScore !== score.score
        ? t('assessment.draftWas', {score: scoreBadge(score.draftScore, by.scale, lang, t).label})
        : null,
    edit: isOpenForScoring(row) && may('score') ? `${path}/edit` : null,
    answer: row.state === 'answering' && may('answer') ? `${path}/answer` : null,
    parts: [
      ...texts.map((part) => ({id: part, label: t(practiceScoreFieldLabelKey(row, part)), text: score[part]})),
      ...(isSelfAssessment(row) ? [] : [{id: 'answer', label: t('assessment.part.answer'), text: score.answer}]),
    ],
    before: before.map((each) => ({
      name: assessmentName(each.row, lang, t),
      href: practicePath(each.row.id, practice.code),
      badge: scoreBadge(each.score.score, by.scale, lang, t),
    })),
    earlier: improvementRows(earlier, reader),
    evidence: buildEvidencePanel(standard, shown, reader),
    panels,
    ...neighbours(row, by, practice.code),
  }
}

/** The data for the score table, where all practices of an assessment are scored on one page. */
type ScoreTablePageData = {
  row: QualityAssessmentTable
  by: StandardsEdition
  scores: readonly PracticeScoreTable[]
  /** How well the audit unit meets each standard today, as calculated from the records in Mukda. */
  shown: ReadinessByStandard
  /** The scores of the assessment before this one. */
  before: readonly PracticeScoreTable[]
}

export function scoreTablePage(
  {row, by, scores, shown: readiness, before}: ScoreTablePageData,
  {form, state: formState}: FormViewContext,
  {lang, t}: PageViewerContext,
) {
  const found = new Map(scores.map((each) => [each.practice, each]))
  const items = listEditionPractices(by).filter(({practice}) => found.has(practice.code))
  const path = assessmentPath(row.id)
  return {
    ...pageHead(t('assessment.scoreTable.title'), ...assessmentSubpageCrumbs(row, lang, t)),
    lead: t('assessment.scoreTable.lead'),
    refused: formState.refused && callout('attention', t(formState.refused.key, formState.refused.values)),
    form,
    verb: t('form.save'),
    action: `${path}/scores`,
    back: path,
    groups: by.groups.flatMap((group) => {
      const rows = items.filter(({standard}) => standard.group === group.code).map(rowOf)
      return rows.length > 0 ? [{code: group.code, name: group[lang], rows}] : []
    }),
  }

  function rowOf({standard, practice}: StandardPractice) {
    const stored = found.get(practice.code)
    const percent = standardReadinessPercent(readiness, standard)
    const last = before.find((each) => each.practice === practice.code)?.score ?? null
    return {
      code: practice.code,
      name: practice[lang],
      hints: [
        ...(percent === null ? [] : [t('assessment.scoreTable.shown', {percent: formatReadinessPercent(percent, t)})]),
        ...(last === null
          ? []
          : [t('assessment.scoreTable.before', {score: shortScoreBadge(last, by.scale, lang, t).label})]),
      ].join(' · '),
      href: `${practicePath(row.id, practice.code)}/edit`,
      // `seen` is a fingerprint of the stored score, used to detect concurrent edits. After a conflict, the form shows
      // the other user's score and carries the new fingerprint. Submitting again then overwrites that score.
      seen: {name: rowField('seen', practice.code), value: stored ? scoreFingerprint(stored) : ''},
      score: form.fields[rowField('score', practice.code)],
      keepReason: form.fields[rowField('keepReason', practice.code)] ?? null,
      reason: form.fields[rowField('reason', practice.code)],
    }
  }
}
