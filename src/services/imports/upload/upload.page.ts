// Shows how an uploaded table was interpreted, with choices for the uploader to correct the interpretation (partial
// `table/reading`).

import {can, nameImportColumn, type Translate, translator} from '#core'
import {type Message, newId, readJson} from '#lib'
import {acceptedSheetExtensions, sheetLimitsMessage} from '#lib/sheets'
import {
  buildImportMessage,
  type ImportQuestion,
  isExtraColumnRemark,
  listUnansweredImportQuestions,
  type TableReadReport,
} from '#lib/tables'
import type {Lang} from '#thai'
import {type Ctx, type FieldDefinition, type FormState, field, formModel, translatorFor} from '#web'
import {hashQuestionKey, translateImportChoices} from '../answer/answer.ts'
import {buildRowNoteViews, listIgnoredImportColumns} from '../row-notes.ts'
import {type UploadedTable, uploadedTablePath} from './upload.ts'

/** Defines the `file` field of a table upload form. The value is null if no file was chosen. */
export function tableUploadField(label: string, maxRows?: number) {
  const {key: help, values = {}} = sheetLimitsMessage(maxRows)
  const limits = {mb: Number(values.mb), binaryMb: Number(values.binaryMb)}
  const {schema} = field.file({optional: true})
  return field.custom({kind: 'file', label, help, values, limits, accept: acceptedSheetExtensions}, schema)
}

export const questionFieldName = ({id}: ImportQuestion): string => `a-${hashQuestionKey(id).slice(0, 12)}`

const maxRadioChoices = 4

function buildQuestionField(question: ImportQuestion, lang: Lang): FieldDefinition {
  const {asks, choices, answer, samples} = question
  const kind = choices.length <= maxRadioChoices && !samples ? 'radios' : 'select'
  const field = {name: questionFieldName(question), kind, label: asks.key, values: asks.values ?? {}} as const
  const options = translateImportChoices(choices, translator(lang)).map((option) => ({
    ...option,
    label: nameImportColumn(option.label, lang),
  }))
  return {...field, options, ...(answer !== null && {blank: null})}
}

const callout = (tone: string, title: string, lines: readonly (Message | null)[][], t: Translate) => {
  const texts = lines.map((some) => some.flatMap((each) => (each ? t(each.key, each.values) : [])).join(' '))
  return texts.length === 0
    ? null
    : {tone, title: t(title), text: null, items: texts.map((text) => ({text, href: null}))}
}

/** Builds the callout with the import's remarks. All ignored columns are listed in a single sentence. */
function remarksCallout(remarks: TableReadReport['remarks'], t: Translate) {
  const names = remarks
    .filter(isExtraColumnRemark)
    .map(({column}) => column)
    .join(', ')
  const others = remarks.filter((each) => !isExtraColumnRemark(each)).map(({problem}) => [problem])
  return callout(
    names ? 'attention' : 'info',
    'table.remarks',
    names ? [...others, [buildImportMessage('remark.extraColumns', {names})]] : others,
    t,
  )
}

/**
 * Builds the panel with an import's column mapping, questions and notes. `open` means that the import is not applied
 * yet, so the answers can still be changed.
 */
export function buildImportPanel(ctx: Ctx, sent: UploadedTable | null, open: boolean, formState?: FormState) {
  if (!sent?.reading?.questions.length) return null
  const t = translatorFor(ctx)
  const {questions, remarks, problems, trial} = sent.reading
  const may = open && can(ctx.state.caller.ability, 'read', 'SentTable', sent)
  const forOffice = can(ctx.state.caller.ability, 'edit', 'TableAnswer', sent)
  const answers = Object.fromEntries(questions.map((each) => [questionFieldName(each), each.answer]))
  const draft = may && sent.draft !== null ? readJson(sent.draft) : {}
  const fields = questions.map((each) => buildQuestionField(each, ctx.state.lang))
  const definition = {fields, submission: newId(), version: sent.version}
  const values = {...answers, ...draft, ...(formState?.refused ? {} : formState?.values)}
  const {list, fields: _, ...form} = formModel(definition, values, formState?.problems ?? [], t)
  const all = questions.map(({id, column = null, value = null, rows, answer, samples = null, lasting}, at) => {
    const field = list[at]!
    const waits = [
      samples ? t('table.samples', {values: samples.join(' · ')}) : t('table.waiting', {count: rows}),
      lasting && forOffice && t('table.lasting'),
    ]
    const help = answer === null ? {help: waits.filter(Boolean).join(' · '), describedBy: `${field.id}-help`} : {}
    const means = field.options.find((option) => option.value === answer)?.label ?? null
    return {id, column, value, rows, answer, means, samples, field: {...field, ...help}}
  })
  const columns = all.filter(({answer, samples}) => answer !== null && samples)
  const isPlain = ({column, means}: (typeof all)[number]) =>
    (column && nameImportColumn(column, ctx.state.lang)) === means
  // A query string means that the user is browsing the rows and has already seen the column mapping.
  const isFirstLook = ctx.querystring === ''
  const wrong = [
    ...problems.map(({problem, hint}) => [problem, hint]),
    ...(trial?.problems ?? []).map((each) => [each]),
  ]
  return {
    action: uploadedTablePath(sent.id),
    can: {answer: may},
    form,
    unsent: Object.keys(draft).length > 0,
    questions: may ? all.filter(({answer}) => answer === null) : [],
    asked: t('table.questions', {count: listUnansweredImportQuestions(sent.reading).length}),
    columns,
    settled: all.filter(({answer, samples}) => answer !== null && !samples),
    hasChoices: all.some(({answer}) => answer !== null),
    summary: t('table.columns', {read: columns.filter(({answer}) => answer !== 'unread').length, all: columns.length}),
    unfolded:
      may && ((isFirstLook && !columns.every(isPlain)) || Object.keys(draft).length > 0 || sent.location === null),
    confirms: sent.location === null && listUnansweredImportQuestions(sent.reading).length + wrong.length === 0,
    submit: t(sent.location === null && !trial?.problems.length ? 'table.goOn' : 'table.readAgain'),
    remarks: remarksCallout(remarks, t),
    problems: callout('attention', trial?.problems.length ? 'table.trial.refused' : 'table.unread', wrong, t),
    unreadColumns: listIgnoredImportColumns(sent.reading),
    notes: buildRowNoteViews(sent.reading, t),
    taken: trial?.taken ?? null,
  }
}
