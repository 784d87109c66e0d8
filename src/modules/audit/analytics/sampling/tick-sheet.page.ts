// View models of a tick sheet and its conclusion, for the sheet's page, its entry form and its working paper.
import {type Ability, type Reader, type Translate, translator} from '#core'
import {cell, type DocumentBlock, figure, heading, text} from '#services/approvals'
import {formatBaht} from '#thai'
import {confirmButton, type FormModel, rowField} from '#web'
import {isConsulting} from '../../fieldwork/engagement/engagement.ts'
import type {PaperFile} from '../../fieldwork/paper/read-paper.ts'
import type {WorkingPaperTable} from '../../fieldwork/paper/tables.ts'
import {paperPath, ticksPath} from '../../fieldwork/paper/working-paper.ts'
import {findingPath, takesDrafts} from '../../follow-up/finding/finding.ts'
import type {Locale} from '../analysis/hits.page.ts'
import {checkLines, conclusionLines, figuresOf, itemFacts, itemText, methodLines, progressText} from './conclusion.ts'
import {samplesIn} from './drawn-sample.ts'
import {type Evaluation, evaluate, obstacleOf} from './evaluation.ts'
import {itemFields} from './tick-sheet.fields.ts'
import {
  bookOf,
  type Examination,
  hashOfSheet,
  type Item,
  isConcluded,
  isExamined,
  isException,
  isOutdated,
  sheetOf,
  tickOf,
} from './tick-sheet.ts'

type InPaper = PaperFile & {paper: WorkingPaperTable}

const markTones = {pass: 'good', fail: 'danger', na: 'neutral'}
const verdictTones: Record<string, string> = {open: 'neutral', accept: 'good', material: 'danger'}

const verdictBadge = (evaluation: Evaluation | null, t: Translate) => ({
  label: t(`sampling.verdict.${evaluation?.verdict ?? 'open'}`),
  tone: verdictTones[evaluation?.verdict ?? 'open'] ?? 'attention',
})

const amountHeadings = ({sheet}: Examination, t: Translate) =>
  sheet.measure === 'monetary' ? [t('sampling.field.book'), t('sampling.field.audited')] : []

function itemRow(examination: Examination, item: Item, t: Translate) {
  const {sample, sheet} = examination
  const {marks, audited, note} = tickOf(sheet, item)
  const amounts = [bookOf(sheet, item), audited].map((amount) => (amount === null ? null : formatBaht(amount)))
  return {
    place: item.place,
    number: item.number,
    text: [itemText(sample, item), ...(item.stratum === null ? [t('sampling.inFull')] : [])].join(' · '),
    isException: isException(sheet, item),
    marks: marks.map((mark, at) => ({
      column: t('sampling.check', {number: at + 1}),
      mark,
      badge: mark && {label: t(`sampling.mark.${mark}`), tone: markTones[mark]},
    })),
    amounts: amountHeadings(examination, t).map((column, at) => ({column, text: amounts[at] ?? null})),
    note,
  }
}

