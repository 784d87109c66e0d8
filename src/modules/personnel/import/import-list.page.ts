// The list of imports, and the form to send a file with a guide to its headings.

import type {Translate} from '#core'
import {pageHead, pagerOf, type ShownForm, withQuery} from '#web'
import {columns, headingOf} from '../workbook/columns.ts'
import {stateBadge} from './import.page.ts'
import {importPath, importsPath} from './import.ts'
import type {ImportTable} from './tables.ts'

type Listed = {row: ImportTable; fileName: string}

export type ImportsSeen = {
  imports: readonly Listed[]
  before: string | null
  more: boolean
  mayUpload: boolean
  keptDays: number
  shown: ShownForm
  t: Translate
}

export function importsPage({imports, before, more, mayUpload, keptDays: retentionDays, shown, t}: ImportsSeen) {
  const next = more ? withQuery(importsPath, {before: imports.at(-1)?.row.id}) : null
  return {
    ...pageHead(t('import.title'), {label: t('personnel.official.list.title'), href: '/personnel/officials'}),
    can: {upload: mayUpload},
    form: uploadForm(shown, t),
    kept: t('import.upload.kept', {days: retentionDays}),
    guide: guideOf(t),
    example: `${importsPath}/example.xlsx`,
    items: imports.map((listed) => itemOf(listed, t)),
    next,
    total: null,
    pager: pagerOf(before === null ? null : importsPath, next),
    empty: {why: t('import.list.none'), todo: mayUpload ? t('import.list.noneTodo') : null, action: null},
  }
}

/** The page has no callout, so a refusal is the form's summary. */
function uploadForm({form, state: {refused}}: ShownForm, t: Translate) {
  if (!refused) return form
  const text = t(refused.key, refused.values)
  return {...form, errors: [{href: null, text}], summary: {title: text, items: []}}
}

const itemOf = ({row, fileName}: Listed, t: Translate) => ({
  id: row.id,
  href: importPath(row.id),
  name: fileName,
  by: row.accountName,
  at: row.uploadedAt,
  state: stateBadge(row.state, t),
  read: row.rowsRead,
  created: row.created,
  changed: row.changed,
  unchanged: row.unchanged,
  refused: row.refused,
})

const ofCivilServants = new Set<string>(['positionNumber', 'positionTitle', 'positionType', 'positionLevel'])

const guideOf = (t: Translate) =>
  columns.map(({field, required}) => ({
    heading: headingOf(field),
    need: t(`import.guide.${required ? 'required' : ofCivilServants.has(field) ? 'civil' : 'optional'}`),
    required,
    writes: t(`import.guide.${field === 'title' ? 'personTitle' : field}`),
  }))
