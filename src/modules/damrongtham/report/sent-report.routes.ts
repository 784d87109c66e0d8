import {branches, canSome, type Deps} from '#core'
import {forbidden, notFound} from '#lib'
import {field, formGroup, queryOf, type Routes, translatorFor} from '#web'
import {optionalText} from '#web/fields'
import {titled} from '../desk/matter-form.ts'
import {periodName} from './report.page.ts'
import {periodOf, reportPath, reportsPath} from './report.ts'
import {countProvince, sendReport} from './sent-report.actions.ts'
import {sentReportOf} from './sent-report.store.ts'
import {fingerprint, hasEnded, sentReportSubject} from './sent-report.ts'

export function sendingRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'centreReport'})('sending', {
    path: `${reportsPath}/sending`,
    async load(ctx) {
      const {ability} = ctx.state.caller
      const unitId = branches(ability, 'edit', sentReportSubject)?.flatMap(({values}) => values)[0]
      if (!unitId) throw canSome(ability, 'read', sentReportSubject) ? forbidden() : notFound()
      const period = periodOf(queryOf(ctx), deps.clock.today())
      return {unitId, period, earlier: await sentReportOf(deps.db, ability, period)}
    },
    fields: {
      seen: field.hidden(optionalText(64)),
      reason: field.text(500, {help: 'centreReport.sending.reasonHelp', optional: true}),
    },
    widgets: ({earlier}) => ({reason: earlier ? {optional: false} : null}),
    version: ({earlier}) => earlier?.version ?? 0,
    async page({unitId, period, earlier}, t, ctx) {
      const counts = await countProvince(deps.db, unitId, period, deps.clock.today())
      const numbers = t('centreReport.lead', {period: periodName(period, ctx.state.lang, t), ...counts.total})
      return {
        ...titled(earlier ? 'centreReport.sending.again' : 'centreReport.sending.first', t),
        above: [{label: t('centreReport.many'), href: reportPath(period)}],
        lead: `${numbers} · ${t('centreReport.sending.lead')}`,
        action: reportPath(period, '/sending'),
        back: reportPath(period),
        hidden: [{name: 'seen', value: fingerprint(counts)}],
      }
    },
    async model({period}, shown, ctx) {
      const refused = {
        tone: 'attention',
        title: translatorFor(ctx)('centreReport.problem.notEnded'),
        text: null,
        items: [],
      }
      return {...(await shown.page()), ...(!hasEnded(period, deps.clock.today()) && {refused})}
    },
    run: (tx, {unitId, period}, input, {version}) => sendReport(tx, deps, unitId, period, {...input, version}),
    redirect: (_, {period}) => reportPath(period),
    flash: 'centreReport.sending.done',
  })
}
