// View models of a tick sheet and its conclusion, for the sheet's page, its entry form and its working paper.
import {type Ability, type Reader, type Translate, translator} from '#core'
import {documentCell, headingBlock, numericCell, textBlock} from '#services/approvals'
import type {DocumentBlock} from '#services/documents'
import {formatBaht} from '#thai'
import {confirmButton, type FormModel, rowField} from '#web'
import {isConsulting} from '../../fieldwork/engagement/engagement.ts'
import type {WorkingPaperEditAccess} from '../../fieldwork/paper/read-paper.ts'
import type {WorkingPaperTable} from '../../fieldwork/paper/tables.ts'
import {tickSheetPath, workingPaperPath} from '../../fieldwork/paper/working-paper.ts'
import {acceptsDraftFindings, findingPath} from '../../follow-up/finding/finding.ts'
import type {Locale} from '../analysis/hits.page.ts'
import {
  buildSampleEvaluationMessageValues,
  describeSampleChecks,
  describeSampleConclusion,
  describeSamplingMethod,
  formatExaminationProgress,
  formatSampleItem,
  listSampleItemDetails,
} from './conclusion.ts'
import {loadWorkingPaperSamples} from './drawn-sample.ts'
import {evaluateSample, findSampleEvaluationBlocker, type SampleEvaluation} from './evaluation.ts'
import {buildSampleItemFields} from './tick-sheet.fields.ts'
import {
  findTickSheet,
  getItemBookValue,
  getSampleItemResult,
  isItemExamined,
  isSampleException,
  isSheetConclusionOutdated,
  isTickSheetConcluded,
  type SampleExamination,
  type TickSheetItem,
} from './tick-sheet.ts'

type PaperContext = WorkingPaperEditAccess & {paper: WorkingPaperTable}

const markTones = {pass: 'good', fail: 'danger', na: 'neutral'}
const verdictTones: Record<string, string> = {open: 'neutral', accept: 'good', material: 'danger'}

const verdictBadge = (evaluation: SampleEvaluation | null, t: Translate) => ({
  label: t(`sampling.verdict.${evaluation?.verdict ?? 'open'}`),
  tone: verdictTones[evaluation?.verdict ?? 'open'] ?? 'attention',
})

const amountHeadings = ({sheet}: SampleExamination, t: Translate) =>
  sheet.measure === 'monetary' ? [t('sampling.field.book'), t('sampling.field.audited')] : []

function itemRow(examination: SampleExamination, item: TickSheetItem, t: Translate) {
  const {sample, sheet} = examination
  const {marks, audited, note} = getSampleItemResult(sheet, item)
  const amounts = [getItemBookValue(sheet, item), audited].map((amount) =>
    amount === null ? null : formatBaht(amount),
  )
  return {
    place: item.place,
    number: item.number,
    text: [formatSampleItem(sample, item), ...(item.stratum === null ? [t('sampling.inFull')] : [])].join(' · '),
    isException: isSampleException(sheet, item),
    marks: marks.map((mark, at) => ({
      column: t('sampling.check', {number: at + 1}),
      mark,
      badge: mark && {label: t(`sampling.mark.${mark}`), tone: markTones[mark]},
    })),
    amounts: amountHeadings(examination, t).map((column, at) => ({column, text: amounts[at] ?? null})),
    note,
  }
}

function buildEvaluationTiles(examination: SampleExamination, evaluation: SampleEvaluation, t: Translate) {
  const figures = buildSampleEvaluationMessageValues(examination, evaluation)
  return (['projected', 'upper', 'tolerable'] as const)
    .filter((name) => name !== 'upper' || evaluation.upper !== null)
    .map((name) => ({
      label: t(`sampling.tile.${name}`),
      value: `${figures[`${name}Percent`]}%`,
      note: t(evaluation.unit === 'items' ? 'sampling.tile.items' : 'sampling.tile.baht', {value: figures[name]}),
      href: null,
      tone: 'neutral',
    }))
}

