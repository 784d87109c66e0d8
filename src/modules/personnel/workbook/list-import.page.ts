// The upload form and row preview shared by position imports and order annexes.

import type {Translate} from '#core'
import {tableUploadField} from '#services/imports'
import {buildPager, type Crumb, type FormModel, withQuery} from '#web'
import {type ListImportColumns, maxListImportRows, type RowProblem} from './list-import.ts'

export const listImportFileField = tableUploadField('listed.file', maxListImportRows)

type UploadPageLayout = {title: string; above: Crumb[]; lead: string; action: string; back: string}

/**
 * Builds the page for uploading a spreadsheet to import, with a guide to the expected columns. `means` returns the
 * instructions for one column.
 */
export function buildListUploadPage<F extends string>(
  {above, ...place}: UploadPageLayout,
  {headings, required}: ListImportColumns<F>,
  means: (field: F) => string,
  form: FormModel,
  t: Translate,
) {
  const fields = Object.keys(headings) as F[]
  return {
    ...place,
    crumbs: [...above, {label: place.title, href: null}],
    example: `${place.action}/example.xlsx`,
    columns: fields.map((field) => ({
      heading: headings[field],
      need: t(required.includes(field) ? 'listed.needed' : 'listed.optional'),
      means: means(field),
    })),
    form,
  }
}

const rowsPerPage = 50

type ListedParams = {view?: string; after?: string}

/**
 * Paginates the rows of the selected preview tab by row number. If the URL names no tab, the first tab with rows is
 * shown.
 */
export function paginatePreviewRows<V extends string, R extends {row: number}>(
  views: Readonly<Record<V, readonly R[]>>,
  path: string,
  query: ListedParams,
  label: (view: V, count: number) => string,
) {
  const names = Object.keys(views) as V[]
  const view = names.find((name) => name === query.view) ?? names.find((name) => views[name].length > 0) ?? names[0]
  const rows = view ? views[view] : []
  const after = Number(query.after) || 0
  const rest = rows.filter(({row}) => row > after)
  const shown = rest.slice(0, rowsPerPage)
  const at = (more: Record<string, string>) => withQuery(path, {view, ...more})
  const next = rest.length > rowsPerPage ? at({after: String(shown.at(-1)?.row)}) : null
  return {
    view,
    shown,
    next,
    total: rows.length,
    pager: buildPager(after > 0 ? at({}) : null, next),
    tabs: names.map((name) => ({
      label: label(name, views[name].length),
      href: at({view: name}),
      current: name === view,
    })),
  }
}

export const translateRowProblems = (problems: readonly RowProblem[], t: Translate) =>
  problems.map(({column, problem, todo}) => ({
    column,
    problem: t(problem.key, problem.values),
    todo: todo && t(todo.key, todo.values),
  }))

/** Returns the warning about unanswered import questions for the apply button's confirmation, if there are any. */
export const describeUnansweredQuestions = (reading: {questions: readonly unknown[]} | null, t: Translate): string[] =>
  reading?.questions.length ? [t('import.apply.unanswered', {count: reading.questions.length})] : []
