import {z} from 'zod'
import {type Deps, transact} from '#core'
import {planJob} from '#services/jobs'
import {readSetting} from '#services/settings'
import {
  type Ctx,
  callerOf,
  type Done,
  type FormState,
  formPage,
  formRoute,
  queryOf,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import type {ExportPayload} from './export-job.ts'
import {mediaTypes, mostDirect, type SheetForm, type SheetOf} from './sheet.ts'
import {takeSheet} from './take-sheet.ts'

type ExportOf = {
  /** The path of the list. Its files are at `<list>/export.xlsx`, the form for long ones at `<list>/export`. */
  list: string
  /** The name of the list, as a message key. */
  title: string
  forms: readonly [SheetForm, ...SheetForm[]]
  /** The kind of job that writes it; the module's jobs hold `exportJob(sheetOf)` under this name. */
  job: string
  sheetOf: SheetOf
}

/** The routes of an export: the file at once or, when there are too many rows, a page that has it made by a job. */
export function exportRoutes(router: Routes, deps: Deps, of: ExportOf): void {
  for (const form of of.forms) router.get(`${of.list}/export.${form}`, (ctx) => sendFile(ctx as Ctx, deps, of, form))
  formRoute(router, {
    path: `${of.list}/export`,
    show: (ctx, formState) => showForm(ctx, deps, of, formState),
    submit: (ctx) => plan(ctx, deps, of),
  })
}

async function sendFile(ctx: Ctx, deps: Deps, {list, sheetOf}: ExportOf, form: SheetForm): Promise<void> {
  const {caller, lang} = ctx.state
  const sheet = await sheetOf(deps, caller, {query: queryOf(ctx), lang})
  const taken = await takeSheet(deps, caller, sheet, {form, most: mostDirect})
  if (!taken) {
    ctx.status = 303
    ctx.redirect(`${list}/export?${new URLSearchParams({form, list: ctx.querystring})}`)
    return
  }
  const {bytes} = taken
  ctx.attachment(`${sheet.name}.${form}`)
  ctx.type = mediaTypes[form]
  ctx.body = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength)
}

const mostAddress = 4000

/** `list` is the query of the list as it was shown. */
const asked = ([first, ...others]: ExportOf['forms']) =>
  z.object({
    form: z.enum([first, ...others]).catch(first),
    list: z.string().max(mostAddress).catch(''),
  })

async function showForm(ctx: Ctx, deps: Deps, of: ExportOf, formState: FormState): Promise<void> {
  const {caller, lang} = ctx.state
  const {form, list} = asked(of.forms).parse(formState.values ?? queryOf(ctx))
  const {name} = await of.sheetOf(deps, caller, {query: queryOf({querystring: list}), lang})
  const days = await readSetting(deps.db, 'exports.keptDays', deps.clock.today())
  const t = translatorFor(ctx)
  const back = list === '' ? of.list : `${of.list}?${list}`
  const model = formPage(
    {
      title: t('export.title', {name}),
      above: [{label: t(of.title), href: back}],
      lead: t('export.lead', {most: mostDirect, days}),
      verb: t('export.submit'),
      action: `${of.list}/export`,
      back,
      hidden: [
        {name: 'form', value: form},
        {name: 'list', value: list},
      ],
    },
    [],
    formState,
    t,
  )
  show(ctx, deps, 'form', model, formState.status)
}

async function plan(ctx: Ctx, deps: Deps, {forms, job, sheetOf}: ExportOf): Promise<Done> {
  const {lang} = ctx.state
  const caller = callerOf(ctx)
  const {form, list} = readForm(asked(forms), ctx.state.body)
  const payload: ExportPayload = {query: queryOf({querystring: list}), form, lang}
  // whoever may not export learns it here, not from a failed job
  await sheetOf(deps, caller, payload)
  const location = await transact(deps, caller, async ({db, actor}) => {
    const id = await planJob(db, {kind: job, payload, accountId: actor.accountId})
    return `/jobs/${id}`
  })
  return {location, flash: {key: 'export.planned'}, created: true}
}
