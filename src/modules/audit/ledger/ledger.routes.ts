import {type Deps, transact} from '#core'
import {conflict, idPattern, notFound} from '#lib'
import {filesFor} from '#services/files'
import {timelineFor} from '#services/history'
import {readingPanel, receiveTable, sentOf} from '#services/imports'
import {jobProgress} from '#services/jobs'
import {
  actionRoute,
  type Ctx,
  callerOf,
  type Done,
  type FormState,
  formRoute,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import {engagementsPath} from '../engagement/engagement.ts'
import {paperFileHeadOf, writtenFileOf} from '../paper/read-paper.ts'
import {readerOf} from '../reader.ts'
import {confirmLedger, removeLedger} from './ledger.actions.ts'
import {ledgerPage, rowsShown} from './ledger.page.ts'
import {ledgers, rowsAfter} from './ledger.store.ts'
import {isUnderWay, ledgerPath, ledgersPath, newLedger, tieOf} from './ledger.ts'
import {ledgersPage, newLedgerPage, tiePage} from './ledger-forms.page.ts'
import type {LedgerTable} from './tables.ts'

const ledgersRoute = `${engagementsPath}/:id/ledgers`
const ledgerRoute = `${ledgersRoute}/:ledgerId`

export function ledgerRoutes(router: Routes, deps: Deps): void {
  router.get('/audit/ledgers/:ledgerId', async (ctx) => {
    ctx.status = 303
    ctx.redirect(ledgerPath(await ledgerAt(ctx as Ctx, deps)))
  })
  router.get(ledgersRoute, (ctx) => showList(ctx as Ctx, deps))
  formRoute(router, {
    path: `${ledgersRoute}/new`,
    show: async (ctx, formState) =>
      show(
        ctx,
        deps,
        'form',
        newLedgerPage(await writtenFileOf(ctx, deps, formState), formState, translatorFor(ctx)),
        formState.status,
      ),
    submit: (ctx) => submitFile(ctx, deps),
  })
  router.get(ledgerRoute, (ctx) => showLedger(ctx as Ctx, deps))
  formRoute(router, {
    path: `${ledgerRoute}/confirmation`,
    show: (ctx, formState) => showTie(ctx, deps, formState),
    submit: async (ctx) => {
      const ledger = await ledgerToWrite(ctx, deps)
      const tie = readForm(tieOf(ledger), ctx.state.body)
      // it cannot be undone, so a meaning that was chosen must have taken effect
      if (((await sentOf(deps, ledger.id))?.draft ?? '{}') !== '{}') throw conflict('ledger.problem.chosenNotRead')
      const location = ledgerPath(ledger)
      await transact(deps, callerOf(ctx), (tx) => confirmLedger(tx, ledger, tie).then(() => location))
      return {location, flash: {key: 'ledger.said.confirmed'}}
    },
  })
  actionRoute(router, `${ledgerRoute}/removal`, async (ctx) => {
    const ledger = await ledgerToWrite(ctx, deps)
    const location = ledgersPath(ledger.engagementId)
    await transact(deps, callerOf(ctx), (tx) => removeLedger(tx, ledger).then(() => location))
    return {location, flash: {key: 'ledger.said.removed'}}
  })
}

/** The ledger named by the address, within its engagement where the address names one. */
async function ledgerAt(ctx: Ctx, {db}: Deps): Promise<LedgerTable> {
  const {id, ledgerId = ''} = ctx.params
  const ledger = idPattern.test(ledgerId) ? await ledgers.one(db, ctx.state.caller.ability, ledgerId) : undefined
  if (!ledger || (id ?? ledger.engagementId) !== ledger.engagementId) throw notFound()
  return ledger
}

async function ledgerToWrite(ctx: Ctx, deps: Deps): Promise<LedgerTable> {
  await writtenFileOf(ctx, deps, {values: null})
  return ledgerAt(ctx, deps)
}

async function showList(ctx: Ctx, deps: Deps): Promise<void> {
  const file = await paperFileHeadOf(ctx, deps)
  const all = ledgers.all(deps.db, ctx.state.caller.ability).where('engagementId', '=', file.engagement.id)
  show(ctx, deps, 'list', ledgersPage(file, await all.orderBy('id').execute(), translatorFor(ctx)))
}

async function submitFile(ctx: Ctx, deps: Deps): Promise<Done> {
  const {id: engagementId} = await writtenFileOf(ctx, deps, {values: null})
  const noFile = ctx.state.uploads.length === 0 ? [{field: 'file', message: {key: 'table.problem.noFile'}}] : []
  return receiveTable(ctx, deps, 'ledger', {...readForm(newLedger, ctx.state.body, noFile), engagementId})
}

async function showLedger(ctx: Ctx, deps: Deps): Promise<void> {
  const {db} = deps
  const {engagement, writes} = await paperFileHeadOf(ctx, deps)
  const ledger = await ledgerAt(ctx, deps)
  const reader = readerOf(ctx, deps)
  const job = ledger.state === 'reading' ? await jobProgress(db, ledger.jobId ?? '') : null
  const after = /^\d{1,7}$/.test(String(ctx.query.after)) ? Number(ctx.query.after) : 0
  const params = {after, unread: ctx.query.unread === 'yes'}
  const isOpen = writes && ledger.state !== 'confirmed' && !isUnderWay(job)
  const read = {
    engagement,
    ledger,
    job,
    isOpen,
    asked: params,
    rows: ledger.state === 'reading' ? [] : await rowsAfter(db, ledger.id, params, rowsShown + 1),
    reading: isUnderWay(job) ? null : readingPanel(ctx, await sentOf(deps, ledger.id), isOpen),
    files: await filesFor(deps, 'Ledger', ledger.id, reader.t),
    history: await timelineFor(deps, ctx.state.caller, 'Ledger', ledger.id, reader.lang),
  }
  show(ctx, deps, 'audit/ledger/show', ledgerPage(read, reader))
}

async function showTie(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const engagement = await writtenFileOf(ctx, deps, formState)
  const ledger = await ledgerAt(ctx, deps)
  if (formState.values === null && ledger.state !== 'read')
    throw conflict(ledger.state === 'confirmed' ? 'ledger.problem.confirmed' : 'ledger.problem.notRead')
  show(ctx, deps, 'form', tiePage(engagement, ledger, formState, translatorFor(ctx)), formState.status)
}
