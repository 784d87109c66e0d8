import {can, inWork, type Parts} from '#core'
import {idPattern, notFound} from '#lib'
import {readingPanel, receiveTable, sentOf, versionSeen} from '#services/imports'
import {actionRoute, type Ctx, callerOf, type Done, formRoute, type Given, type Routes, sendWorkbook, show} from '#web'
import {agreementAddress} from '../agreement/agreement.ts'
import {agreementOf} from '../agreement/agreement-of.routes.ts'
import {indicatorsOf, ownersOf} from '../indicator/indicator.store.ts'
import {isDropped} from '../indicator/indicator.ts'
import {resultsOf} from '../indicator/result.store.ts'
import {readerOf} from '../reader.ts'
import {applyImport, discardImport, importPlace} from './agreement-import.actions.ts'
import {previewPage, uploadPage} from './agreement-import.page.ts'
import {importOf} from './agreement-import.store.ts'
import {importsAddress, ofIndicators} from './agreement-import.ts'
import {indicatorsTemplate, resultsTemplate} from './template.ts'

const all = importsAddress(':id', ':what')

/**
 * Takes indicators of a draft, or results of a period, from a workbook: it is sent, checked by the reader, then
 * applied.
 */
export function agreementImportRoutes(router: Routes, parts: Parts): void {
  formRoute(router, {
    path: all,
    show: async (ctx, given: Given) => {
      const {agreement, office, ...of} = await importAt(ctx, parts)
      const page = uploadPage(agreement, of, given, readerOf(ctx, parts))
      const keepsWords = can(ctx.state.caller.ability, 'keep', 'TableAnswer', office)
      show(ctx, parts, 'performance/import/upload', {...page, keepsWords}, given.status)
    },
    submit: (ctx) => receiveTable(ctx, parts, 'agreement', ctx.params),
  })
  router.get(`${all}/template.xlsx`, (ctx) => sendTemplate(ctx as Ctx, parts))
  router.get(`${all}/:import`, (ctx) => showPreview(ctx as Ctx, parts))
  actionRoute(router, `${all}/:import/application`, (ctx) => submitApplication(ctx, parts))
  actionRoute(router, `${all}/:import/removal`, async (ctx) => {
    const {agreement} = await importAt(ctx, parts)
    await inWork(parts, callerOf(ctx), (work) => discardImport(work, agreement.id, String(ctx.params.import)))
    return {location: agreementAddress(agreement.id), said: {key: 'agreementImport.said.discarded'}}
  })
}

const importAt = (ctx: Ctx, {db}: Parts) => importPlace(db, ctx.state.caller.ability, ctx.params)

async function sendTemplate(ctx: Ctx, parts: Parts): Promise<void> {
  const {agreement, what, draft} = await importAt(ctx, parts)
  const {db} = parts
  const {t} = readerOf(ctx, parts)
  if (draft) {
    const {indicators} = draft
    const bytes = await indicatorsTemplate(indicators, await ownersOf(db, indicators), draft.agreement.scale)
    return sendWorkbook(ctx, t('agreementImport.indicators'), bytes)
  }
  const indicators = (await indicatorsOf(db, agreement.id)).filter((each) => !isDropped(each))
  const results = (await resultsOf(db, agreement.id)).filter(({period}) => String(period) === what)
  sendWorkbook(ctx, t('agreementImport.results', {period: what}), await resultsTemplate(indicators, results))
}

async function showPreview(ctx: Ctx, parts: Parts): Promise<void> {
  const agreement = await agreementOf(ctx, parts)
  const id = String(ctx.params.import)
  const row = idPattern.test(id) ? await importOf(parts.db, agreement.id, id) : undefined
  if (!row || row.what !== ctx.params.what) throw notFound()
  const {ability} = ctx.state.caller
  const writes = can(ability, row.what === ofIndicators ? 'draft' : 'report', 'Agreement', agreement)
  if (!writes) throw notFound()
  show(ctx, parts, 'performance/import/preview', {
    ...previewPage(agreement, row, writes, readerOf(ctx, parts)),
    reading: readingPanel(ctx, await sentOf(parts, id), row.state === 'read'),
  })
}

async function submitApplication(ctx: Ctx, parts: Parts): Promise<Done> {
  const {agreement} = await importAt(ctx, parts)
  let count = 0
  const location = await inWork(parts, callerOf(ctx), async (work) => {
    count = await applyImport(work, agreement.id, String(ctx.params.import), versionSeen(ctx.state.body))
    return agreementAddress(agreement.id)
  })
  return {location, said: {key: 'agreementImport.said.applied', values: {count}}}
}
