// Routes for drafting a round's orders and for the later steps, such as publication, letters and exports.

import {can, type Deps} from '#core'
import {notFound} from '#lib'
import {buildDraftLinksNotice, showIssuedDocument, signedDocumentPart, signedOriginalFields} from '#services/documents'
import {sendSpreadsheetExport} from '#services/lists'
import {type Ctx, createRecordByIdLoader, field, formGroup, parseQueryParams, type Routes} from '#web'
import {buildFieldError, flagFilter, readFilters} from '#web/fields'
import {amendmentFields} from '../line/line.fields.ts'
import {distinctOrderDates, listIssuedSalaryLetters} from '../line/line.store.ts'
import {hasChangedSinceScreening} from '../round/read-round.ts'
import {assertSalaryRoundOpen, recordScreening} from '../round/round.actions.ts'
import {listRoundPools, roundById, salaryRoundEntity} from '../round/round.store.ts'
import {isEmployeeRound, roundCrumbs, roundPath, roundPublicationPrintPath} from '../round/round.ts'
import type {SalaryRoundTable} from '../tables.ts'
import {buildSalaryExportSheet} from './lists.ts'
import {
  assertHasOrdersForPayingOffice,
  assertRoundHasIssuedOrder,
  publishIncreaseRates,
  recordListSentToPayingOffice,
  recordSalaryLettersSent,
} from './notification.actions.ts'
import {notificationRoutes} from './notification.routes.ts'
import {increaseRatesAnnouncementTemplate} from './publication.paper.ts'
import {salaryRoundHooks} from './salary-rounds.ts'
import {draftSalaryRoundOrders, reopenRound} from './settle.actions.ts'

const roundRoute = roundPath(':id')

export function salaryOrderRoutes(router: Routes, deps: Deps): void {
  const editable = createRecordByIdLoader(deps, salaryRoundEntity, 'edit')
  const form = formGroup<SalaryRoundTable>(router, deps, {messages: 'salaryRound', load: editable, above: roundCrumbs})
  const today = () => deps.clock.today()
  form('settle', {
    path: `${roundRoute}/orders`,
    requireOpen: assertSalaryRoundOpen,
    fields: {
      screenedOn: field.actDay({optional: true}),
      screening: field.textarea(4000, {optional: true, help: 'salaryRound.help.screeningWithOrders', rows: 3}),
      cites: field.textarea(2000, {label: 'order.cites', help: 'order.citesHelp', rows: 3}),
      funding: amendmentFields.funding,
    },
    adapt: async (round) => ({
      ...(round.orderedOn ? {} : {funding: null}),
      ...(round.screenedOn && !(await hasChangedSinceScreening(deps, round))
        ? {screenedOn: null, screening: null}
        : {}),
    }),
    check: ({screenedOn, screening}) => [
      ...(screening && screenedOn === null ? [buildFieldError('screenedOn', 'form.required')] : []),
      ...(screenedOn && screening === null ? [buildFieldError('screening', 'form.required')] : []),
    ],
    suggest: (round) => ({cites: isEmployeeRound(round) ? '' : 'กฎ ก.พ. ว่าด้วยการเลื่อนเงินเดือน พ.ศ. 2552'}),
    questions: async (round, {screenedOn}) =>
      !screenedOn && (await hasChangedSinceScreening(deps, round)) ? [{key: 'salaryRound.changedSinceScreening'}] : [],
    async run(tx, {id}, {cites, funding, screenedOn, screening}) {
      if (screenedOn && screening) await recordScreening(tx, deps, id, {screenedOn, screening}, null)
      const questions = tx.ask ? await salaryRoundHooks.questions(tx.db, id) : []
      for (const question of questions) tx.ask?.(question)
      await draftSalaryRoundOrders(tx, deps, id, cites, funding, questions)
    },
  })
  form('reopen', {
    path: `${roundRoute}/reopening`,
    fields: {reason: field.textarea(2000, {rows: 2})},
    run: (tx, {id}, {reason}) => reopenRound(tx, deps, id, reason),
  })
  notificationRoutes(router, deps)
  form('publish', {
    path: `${roundRoute}/publication`,
    requireOpen: assertRoundHasIssuedOrder,
    fields: {publishedOn: field.actDay(), ...signedOriginalFields},
    part: signedDocumentPart(deps, increaseRatesAnnouncementTemplate, {day: 'publishedOn'}),
    page: ({id, publishedOn}, t) => ({
      callout: publishedOn
        ? null
        : buildDraftLinksNotice(t, increaseRatesAnnouncementTemplate.name, id, roundPublicationPrintPath(id)),
    }),
    values: ({publishedOn}) => ({publishedOn: publishedOn ?? today()}),
    run: (tx, {id}, {publishedOn, ...original}) => publishIncreaseRates(tx, deps, id, publishedOn, original),
  })
  form('letters', {
    path: `${roundRoute}/letters`,
    requireOpen: assertRoundHasIssuedOrder,
    fields: {
      letterSentOn: field.actDay(),
      ordersOf: field.text(10, {kind: 'select', optional: true, blank: 'salaryRound.allOrders'}),
    },
    async widgets({id}, t) {
      const days = distinctOrderDates(await listIssuedSalaryLetters(deps.db, id))
      const options = days.map((day) => ({value: day, label: t('salaryRound.ordersOfDay', {day})}))
      return {ordersOf: options.length > 1 ? {options} : null}
    },
    suggest: (_, ctx) => ({letterSentOn: today(), ordersOf: parseQueryParams(ctx).ordersOf}),
    run: (tx, {id}, {letterSentOn, ordersOf}) => recordSalaryLettersSent(tx, id, letterSentOn, ordersOf),
  })
  form('payer', {
    path: `${roundRoute}/payer`,
    requireOpen: assertHasOrdersForPayingOffice,
    fields: {sentToPayerOn: field.actDay()},
    values: ({sentToPayerOn}) => ({sentToPayerOn: sentToPayerOn ?? today()}),
    run: (tx, {id}, {sentToPayerOn}) => recordListSentToPayingOffice(tx, id, sentToPayerOn),
  })
  for (const list of ['dpis', 'payer'] as const)
    router.get(`${roundRoute}/${list}.xlsx`, async (ctx) => {
      const round = await editable(ctx)
      if (list === 'payer') assertHasOrdersForPayingOffice(round)
      const pool = (await listRoundPools(deps.db, round.id)).find(({id}) => id === parseQueryParams(ctx).pool)
      if (parseQueryParams(ctx).pool && !pool) throw notFound()
      await sendSpreadsheetExport(
        ctx,
        deps,
        await buildSalaryExportSheet(
          deps,
          round,
          list,
          pool,
          readFilters(parseQueryParams(ctx), {everybody: flagFilter}).everybody ?? false,
        ),
      )
    })
  router.get(roundPublicationPrintPath(':id'), (ctx) => printPublication(ctx, deps))
}

/**
 * Shows the announcement of the percentages. Once it is published, all staff may see it; before that, only users who
 * may read the round see it as a draft.
 */
async function printPublication(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability, actor} = ctx.state.caller
  const round = await roundById(deps.db, String(ctx.params.id))
  const reads = round !== undefined && can(ability, 'read', 'SalaryRound', round)
  if (!round || !(reads || (round.publishedOn !== null && actor.officialId !== null))) throw notFound()
  await showIssuedDocument(ctx, deps, increaseRatesAnnouncementTemplate, round.id, {
    drafting: round.publishedOn === null,
    ...(reads && {back: roundPath(round.id)}),
  })
}
