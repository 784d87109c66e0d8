import {can, type Deps} from '#core'
import {conflict, forbidden, idPattern, notFound, Refusal} from '#lib'
import {listFileViews} from '#services/files'
import {loadTimeline} from '#services/history'
import {buildImportFormOptions, buildImportPanel, findUploadedTable} from '#services/imports'
import {isJobActive, loadJobProgress} from '#services/jobs'
import {serveList} from '#services/lists'
import {
  type Ctx,
  formGroup,
  getPageViewerContext,
  type Input,
  type Routes,
  show,
  withdrawalButton,
  withdrawalForm,
} from '#web'
import {buildFieldError, flagFilter, readFilters} from '#web/fields'
import type {EngagementRow} from '../../fieldwork/engagement/engagement.store.ts'
import {engagementsPath} from '../../fieldwork/engagement/engagement.ts'
import {loadEngagementForWorkingPapers, loadEngagementHeaderWithAccess} from '../../fieldwork/paper/read-paper.ts'
import {getWorkingPaperReadOnlyReason} from '../../fieldwork/paper/working-paper.ts'
import {
  assertLedgerWithdrawable,
  confirmLedger,
  ledgerWithdrawal,
  unconfirmedLedgerWithdrawal,
} from './ledger.actions.ts'
import {ledgerReconciliationFields, ledgerUploadFields, validateLedgerReconciliation} from './ledger.fields.ts'
import {ledgerList} from './ledger.list.ts'
import {
  buildLedgerDependantLinks,
  formatLedgerTotals,
  ledgerListCrumbs,
  ledgerPage,
  ledgerRowsPerPage,
} from './ledger.page.ts'
import {ledgers, listLedgerDependants, listLedgerRowsAfter} from './ledger.store.ts'
import {ledgerPath} from './ledger.ts'
import {askAboutRepeatedFile, askAboutRepeatedRows} from './repeated-ledger.ts'
import type {LedgerTable} from './tables.ts'

const ledgersRoute = `${engagementsPath}/:id/ledgers`
const ledgerRoute = `${ledgersRoute}/:ledgerId`

function assertPapersWritable(engagement: EngagementRow): void {
  const why = getWorkingPaperReadOnlyReason(engagement)
  if (why) throw new Refusal('conflict', why)
}

