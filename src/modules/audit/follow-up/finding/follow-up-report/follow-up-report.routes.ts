import type {Deps} from '#core'
import {idPattern, notFound, Refusal} from '#lib'
import {showDocument, showIssuedDocument} from '#services/documents'
import {fiscalYearOf, fiscalYearStart, formatDay} from '#thai'
import {
  type Ctx,
  field,
  formModel,
  getPageViewerContext,
  pageHead,
  parseFields,
  parseQueryParams,
  type Routes,
  show,
} from '#web'
import {buildFieldError} from '#web/fields'
import {findVisibleEngagement} from '../../../fieldwork/engagement/engagement.store.ts'
import {engagementPath} from '../../../fieldwork/engagement/engagement.ts'
import {requireOwnAuditUnit} from '../../../own-unit.ts'
import {listInspectableAuditUnitIds} from '../board/board.store.ts'
import {findingsPath} from '../finding.ts'
import {drawEngagementFollowUp, engagementFollowUpMemo, periodFollowUpMemo} from './follow-up-report.memo.ts'

const periodFields = {from: field.date(), to: field.date()}

/**
 * The follow-up report of an engagement or of a period. Register before the routes of a single finding, whose `:id`
 * would match these addresses too.
 */
export function followUpReportRoutes(router: Routes, deps: Deps): void {
  router.get(`${findingsPath}/report`, (ctx) => showPeriod(ctx, deps))
  router.get(`${engagementPath(':id')}/follow-up/print`, (ctx) => showEngagement(ctx, deps))
}

async function showEngagement(ctx: Ctx, deps: Deps): Promise<void> {
  const id = String(ctx.params.id)
  const row = idPattern.test(id) ? await findVisibleEngagement(deps.db, ctx.state.caller.ability, id) : undefined
  const units = await listInspectableAuditUnitIds(deps.db, ctx.state.caller.ability)
  if (!row || !units.includes(row.unitId)) throw notFound()
  const {agency} = parseQueryParams(ctx)
  if (agency === undefined) return showIssuedDocument(ctx, deps, engagementFollowUpMemo, id)
  // The text that the authors wrote for the whole report may name other agencies, so an agency's part leaves it out.
  const part = idPattern.test(agency) ? await drawEngagementFollowUp(deps, deps.db, id, agency) : null
  if (!part) throw notFound()
  await showDocument(ctx, deps, engagementFollowUpMemo.view, part.model)
}

function readPeriod(query: Record<string, unknown>) {
  try {
    const period = parseFields(periodFields, query)
    if (period.to < period.from) return {problems: [buildFieldError('to', 'audit.problem.endsBeforeItBegins')]}
    return {period, problems: []}
  } catch (error) {
    if (error instanceof Refusal) return {problems: error.problems}
    throw error
  }
}

/** Shows a form for the period, or the report itself once the period is given. */
async function showPeriod(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability, lang, t, today} = getPageViewerContext(ctx, deps)
  const {unitId} = await requireOwnAuditUnit(deps.db, ability, 'inspect', 'Finding')
  const input = parseQueryParams(ctx)
  const isSubmitted = input.from !== undefined || input.to !== undefined
  const {period, problems} = isSubmitted ? readPeriod(input) : {period: undefined, problems: []}
  if (period) return showIssuedDocument(ctx, deps, periodFollowUpMemo({period, ability}), unitId, {period})
  const fields = [
    {name: 'from', kind: 'date', label: 'followUp.report.from'},
    {name: 'to', kind: 'date', label: 'followUp.report.to'},
  ] as const
  const numeric = (day: string) => formatDay(day, lang, 'numeric')
  const values = isSubmitted ? input : {from: numeric(fiscalYearStart(fiscalYearOf(today))), to: numeric(today)}
  const model = {
    ...pageHead(t('followUp.report.title'), {label: t('engagement.tab.findings'), href: findingsPath}),
    lead: t('followUp.report.lead'),
    action: `${findingsPath}/report`,
    verb: t('followUp.report.submit'),
    back: findingsPath,
    form: formModel({fields, submission: null}, values, problems, t),
  }
  show(ctx, deps, 'audit/follow-up/report', model, problems.length > 0 ? 422 : 200)
}
