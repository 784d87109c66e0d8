import {can, type Deps, type Tx} from '#core'
import {forbidden, notFound} from '#lib'
import {type Ctx, changing, type FormState, formRoute, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {agreementOf} from '../agreement/agreement-of.routes.ts'
import {indicatorsOf} from '../indicator/indicator.store.ts'
import {resultsOf} from '../indicator/result.store.ts'
import {readerOf} from '../reader.ts'
import {reopenReport, sendReport, writeReport} from './report.actions.ts'
import {reopeningPage, reportFormPage, reportPage} from './report.page.ts'
import {reportsOf} from './report.store.ts'
import {progressIn, reportForm, reportPath, reportReopening, reportSending} from './report.ts'

const one = reportPath(':id', ':period')

/** Changes the report in the address and returns to its page. */
const change = (ctx: Ctx, deps: Deps, flashKey: string, act: (tx: Tx, id: string) => Promise<unknown>) =>
  changing(agreementOf, (id) => reportPath(id, Number(ctx.params.period)), 'agreement.said.')(ctx, deps, flashKey, act)

const asShown: FormState = {values: null, problems: [], refused: null, detail: {}, status: 200}

export function reportRoutes(router: Routes, deps: Deps): void {
  const periodOf = (ctx: Ctx) => Number(ctx.params.period)
  router.get(one, (ctx) => showReport(ctx as Ctx, deps, asShown))
  formRoute(router, {
    path: `${one}/edit`,
    show: async (ctx, formState) => {
      const of = await reportTo(ctx, deps, 'report')
      show(ctx, deps, 'form', reportFormPage(of, formState, readerOf(ctx, deps)), formState.status)
    },
    submit: (ctx) =>
      change(ctx, deps, 'reportWritten', (tx, id) =>
        writeReport(tx, id, periodOf(ctx), readForm(reportForm, ctx.state.body)),
      ),
  })
  formRoute(router, {
    path: `${one}/sending`,
    show: (ctx, formState) => showReport(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'reported', (tx, id) =>
        sendReport(tx, deps, id, periodOf(ctx), readForm(reportSending, ctx.state.body).version),
      ),
  })
  formRoute(router, {
    path: `${one}/reopening`,
    show: async (ctx, formState) => {
      const of = await reportTo(ctx, deps, 'reopen')
      show(ctx, deps, 'form', reopeningPage(of, formState, readerOf(ctx, deps)), formState.status)
    },
    submit: (ctx) =>
      change(ctx, deps, 'reopened', (tx, id) =>
        reopenReport(tx, id, periodOf(ctx), readForm(reportReopening, ctx.state.body)),
      ),
  })
}

async function reportAt(ctx: Ctx, deps: Deps) {
  const agreement = await agreementOf(ctx, deps)
  const report = (await reportsOf(deps.db, agreement.id)).find(({period}) => period === Number(ctx.params.period))
  if (!report) throw notFound()
  return {agreement, report}
}

async function reportTo(ctx: Ctx, deps: Deps, action: 'report' | 'reopen') {
  const of = await reportAt(ctx, deps)
  if (!can(ctx.state.caller.ability, action, 'Agreement', of.agreement)) throw forbidden()
  return of
}

async function showReport(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const of = await reportAt(ctx, deps)
  const {id} = of.agreement
  const progress = progressIn(of.report, await indicatorsOf(deps.db, id), await resultsOf(deps.db, id))
  show(
    ctx,
    deps,
    'performance/report/show',
    reportPage({...of, progress, formState}, readerOf(ctx, deps)),
    formState.status,
  )
}