export function ledgerRoutes(router: Routes, deps: Deps): void {
  async function load(ctx: Ctx) {
    const {engagement, writes} = await loadEngagementForWorkingPapers(ctx, deps)
    if (!can(ctx.state.caller.ability, 'work', 'Engagement', engagement)) throw forbidden()
    if (!writes && !getWorkingPaperReadOnlyReason(engagement)) throw forbidden('team.problem.notMember')
    return engagement
  }
  const withLedger = async (ctx: Ctx) => ({...(await load(ctx)), entry: await loadRequestedLedger(ctx, deps)})
  const form = formGroup<EngagementRow>(router, deps, {messages: 'ledger', load, above: ledgerListCrumbs})
  router.get('/audit/ledgers/:ledgerId', async (ctx) => {
    ctx.status = 303
    ctx.redirect(ledgerPath(await loadRequestedLedger(ctx, deps)))
  })
  serveList(router, deps, ledgerList)
  form('new', {
    path: `${ledgersRoute}/new`,
    requireOpen: assertPapersWritable,
    fields: ledgerUploadFields,
    values: () => ({kind: 'payments'}),
    page: (_, t) => ({title: t('ledger.add'), lead: t('table.asItIs'), verb: t('ledger.send')}),
    check: ({file}) => (file ? [] : [buildFieldError('file', 'table.problem.noFile')]),
    ...buildImportFormOptions(
      deps,
      'ledger',
      (engagement: EngagementRow, {kind, title}: Input<typeof ledgerUploadFields>) => {
        assertPapersWritable(engagement)
        return {kind, title, engagementId: engagement.id}
      },
    ),
    questions: ({id}, _, ctx) => askAboutRepeatedFile(deps, ctx, id),
  })
  router.get(ledgerRoute, async (ctx) => show(ctx, deps, 'audit/ledger/show', await loadLedger(ctx, deps)))
  form('tie', {
    path: `${ledgerRoute}/confirmation`,
    async load(ctx: Ctx) {
      const row = await withLedger(ctx)
      return {...row, hasUnreadChoices: ((await findUploadedTable(deps, row.entry.id))?.draft ?? '{}') !== '{}'}
    },
    requireOpen(row) {
      assertPapersWritable(row)
      if (row.entry.confirmedOn !== null) throw conflict('ledger.problem.confirmed')
      if (row.entry.state !== 'read') throw conflict('ledger.problem.notRead')
    },
    fields: ledgerReconciliationFields,
    version: ({entry: ledger}) => ledger.version,
    page: ({entry: ledger, ...engagement}, t) => ({
      title: t('ledger.tie'),
      lead: `${formatLedgerTotals(ledger, t)} ${t('ledger.tieLead')}`,
      verb: t('ledger.confirm'),
      above: [...ledgerListCrumbs(engagement, t), {label: ledger.title, href: ledgerPath(ledger)}],
      back: ledgerPath(ledger),
    }),
    check: (input, {entry: ledger}) => validateLedgerReconciliation(input, ledger),
    questions: ({entry: ledger}, _, ctx) => askAboutRepeatedRows(deps, ctx, ledger),
    run(tx, {entry: ledger, hasUnreadChoices}, input, {version}) {
      // Confirming a ledger cannot be undone. Refuse if the user has changed answers to the import's questions but the
      // file has not yet been parsed again with them.
      if (hasUnreadChoices) throw conflict('ledger.problem.chosenNotRead')
      return confirmLedger(tx, ledger, {...input, version})
    },
    redirect: (_, {entry: ledger}) => ledgerPath(ledger),
    flash: 'ledger.said.confirmed',
  })
  form('withdrawal', {
    path: `${ledgerRoute}/withdrawal`,
    load: withLedger,
    ...withdrawalForm(deps, ledgerWithdrawal),
    requireOpen(row) {
      assertPapersWritable(row)
      assertLedgerWithdrawable(row.entry)
    },
    async lead({entry: ledger}, t) {
      const names = buildLedgerDependantLinks(await listLedgerDependants(deps.db, ledger), t).map(({text}) => text)
      return {title: ledger.title, resting: names.length > 0 ? `${t('ledger.resting')} ${names.join(', ')}` : ''}
    },
    page: ({entry: ledger, ...engagement}, t) => ({
      above: [...ledgerListCrumbs(engagement, t), {label: ledger.title, href: ledgerPath(ledger)}],
      back: ledgerPath(ledger),
    }),
    redirect: (_, {entry: ledger}) => ledgerPath(ledger),
  })
  form('removal', {
    postTo: `${ledgerRoute}/removal`,
    load: withLedger,
    ...withdrawalButton(deps, unconfirmedLedgerWithdrawal, 'ledgerId'),
    flash: 'ledger.said.removed',
  })
}

/** Loads the ledger named in the URL. If the URL also names an engagement, the ledger must belong to it. */
async function loadRequestedLedger(ctx: Ctx, {db}: Deps): Promise<LedgerTable> {
  const {id, ledgerId = ''} = ctx.params
  const ledger = idPattern.test(ledgerId) ? await ledgers.one(db, ctx.state.caller.ability, ledgerId) : undefined
  if (!ledger || (id ?? ledger.engagementId) !== ledger.engagementId) throw notFound()
  return ledger
}

async function loadLedger(ctx: Ctx, deps: Deps) {
  const {db} = deps
  const {engagement, writes} = await loadEngagementHeaderWithAccess(ctx, deps)
  const ledger = await loadRequestedLedger(ctx, deps)
  const reader = getPageViewerContext(ctx, deps)
  const job = ledger.state === 'reading' ? await loadJobProgress(db, ledger.jobId ?? '') : null
  const after = /^\d{1,7}$/.test(String(ctx.query.after)) ? Number(ctx.query.after) : 0
  const params = {after, unread: readFilters(ctx.query, {unread: flagFilter}).unread ?? false}
  const isOpen = writes && ledger.confirmedOn === null && !isJobActive(job)
  const data = {
    engagement,
    ledger,
    job,
    isOpen,
    writes,
    resting: ledger.state === 'withdrawn' ? await listLedgerDependants(db, ledger) : null,
    asked: params,
    rows: ledger.state === 'reading' ? [] : await listLedgerRowsAfter(db, ledger.id, params, ledgerRowsPerPage + 1),
    reading: isJobActive(job) ? null : buildImportPanel(ctx, await findUploadedTable(deps, ledger.id), isOpen),
    files: await listFileViews(deps, 'Ledger', ledger.id, reader.t),
    history: await loadTimeline(deps, ctx.state.caller, 'Ledger', ledger.id, reader.lang),
  }
  return ledgerPage(data, reader)
}