function tilesOf(examination: Examination, evaluation: Evaluation, t: Translate) {
  const figures = figuresOf(examination, evaluation)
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

export function sheetPage(read: InPaper & Examination, finding: {id: string; number: number} | null, t: Translate) {
  const {engagement, paper, sample, sheet, writes} = read
  const path = ticksPath(paper, sheet.key)
  const evaluation = evaluate(read)
  const next = sample.items.find((item) => !isExamined(sheet, item))
  const tickFrom = ({place}: Item) => (writes ? `${path}/items?from=${place}` : null)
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
  const concluded = isConcluded(sheet)
  const drafts = writes && concluded && !finding && takesDrafts(engagement) && !isConsulting(engagement)
  return {
    title: t('sampling.sheet'),
    lead: `${sample.title} · ${progressText(read, t)}`,
    badge: verdictBadge(evaluation, t),
    version: paper.version,
    warnings: [
      ...(isOutdated(sheet) ? [t('sampling.problem.outdated')] : []),
      ...(finding && sheet.finding?.sha256 !== hashOfSheet(sheet) ? [t('sampling.findingOutdated')] : []),
    ],
    evaluation,
    tiles: evaluation ? tilesOf(read, evaluation, t) : [],
    conclusion: evaluation ? conclusionLines(read, evaluation, t) : [t(`sampling.obstacle.${obstacleOf(read)}`)],
    advice:
      writes && evaluation?.verdict === 'inconclusive'
        ? t(`sampling.extend.${sample.ledgerId ? 'ledger' : 'own'}`)
        : null,
    checks: checkLines(read, t),
    method: methodLines(read, evaluation, t),
    checkHeadings: sheet.checks.map((_, at) => t('sampling.check', {number: at + 1})),
    amountHeadings: amountHeadings(read, t),
    items: sample.items.map((item) => ({...itemRow(read, item, t), href: tickFrom(item)})),
    tick: next ? tickFrom(next) : null,
    conclude: writes && evaluation && !concluded ? button('conclusion') : null,
    inPaper: concluded ? {href: paperPath(paper), label: t('sampling.inPaper', {reference: paper.reference})} : null,
    draftFinding: drafts && sample.items.some((item) => isException(sheet, item)) ? button('finding') : null,
    finding: finding && {href: findingPath(finding.id), label: t('analysis.finding.made', {number: finding.number})},
    workbook: `${path}/sheet.xlsx`,
    upload: writes ? `${path}/import` : null,
    more: [
      {label: t('paper.print'), href: `${paperPath(paper)}/print`, icon: 'printer'},
      ...(writes ? [link('setup', 'pencil'), link('removal', 'trash')] : []),
    ],
  }
}

/** Groups the form's fields by sampled item. The labels omit the item, because the group's heading names it. */
export const itemGroups = ({sample, sheet}: Examination, items: readonly Item[], form: FormModel, t: Translate) =>
  items.map((item) => ({
    place: item.place,
    isInFull: item.stratum === null,
    facts: itemFacts(sample, item),
    fields: Object.keys(itemFields(sheet, item)).map((name, at) => ({
      ...form.fields[rowField(name, item.number)],
      label: sheet.checks[at] ?? t(`sampling.field.${name}`),
      optional: name === 'note',
    })),
  }))

export async function sheetsOfPage(db: Reader, {paper, writes}: InPaper, reader: Locale & {ability: Ability}) {
  const {ability, t} = reader
  return (await samplesIn(db, ability, paper, reader)).flatMap((sample) => {
    const sheet = sheetOf(paper, sample.key)
    if (!sheet && !writes) return []
    return {
      title: sample.title,
      href: `${ticksPath(paper, sample.key)}${sheet ? '' : '/setup'}`,
      label: t(sheet ? 'sampling.open' : 'sampling.begin'),
      badge: sheet ? verdictBadge(evaluate({sample, sheet}), t) : null,
      progress: sheet ? progressText({sample, sheet}, t) : t('sampling.notBegun'),
      isOutdated: sheet ? isOutdated(sheet) : false,
    }
  })
}

/**
 * Builds the printed tick sheets of a working paper. Unanswered checks are left blank, so that the printout can be
 * filled in on site.
 */
export async function sheetsInPrint(db: Reader, ability: Ability, paper: WorkingPaperTable): Promise<DocumentBlock[]> {
  const t = translator('th')
  return (await samplesIn(db, ability, paper, {lang: 'th', t})).flatMap((sample): DocumentBlock[] => {
    const sheet = sheetOf(paper, sample.key)
    if (!sheet) return []
    const examination = {sample, sheet}
    const head = [
      figure(t('paper.sample.heading.order')),
      cell(t('paper.sample.item')),
      ...sheet.checks.map((_, at) => cell(t('sampling.check', {number: at + 1}))),
      ...amountHeadings(examination, t).map(figure),
      cell(t('sampling.field.note')),
    ]
    const rows = sample.items
      .map((item) => itemRow(examination, item, t))
      .map((row) => [
        figure(String(row.place)),
        cell(row.text),
        ...row.marks.map(({badge}) => cell(badge?.label ?? '')),
        ...row.amounts.map((amount) => figure(amount.text ?? '')),
        cell(row.note ?? ''),
      ])
    const lines = [
      progressText(examination, t),
      ...(isOutdated(sheet) ? [t('sampling.problem.outdated')] : []),
      ...checkLines(examination, t),
    ]
    return [
      heading(`${t('sampling.sheet')}: ${sample.title}`),
      ...lines.map((line) => text(line)),
      {kind: 'table', head, rows},
    ]
  })
}
