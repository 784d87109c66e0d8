import type {Deps, Translate} from '#core'
import {notFound} from '#lib'
import {acceptedFiles} from '#lib/file-kinds'
import {showIssued} from '#services/documents'
import {livePagesOf} from '#services/live-pages'
import {fiscalYearOf} from '#thai'
import {type Ctx, field, optionsOf, type Routes, withdrawalForm} from '#web'
import {choice, problemAt, requiredText, thaiDate} from '#web/fields'
import {dutyById, evidenceById, items} from '../duty.store.ts'
import {evidencePath, itemPath} from '../duty.ts'
import {dutyForms, ofItem, reasonFields} from '../forms.ts'
import {openedItem} from '../year/opened.ts'
import {addEvidence, evidenceWithdrawal} from './evidence.actions.ts'
import {evidenceTemplate} from './live.ts'

export const webUrl = () =>
  requiredText(2000).refine((url) => /^https?:\/\/\S+$/i.test(url) && URL.canParse(url), 'dutyItem.noAddress')

export function evidenceRoutes(router: Routes, deps: Deps): void {
  const form = dutyForms(router, deps, 'dutyItem')
  const today = () => ({onDay: deps.clock.today()})
  const title = field.text(240, {label: 'dutyItem.evidenceTitle'})
  const onDay = field.parsedBy(
    field.actDay(),
    thaiDate().refine((day) => day <= deps.clock.today(), 'dutyItem.dayAhead'),
  )
  const accept = acceptedFiles()
  const pageFields = () => {
    const pages = [...livePagesOf(deps).keys()]
    const options = (t: Translate) => optionsOf(pages, 'live', t)
    return {
      page: field.custom(
        {kind: 'select', label: 'dutyItem.form.page', help: 'dutyItem.pageHelp', options},
        choice(pages),
      ),
      fiscalYear: field.integer(2550, fiscalYearOf(deps.clock.today()) + 1),
    }
  }
  router.get(evidencePath(':id'), (ctx) => showLive(ctx, deps))
  form('file', {
    ...ofItem(deps, 'file', 'answer'),
    fields: {title, onDay, files: field.files({label: 'dutyItem.files', optional: false, accept})},
    values: today,
    check: ({files}) => (files?.length ? [] : [problemAt('files', 'dutyItem.noFile')]),
    run: (tx, {item}, {files, ...input}) => addEvidence(tx, deps, item.id, {form: 'file', ...input, uploads: files}),
  })
  form('link', {
    ...ofItem(deps, 'link', 'answer'),
    fields: {
      title,
      url: field.parsedBy(field.text(2000), webUrl()),
      onDay,
      files: field.files({label: 'dutyItem.picture', accept}),
    },
    values: today,
    run: (tx, {item}, {files, ...input}) => addEvidence(tx, deps, item.id, {form: 'link', ...input, uploads: files}),
  })
  form('page', {
    ...ofItem(deps, 'page', 'answer'),
    fields: pageFields(),
    adapt: pageFields,
    values: ({item, duty}) => ({page: item.page, fiscalYear: duty.fiscalYear - item.yearsBack}),
    run: (tx, {item}, input) => addEvidence(tx, deps, item.id, {form: 'page', ...input}),
  })
  form('withdrawal', {
    ...withdrawalForm(deps, evidenceWithdrawal),
    ...ofItem(deps, 'withdrawal', 'answer'),
    path: `${itemPath(':id')}/withdrawal/:evidence`,
    async load(ctx: Ctx) {
      const opened = await openedItem(ctx, deps, 'answer')
      const row = await evidenceById(deps.db, String(ctx.params.evidence))
      if (row?.itemId !== opened.item.id) throw notFound()
      return {...opened, id: row.itemId, entry: row}
    },
    fields: reasonFields(),
    adapt: ({entry}) => reasonFields({help: 'dutyItem.withdrawalHelp', values: {title: entry.title}}),
  })
}

async function showLive(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await evidenceById(deps.db, String(ctx.params.id))
  if (!row?.page || !(await items.one(deps.db, ctx.state.caller.ability, row.itemId))) throw notFound()
  const {closedOn} = await dutyById(deps.db, row.dutyId)
  await showIssued(ctx, deps, evidenceTemplate, row.id, {drafting: !closedOn})
}
