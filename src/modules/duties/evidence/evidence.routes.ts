import {z} from 'zod'
import type {Deps} from '#core'
import {notFound} from '#lib'
import {acceptedFiles} from '#lib/file-kinds'
import {showIssued} from '#services/documents'
import {uploadsOf} from '#services/files'
import {livePagesOf} from '#services/live-pages'
import {fiscalYearOf, formatDay} from '#thai'
import {type Ctx, type FieldDefinition, formRoute, type Routes} from '#web'
import {choice, readForm, requiredText, thaiDate, wholeNumber} from '#web/fields'
import {dutyById, evidenceById, items} from '../duty.store.ts'
import {evidencePath} from '../duty.ts'
import {itemForm, reasonField} from '../item/item-form.ts'
import {addEvidence, withdrawEvidence} from './evidence.actions.ts'
import {evidencePaper} from './live.ts'

const title: FieldDefinition = {name: 'title', kind: 'text', label: 'dutyItem.evidenceTitle', max: 240}
const onDay: FieldDefinition = {name: 'onDay', kind: 'date', label: 'dutyItem.field.onDay'}
const files = {name: 'files', kind: 'file', label: 'dutyItem.files', multiple: true, accept: acceptedFiles()} as const

export const webUrl = () =>
  requiredText(2000).refine((url) => /^https?:\/\/\S+$/i.test(url) && URL.canParse(url), 'dutyItem.noAddress')

export function evidenceRoutes(router: Routes, deps: Deps): void {
  const route = (form: Parameters<typeof itemForm>[1]) => formRoute(router, itemForm(deps, form))
  const today = () => ({onDay: formatDay(deps.clock.today(), 'th', 'numeric')})
  const named = z.object({
    title: requiredText(240),
    onDay: thaiDate().refine((day) => day <= deps.clock.today(), 'dutyItem.dayAhead'),
  })
  router.get(evidencePath(':id'), (ctx) => showLive(ctx as Ctx, deps))
  route({
    name: 'file',
    by: 'answer',
    form: async () => ({fields: [title, onDay, files], values: today()}),
    act(tx, {item}, {state}) {
      const uploads = uploadsOf(state.uploads)
      const none = uploads.length > 0 ? [] : [{field: 'files', message: {key: 'dutyItem.noFile'}}]
      return addEvidence(tx, deps, item.id, {form: 'file', ...readForm(named, state.body, none), uploads})
    },
  })
  route({
    name: 'link',
    by: 'answer',
    form: async () => ({
      fields: [
        title,
        {name: 'url', kind: 'text', label: 'dutyItem.field.url', max: 2000},
        onDay,
        {...files, label: 'dutyItem.picture', optional: true},
      ],
      values: today(),
    }),
    act(tx, {item}, {state}) {
      const input = readForm(named.extend({url: webUrl()}), state.body)
      return addEvidence(tx, deps, item.id, {form: 'link', ...input, uploads: uploadsOf(state.uploads)})
    },
  })
  route({
    name: 'page',
    by: 'answer',
    async form({item, duty, t}) {
      const options = [...livePagesOf(deps).keys()].map((value) => ({value, label: t(`live.${value}`)}))
      return {
        fields: [
          {name: 'page', kind: 'select', label: 'dutyItem.form.page', help: 'dutyItem.pageHelp', options},
          {name: 'fiscalYear', kind: 'number', label: 'dutyItem.field.fiscalYear'},
        ],
        values: {page: item.page, fiscalYear: String(duty.fiscalYear - item.yearsBack)},
      }
    },
    act(tx, {item}, {state}) {
      const page = choice([...livePagesOf(deps).keys()])
      const input = readForm(z.object({page, fiscalYear: wholeNumber(2550, fiscalYearOf(tx.today) + 1)}), state.body)
      return addEvidence(tx, deps, item.id, {form: 'page', ...input})
    },
  })
  route({
    name: 'withdrawal',
    below: '/:evidence',
    by: 'answer',
    async form({item}, {params}) {
      const row = await evidenceById(deps.db, String(params.evidence))
      if (row?.itemId !== item.id) throw notFound()
      return {fields: [{...reasonField, help: 'dutyItem.withdrawalHelp', values: {title: row.title}}]}
    },
    act(tx, {item}, {state, params}) {
      const {reason} = readForm(z.object({reason: requiredText(2000)}), state.body)
      return withdrawEvidence(tx, item.id, String(params.evidence), reason)
    },
  })
}

async function showLive(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await evidenceById(deps.db, String(ctx.params.id))
  if (!row?.page || !(await items.one(deps.db, ctx.state.caller.ability, row.itemId))) throw notFound()
  const {closedOn} = await dutyById(deps.db, row.dutyId)
  await showIssued(ctx, deps, evidencePaper, row.id, {drafting: !closedOn})
}