export function tickSheetPage(
  read: PaperContext & SampleExamination,
  finding: {id: string; number: number} | null,
  t: Translate,
) {
  const {engagement, paper, sample, sheet, writes} = read
  const path = tickSheetPath(paper, sheet.key)
  const evaluation = evaluateSample(read)
  const next = sample.items.find((item) => !isItemExamined(sheet, item))
  const tickFrom = ({place}: TickSheetItem) => (writes ? `${path}/items?from=${place}` : null)
  const link = (name: string, icon: string) => ({
    label: t(`sampling.form.${name}.title`),
    href: `${path}/${name}`,
    icon,
  })
  const button = (name: string) =>
    confirmButton(
      {
        action: `${path}/${name}`,
        label: t(`sampling.form.${name}.title`),
        what: t(`sampling.form.${name}.lead`),
        version: paper.version,
      },
      t,
    )
  const concluded = isTickSheetConcluded(sheet)
  const drafts = writes && concluded && !finding && acceptsDraftFindings(engagement) && !isConsulting(engagement)
  return {
    title: t('sampling.sheet'),
    lead: `${sample.title} · ${formatExaminationProgress(read, t)}`,
    badge: verdictBadge(evaluation, t),
    version: paper.version,
    warnings: isSheetConclusionOutdated(sheet) ? [t('sampling.problem.outdated')] : [],
    evaluation,
    tiles: evaluation ? buildEvaluationTiles(read, evaluation, t) : [],
    conclusion: evaluation
      ? describeSampleConclusion(read, evaluation, t)
      : [t(`sampling.obstacle.${findSampleEvaluationBlocker(read)}`)],
    advice:
      writes && evaluation?.verdict === 'inconclusive'
        ? t(`sampling.extend.${sample.ledgerId ? 'ledger' : 'own'}`)
        : null,
    checks: describeSampleChecks(read, t),
    method: describeSamplingMethod(read, evaluation, t),
    checkHeadings: sheet.checks.map((_, at) => t('sampling.check', {number: at + 1})),
    amountHeadings: amountHeadings(read, t),
    items: sample.items.map((item) => ({...itemRow(read, item, t), href: tickFrom(item)})),
    tick: next ? tickFrom(next) : null,
    conclude: writes && evaluation && !concluded ? button('conclusion') : null,
    inPaper: concluded
      ? {href: workingPaperPath(paper), label: t('sampling.inPaper', {reference: paper.reference})}
      : null,
    draftFinding: drafts && sample.items.some((item) => isSampleException(sheet, item)) ? button('finding') : null,
    finding: finding && {href: findingPath(finding.id), label: t('analysis.finding.made', {number: finding.number})},
    workbook: `${path}/sheet.xlsx`,
    upload: writes ? `${path}/import` : null,
    more: [
      {label: t('paper.print'), href: `${workingPaperPath(paper)}/print`, icon: 'printer'},
      ...(writes ? [link('setup', 'pencil'), link('removal', 'trash')] : []),
    ],
  }
}

/** Groups the form's fields by sampled item. The labels omit the item, because the group's heading names it. */
export const groupTickFieldsByItem = (
  {sample, sheet}: SampleExamination,
  items: readonly TickSheetItem[],
  form: FormModel,
  t: Translate,
) =>
  items.map((item) => ({
    place: item.place,
    isInFull: item.stratum === null,
    facts: listSampleItemDetails(sample, item),
    fields: Object.keys(buildSampleItemFields(sheet, item)).map((name, at) => ({
      ...form.fields[rowField(name, item.number)],
      label: sheet.checks[at] ?? t(`sampling.field.${name}`),
      optional: name === 'note',
    })),
  }))

export async function loadTickSheetSummaries(
  db: Reader,
  {paper, writes}: PaperContext,
  reader: Locale & {ability: Ability},
) {
  const {ability, t} = reader
  return (await loadWorkingPaperSamples(db, ability, paper, reader)).flatMap((sample) => {
    const sheet = findTickSheet(paper, sample.key)
    if (!sheet && !writes) return []
    return {
      title: sample.title,
      href: `${tickSheetPath(paper, sample.key)}${sheet ? '' : '/setup'}`,
      label: t(sheet ? 'sampling.open' : 'sampling.begin'),
      badge: sheet ? verdictBadge(evaluateSample({sample, sheet}), t) : null,
      progress: sheet ? formatExaminationProgress({sample, sheet}, t) : t('sampling.notBegun'),
      isOutdated: sheet ? isSheetConclusionOutdated(sheet) : false,
    }
  })
}

/**
 * Builds the printed tick sheets of a working paper. Unanswered checks are left blank, so that the printout can be
 * filled in on site.
 */
export async function buildTickSheetPrintBlocks(
  db: Reader,
  ability: Ability,
  paper: WorkingPaperTable,
): Promise<DocumentBlock[]> {
  const t = translator('th')
  return (await loadWorkingPaperSamples(db, ability, paper, {lang: 'th', t})).flatMap((sample): DocumentBlock[] => {
    const sheet = findTickSheet(paper, sample.key)
    if (!sheet) return []
    const examination = {sample, sheet}
    const head = [
      numericCell(t('paper.sample.heading.order')),
      documentCell(t('paper.sample.item')),
      ...sheet.checks.map((_, at) => documentCell(t('sampling.check', {number: at + 1}))),
      ...amountHeadings(examination, t).map(numericCell),
      documentCell(t('sampling.field.note')),
    ]
    const rows = sample.items
      .map((item) => itemRow(examination, item, t))
      .map((row) => [
        numericCell(String(row.place)),
        documentCell(row.text),
        ...row.marks.map(({badge}) => documentCell(badge?.label ?? '')),
        ...row.amounts.map((amount) => numericCell(amount.text ?? '')),
        documentCell(row.note ?? ''),
      ])
    const lines = [
      formatExaminationProgress(examination, t),
      ...(isSheetConclusionOutdated(sheet) ? [t('sampling.problem.outdated')] : []),
      ...describeSampleChecks(examination, t),
    ]
    return [
      headingBlock(`${t('sampling.sheet')}: ${sample.title}`),
      ...lines.map((line) => textBlock(line)),
      {kind: 'table', head, rows},
    ]
  })
}
