import {can, type Deps, transact} from '#core'
import {idPattern, notFound} from '#lib'
import {readingPanel, receiveTable, sentOf, versionSeen} from '#services/imports'
import {
  actionRoute,
  type Ctx,
  callerOf,
  type Done,
  type FormState,
  formRoute,
  type Routes,
  sendWorkbook,
  show,
} from '#web'
import {agreementPath} from '../agreement/agreement.ts'
import {agreementOf} from '../agreement/agreement-of.routes.ts'
import {indicatorsOf, ownersOf} from '../indicator/indicator.store.ts'
import {isDropped} from '../indicator/indicator.ts'
import {resultsOf} from '../indicator/result.store.ts'
import {readerOf} from '../reader.ts'
import {applyImport, discardImport, importPlace} from './agreement-import.actions.ts'
import {previewPage, uploadPage} from './agreement-import.page.ts'
import {importOf} from './agreement-import.store.ts'
import {importsPath, ofIndicators} from './agreement-import.ts'
import {indicatorsTemplate, resultsTemplate} from './template.ts'

const all = importsPath(':id', ':what')

/**
 * Takes indicators of a draft, or results of a period, from a workbook: it is sent, checked by the reader, then
 * applied.
 */
export function agreementImportRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: all,
    show: async (ctx, formState: FormState) => {
      const {agreement, office, ...of} = await importAt(ctx, deps)
      const page = uploadPage(agreement, of, formState, readerOf(ctx, deps))
      const keepsWords = can(ctx.state.caller.ability, 'edit', 'TableAnswer', office)
      show(ctx, deps, 'performance/import/upload', {...page, keepsWords}, formState.status)
    },
    submit: (ctx) => receiveTable(ctx, deps, 'agreement', ctx.params),
  })
  router.get(`${all}/template.xlsx`, (ctx) => sendTemplate(ctx as Ctx, deps))
  router.get(`${all}/:import`, (ctx) => showPreview(ctx as Ctx, deps))
  actionRoute(router, `${all}/:import/application`, (ctx) => submitApplication(ctx, deps))
  actionRoute(router, `${all}/:import/removal`, async (ctx) => {
    const {agreement} = await importAt(ctx, deps)
    await transact(deps, callerOf(ctx), (tx) => discardImport(tx, agreement.id, String(ctx.params.import)))
    return {location: agreementPath(agreement.id), flash: {key: 'agreementImport.said.discarded'}}
  })
}

const importAt = (ctx: Ctx, {db}: Deps) => importPlace(db, ctx.state.caller.ability, ctx.params)

async function sendTemplate(ctx: Ctx, deps: Deps): Promise<void> {
  const {agreement, what, draft} = await importAt(ctx, deps)
  const {db} = deps
  const {t} = readerOf(ctx, deps)
  if (draft) {
    const {indicators} = draft
    const bytes = await indicatorsTemplate(indicators, await ownersOf(db, indicators), draft.agreement.scale)
    return sendWorkbook(ctx, t('agreementImport.indicators'), bytes)
  }
  const indicators = (await indicatorsOf(db, agreement.id)).filter((each) => !isDropped(each))
  const results = (await resultsOf(db, agreement.id)).filter(({period}) => String(period) === what)
  sendWorkbook(ctx, t('agreementImport.results', {period: what}), await resultsTemplate(indicators, results))
}

async function showPreview(ctx: Ctx, deps: Deps): Promise<void> {
  const agreement = await agreementOf(ctx, deps)
  const id = String(ctx.params.import)
  const row = idPattern.test(id) ? await importOf(deps.db, agreement.id, id) : undefined
  if (!row || row.what !== ctx.params.what) throw notFound()
  const {ability} = ctx.state.caller
  const writes = can(ability, row.what === ofIndicators ? 'draft' : 'report', 'Agreement', agreement)
  if (!writes) throw notFound()
  show(ctx, deps, 'performance/import/preview', {
    ...previewPage(agreement, row, writes, readerOf(ctx, deps)),
    reading: readingPanel(ctx, await sentOf(deps, id), row.state === 'read'),
  })
}

async function submitApplication(ctx: Ctx, deps: Deps): Promise<Done> {
  const {agreement} = await importAt(ctx, deps)
  let count = 0
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    count = await applyImport(tx, agreement.id, String(ctx.params.import), versionSeen(ctx.state.body))
    return agreementPath(agreement.id)
  })
  return {location, flash: {key: 'agreementImport.said.applied', values: {count}}}
}
