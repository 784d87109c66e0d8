import {can, type Deps} from '#core'
import {idPattern, notFound, Refusal} from '#lib'
import {letterheadOf, memo, officeNames, postOf} from '#services/approvals'
import {showDocument} from '#services/documents'
import {fiscalYearOf, fiscalYearStart, formatDay} from '#thai'
import {type Ctx, field, formModel, pageHead, parseFields, queryOf, type Routes, readerOf, show} from '#web'
import {problemAt} from '#web/fields'
import {hasGap} from '../../../disposal/gap.store.ts'
import {isReportedOnPaper} from '../../../fieldwork/engagement/at-report.ts'
import {visibleEngagement} from '../../../fieldwork/engagement/engagement.store.ts'
import {engagementPath} from '../../../fieldwork/engagement/engagement.ts'
import {chiefAuditorName} from '../../../memorandum.ts'
import {ownAuditUnit} from '../../../own-unit.ts'
import {auditUnitNames} from '../../../planning/auditor/auditor.store.ts'
import {tortTotals} from '../../tort/tort-totals.store.ts'
import {unitsInspected} from '../board/board.store.ts'
import {findingsPath} from '../finding.ts'
import {followUpReport, followUpReportTitle} from './follow-up-report.paper.ts'
import {findingsReported, findingsWithdrawn} from './follow-up-report.store.ts'

const periodFields = {from: field.date(), to: field.date()}

/**
 * The follow-up report of an engagement or of a period. Register before the routes of a single finding, whose `:id`
 * would match these addresses too.
 */
export function followUpReportRoutes(router: Routes, deps: Deps): void {
  router.get(`${findingsPath}/report`, (ctx) => showPeriod(ctx, deps))
  router.get(`${engagementPath(':id')}/follow-up/print`, (ctx) => showEngagement(ctx, deps))
}

async function sheetOf(deps: Deps, unitId: string, make: (unitName: string) => {title: string; document: object}) {
  const names = await officeNames(deps, deps.db, unitId)
  const unitName = (await auditUnitNames(deps.db, [unitId])).get(unitId) ?? ''
  const {title, document} = make(unitName)
  const sheet = memo({
    title,
    day: deps.clock.today(),
    to: postOf('governor', names),
    from: await letterheadOf(deps, deps.db, unitId),
    document: document as Parameters<typeof memo>[0]['document'],
  })
  return {...sheet, signer: postOf('unit-head', names), signerName: await chiefAuditorName(deps.db, deps.clock.today())}
}

async function showEngagement(ctx: Ctx, deps: Deps): Promise<void> {
  const id = String(ctx.params.id)
  const row = idPattern.test(id) ? await visibleEngagement(deps.db, ctx.state.caller.ability, id) : undefined
  const units = await unitsInspected(deps.db, ctx.state.caller.ability)
  if (!row || !units.includes(row.unitId)) throw notFound()
  // its findings are not tied to it, so the sheet would say that it had none
  if (isReportedOnPaper(row)) throw notFound()
  const found = await findingsReported(deps.db, {engagementId: id}, deps.clock.today())
  const withdrawn = await findingsWithdrawn(deps.db, {engagementId: id})
  const sheet = await sheetOf(deps, row.unitId, (unitName) => {
    const of = {unitName, day: deps.clock.today(), engagement: row.title}
    return {title: followUpReportTitle(of), document: followUpReport(found, withdrawn, of)}
  })
  await showDocument(ctx, deps, 'audit/print', {...sheet, back: engagementPath(id)})
}

function readPeriod(query: Record<string, unknown>) {
  try {
    const period = parseFields(periodFields, query)
    if (period.to < period.from) return {problems: [problemAt('to', 'audit.problem.endsBeforeItBegins')]}
    return {period, problems: []}
  } catch (error) {
    if (error instanceof Refusal) return {problems: error.problems}
    throw error
  }
}

/** Shows a form for the period, or the report itself once the period is given. */
async function showPeriod(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability, lang, t, today} = readerOf(ctx, deps)
  const {unitId} = await ownAuditUnit(deps.db, ability, 'inspect', 'Finding')
  const input = queryOf(ctx)
  const isSubmitted = input.from !== undefined || input.to !== undefined
  const {period, problems} = isSubmitted ? readPeriod(input) : {period: undefined, problems: []}
  if (period) {
    const day = period.to < today ? period.to : today
    const found = await findingsReported(deps.db, {unitId, ...period}, day)
    const readsTorts = found.every(({id}) => can(ability, 'read', 'TortCase', {unitId, findingId: id}))
    const tort = readsTorts ? await tortTotals(deps.db, unitId, day, found) : null
    const withdrawn = await findingsWithdrawn(deps.db, {unitId, ...period})
    const gap = await hasGap(deps.db, {unitId, from: period.from})
    const sheet = await sheetOf(deps, unitId, (unitName) => {
      const of = {unitName, day, gap, tort, ...period}
      return {title: followUpReportTitle(of), document: followUpReport(found, withdrawn, of)}
    })
    return showDocument(ctx, deps, 'audit/print', {...sheet, back: findingsPath})
  }
  const fields = [
    {name: 'from', kind: 'date', label: 'followUp.report.from'},
    {name: 'to', kind: 'date', label: 'followUp.report.to'},
  ] as const
  const numeric = (day: string) => formatDay(day, lang, 'numeric')
  const values = isSubmitted ? input : {from: numeric(fiscalYearStart(fiscalYearOf(today))), to: numeric(today)}
  const model = {
    ...pageHead(t('followUp.report.title'), {label: t('followUp.board.title'), href: findingsPath}),
    lead: t('followUp.report.lead'),
    action: `${findingsPath}/report`,
    verb: t('followUp.report.submit'),
    back: findingsPath,
    form: formModel({fields, submission: null}, values, problems, t),
  }
  show(ctx, deps, 'audit/follow-up/report', model, problems.length > 0 ? 422 : 200)
}
