import type {Deps, Translate} from '#core'
import {notFound} from '#lib'
import {buildAcceptAttribute} from '#lib/file-kinds'
import {showIssuedDocument} from '#services/documents'
import {collectYearlyReportGenerators} from '#services/live-pages'
import {fiscalYearOf} from '#thai'
import {buildTranslatedOptions, type Ctx, field, type Routes, withdrawalForm} from '#web'
import {buildFieldError, requiredChoice, requiredText, thaiDate} from '#web/fields'
import {dutyById, dutyEvidenceById, dutyItems} from '../duty.store.ts'
import {dutyEvidencePath, dutyItemPath} from '../duty.ts'
import {createDutyFormGroup, dutyItemFormOptions, dutyReasonFields} from '../forms.ts'
import {requireDutyItem} from '../year/load.ts'
import {addDutyEvidence, dutyEvidenceWithdrawal} from './evidence.actions.ts'
import {dutyEvidenceTemplate} from './live.ts'

export const webUrlSchema = () =>
  requiredText(2000).refine((url) => /^https?:\/\/\S+$/i.test(url) && URL.canParse(url), 'dutyItem.noAddress')

export function dutyEvidenceRoutes(router: Routes, deps: Deps): void {
  const form = createDutyFormGroup(router, deps, 'dutyItem')
  const today = () => ({onDay: deps.clock.today()})
  const title = field.text(240, {label: 'dutyItem.evidenceTitle'})
  const onDay = field.withSchema(
    field.actDay(),
    thaiDate().refine((day) => day <= deps.clock.today(), 'dutyItem.dayAhead'),
  )
  const accept = buildAcceptAttribute()
  const pageFields = () => {
    const pages = [...collectYearlyReportGenerators(deps).keys()]
    const options = (t: Translate) => buildTranslatedOptions(pages, 'live', t)
    return {
      page: field.custom(
        {kind: 'select', label: 'dutyItem.form.page', help: 'dutyItem.pageHelp', options},
        requiredChoice(pages),
      ),
      fiscalYear: field.integer(2550, fiscalYearOf(deps.clock.today()) + 1),
    }
  }
  router.get(dutyEvidencePath(':id'), (ctx) => showLivePageEvidence(ctx, deps))
  form('file', {
    ...dutyItemFormOptions(deps, 'file', 'answer'),
    fields: {title, onDay, files: field.files({label: 'dutyItem.files', optional: false, accept})},
    values: today,
    check: ({files}) => (files?.length ? [] : [buildFieldError('files', 'dutyItem.noFile')]),
    run: (tx, {item}, {files, ...input}) =>
      addDutyEvidence(tx, deps, item.id, {form: 'file', ...input, uploads: files}),
  })
  form('link', {
    ...dutyItemFormOptions(deps, 'link', 'answer'),
    fields: {
      title,
      url: field.withSchema(field.text(2000), webUrlSchema()),
      onDay,
      files: field.files({label: 'dutyItem.picture', accept}),
    },
    values: today,
    run: (tx, {item}, {files, ...input}) =>
      addDutyEvidence(tx, deps, item.id, {form: 'link', ...input, uploads: files}),
  })
  form('page', {
    ...dutyItemFormOptions(deps, 'page', 'answer'),
    fields: pageFields(),
    adapt: pageFields,
    values: ({item, duty}) => ({page: item.page, fiscalYear: duty.fiscalYear - item.yearsBack}),
    run: (tx, {item}, input) => addDutyEvidence(tx, deps, item.id, {form: 'page', ...input}),
  })
  form('withdrawal', {
    ...withdrawalForm(deps, dutyEvidenceWithdrawal),
    ...dutyItemFormOptions(deps, 'withdrawal', 'answer'),
    path: `${dutyItemPath(':id')}/withdrawal/:evidence`,
    async load(ctx: Ctx) {
      const opened = await requireDutyItem(ctx, deps, 'answer')
      const row = await dutyEvidenceById(deps.db, String(ctx.params.evidence))
      if (row?.itemId !== opened.item.id) throw notFound()
      return {...opened, id: row.itemId, entry: row}
    },
    fields: dutyReasonFields(),
    adapt: ({entry}) => dutyReasonFields({help: 'dutyItem.withdrawalHelp', values: {title: entry.title}}),
  })
}

async function showLivePageEvidence(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await dutyEvidenceById(deps.db, String(ctx.params.id))
  if (!row?.page || !(await dutyItems.one(deps.db, ctx.state.caller.ability, row.itemId))) throw notFound()
  const {closedOn} = await dutyById(deps.db, row.dutyId)
  await showIssuedDocument(ctx, deps, dutyEvidenceTemplate, row.id, {drafting: !closedOn})
}
