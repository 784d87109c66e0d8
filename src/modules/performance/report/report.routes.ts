import {can, type Parts, type Work} from '#core'
import {forbidden, notFound} from '#lib'
import {type Ctx, changing, formRoute, type Given, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {agreementOf} from '../agreement/agreement-of.routes.ts'
import {indicatorsOf} from '../indicator/indicator.store.ts'
import {resultsOf} from '../indicator/result.store.ts'
import {readerOf} from '../reader.ts'
import {reopenReport, sendReport, writeReport} from './report.actions.ts'
import {reopeningPage, reportFormPage, reportPage} from './report.page.ts'
import {reportsOf} from './report.store.ts'
import {progressIn, reportAddress, reportForm, reportReopening, reportSending} from './report.ts'

const one = reportAddress(':id', ':period')

/** Changes the report in the address and returns to its page. */
const change = (ctx: Ctx, parts: Parts, said: string, act: (work: Work, id: string) => Promise<unknown>) =>
  changing(agreementOf, (id) => reportAddress(id, Number(ctx.params.period)), 'agreement.said.')(ctx, parts, said, act)

const asShown: Given = {values: null, problems: [], refused: null, detail: {}, status: 200}

export function reportRoutes(router: Routes, parts: Parts): void {
  const periodOf = (ctx: Ctx) => Number(ctx.params.period)
  router.get(one, (ctx) => showReport(ctx as Ctx, parts, asShown))
  formRoute(router, {
    path: `${one}/edit`,
    show: async (ctx, given) => {
      const of = await reportTo(ctx, parts, 'report')
      show(ctx, parts, 'form', reportFormPage(of, given, readerOf(ctx, parts)), given.status)
    },
    submit: (ctx) =>
      change(ctx, parts, 'reportWritten', (work, id) =>
        writeReport(work, id, periodOf(ctx), readForm(reportForm, ctx.state.body)),
      ),
  })
  formRoute(router, {
    path: `${one}/sending`,
    show: (ctx, given) => showReport(ctx, parts, given),
    submit: (ctx) =>
      change(ctx, parts, 'reported', (work, id) =>
        sendReport(work, parts, id, periodOf(ctx), readForm(reportSending, ctx.state.body).version),
      ),
  })
  formRoute(router, {
    path: `${one}/reopening`,
    show: async (ctx, given) => {
      const of = await reportTo(ctx, parts, 'reopen')
      show(ctx, parts, 'form', reopeningPage(of, given, readerOf(ctx, parts)), given.status)
    },
    submit: (ctx) =>
      change(ctx, parts, 'reopened', (work, id) =>
        reopenReport(work, id, periodOf(ctx), readForm(reportReopening, ctx.state.body)),
      ),
  })
}

async function reportAt(ctx: Ctx, parts: Parts) {
  const agreement = await agreementOf(ctx, parts)
  const report = (await reportsOf(parts.db, agreement.id)).find(({period}) => period === Number(ctx.params.period))
  if (!report) throw notFound()
  return {agreement, report}
}

async function reportTo(ctx: Ctx, parts: Parts, action: 'report' | 'reopen') {
  const of = await reportAt(ctx, parts)
  if (!can(ctx.state.caller.ability, action, 'Agreement', of.agreement)) throw forbidden()
  return of
}

async function showReport(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const of = await reportAt(ctx, parts)
  const {id} = of.agreement
  const progress = progressIn(of.report, await indicatorsOf(parts.db, id), await resultsOf(parts.db, id))
  show(ctx, parts, 'performance/report/show', reportPage({...of, progress, given}, readerOf(ctx, parts)), given.status)
}
