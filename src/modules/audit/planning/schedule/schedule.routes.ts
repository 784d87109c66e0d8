import {can, canSome, type Deps} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {showDocument} from '#services/documents'
import {sendSpreadsheetExport} from '#services/lists'
import {type Day, fiscalYearOf, fiscalYearStart} from '#thai'
import {
  type Ctx,
  field,
  formGroup,
  getPageViewerContext,
  parseQueryParams,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {addDestroyedDataNotice, hasDestroyedEngagements} from '../../disposal/gap.store.ts'
import {listEngagementFiscalYears} from '../../fieldwork/engagement/engagement-list.store.ts'
import {listUnfinishedEarlierAudits} from '../../fieldwork/engagement/still-open.ts'
import {loadChiefAuditorSigning} from '../../letter-signing.ts'
import {createHasAuditorsCheck} from '../../set-up.ts'
import {buildNotesForSigner} from '../../signer-notes.ts'
import {validateDateRangeOrder} from '../auditor/auditor.fields.ts'
import {visibleAuditor, visibleAuditors} from '../auditor/auditor.store.ts'
import {changeAuditorAbsence, recordAuditorAbsence, removeAuditorAbsence} from './leave.actions.ts'
import {type Absence, auditorAbsenceKinds, auditorAbsencesPath, canSeeAbsenceNote} from './leave.ts'
import {buildScheduleProposalLinks} from './proposal/proposal.offers.ts'
import {scheduleProposalRoutes} from './proposal/proposal.routes.ts'
import {quarterlyProgressPage} from './quarters.page.ts'
import {totalWorkByQuarter} from './quarters.ts'
import {readSchedule, resolveScheduleRequest} from './read-schedule.ts'
import {buildPrintedSchedule, listScheduleWarnings, schedulePage} from './schedule.page.ts'
import {buildScheduleWorkbook} from './schedule.sheet.ts'
import {findAuditorAbsence, listEngagementDates, listPlannedWorkload, sumWorkMinutesByDay} from './schedule.store.ts'
import {
  auditorField,
  buildAuditorSelectOptions,
  preselectSoleAuditor,
  scheduleCrumbs,
  schedulePeriodFields,
} from './schedule-forms.ts'
import {slotRoutes} from './slot.routes.ts'
import {schedulePath, scheduleYearPath} from './slot.ts'
import {buildScheduleTimeline} from './timeline/timeline.page.ts'
import {parseTimelineView, slotToTimelineEntry} from './timeline/timeline.ts'

const absenceRoute = `${auditorAbsencesPath}/:leave`

const leaveFields = {
  kind: field.radios(auditorAbsenceKinds, 'schedule.leave.kind', {label: 'schedule.leave.kindLabel'}),
  ...schedulePeriodFields,
  note: field.text(240, {label: 'schedule.leave.note', help: 'schedule.leave.noteHelp', optional: true}),
}

const schedulePathForDate = (day: Day) => scheduleYearPath(fiscalYearOf(day))

function leaveRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {messages: 'schedule', above: (_, t) => scheduleCrumbs(t)})
  const load = (ctx: Ctx) => loadRequestedAbsence(ctx, deps)
  form('leave', {
    path: `${auditorAbsencesPath}/new`,
    postTo: auditorAbsencesPath,
    async load(ctx) {
      const {ability} = ctx.state.caller
      if (!canSome(ability, 'leave', 'Auditor')) throw forbidden()
      return (await visibleAuditors(deps.db, ability)).filter((row) => can(ability, 'leave', 'Auditor', row))
    },
    requireOpen: createHasAuditorsCheck(deps),
    fields: {...auditorField, ...leaveFields},
    widgets: buildAuditorSelectOptions,
    values: preselectSoleAuditor,
    check: validateDateRangeOrder,
    run: (tx, _, input) => recordAuditorAbsence(tx, input).then(() => input.fromDay),
    redirect: schedulePathForDate,
    flash: 'schedule.said.leaveRecorded',
    created: true,
  })
  form('leaveChange', {
    path: `${absenceRoute}/edit`,
    postTo: absenceRoute,
    load,
    fields: leaveFields,
    values: (leave) => leave,
    version: (leave) => leave.version,
    check: validateDateRangeOrder,
    run: (tx, {id}, input, {version}) => changeAuditorAbsence(tx, id, {...input, version}).then(() => input.fromDay),
    redirect: schedulePathForDate,
    flash: 'schedule.said.leaveChanged',
  })
  form('leaveRemoval', {
    postTo: `${absenceRoute}/removal`,
    load,
    run: (tx, {id}, _, {version}) => removeAuditorAbsence(tx, id, version),
    redirect: (_, {fromDay}) => schedulePathForDate(fromDay),
    flash: 'schedule.said.leaveRemoved',
  })
}

/**
 * Loads the absence whose ID is in the URL, hiding a private note.
 * @throws Refusal not-found; forbidden: the absence is another auditor's and the user is not the chief audit executive
 */
async function loadRequestedAbsence(ctx: Ctx, {db}: Deps): Promise<Absence> {
  const {leave: id = ''} = ctx.params
  const {ability} = ctx.state.caller
  const leave = idPattern.test(id) ? await findAuditorAbsence(db, id) : undefined
  const auditor = leave && (await visibleAuditor(db, ability, leave.officialId))
  if (!leave || !auditor) throw notFound()
  if (!can(ability, 'leave', 'Auditor', auditor)) throw forbidden('schedule.problem.notOwnLeave')
  return canSeeAbsenceNote(ability, leave) ? leave : {...leave, note: null}
}

export function scheduleRoutes(router: Routes, deps: Deps): void {
  router.get(schedulePath, (ctx) => showSchedule(ctx, deps))
  router.get(`${schedulePath}/print`, async (anyCtx) => {
    const ctx = anyCtx as Ctx
    const read = await readSchedule(ctx, deps)
    const signing = await loadChiefAuditorSigning(deps, deps.db, read.unitId)
    const gap = await hasDestroyedEngagements(deps.db, {unitId: read.unitId, from: fiscalYearStart(read.year)})
    const notes = await buildNotesForSigner(ctx, (t, lang) =>
      listScheduleWarnings(read, {...getPageViewerContext(ctx, deps), lang, t}),
    )
    await showDocument(ctx, deps, 'audit/schedule/print', {...buildPrintedSchedule(read, gap), ...signing.model}, notes)
  })
  router.get(`${schedulePath}/export.xlsx`, async (ctx) =>
    sendSpreadsheetExport(ctx, deps, buildScheduleWorkbook(await readSchedule(ctx, deps), translatorFor(ctx))),
  )
  router.get(`${schedulePath}/comparison`, (ctx) => showComparison(ctx, deps))
  scheduleProposalRoutes(router, deps)
  slotRoutes(router, deps)
  leaveRoutes(router, deps)
}

async function showSchedule(ctx: Ctx, deps: Deps): Promise<void> {
  const read = await readSchedule(ctx, deps)
  const reader = getPageViewerContext(ctx, deps)
  const {t} = reader
  const query = parseQueryParams(ctx)
  const since = {unitId: read.unitId, from: fiscalYearStart(read.year)}
  const page = {
    ...(await addDestroyedDataNotice(schedulePage(read, reader), deps.db, since, t)),
    ...buildScheduleProposalLinks(read, reader),
  }
  const more = [
    {label: t('timeline.byHand'), href: page.place, icon: 'plus'},
    {label: t('schedule.form.leave.title'), href: page.addLeave, icon: 'calendar'},
    {label: t('proposal.anew'), href: page.proposeAnew, icon: 'history'},
    {label: t('schedule.comparison.title'), href: page.comparison, icon: 'chart'},
    {label: t('timeline.sheet'), href: page.print, icon: 'printer'},
    {label: t('list.export'), href: page.workbook, icon: 'download'},
  ]
  show(ctx, deps, 'audit/schedule/index', {
    ...page,
    more: more.filter(({href}) => href),
    timeline:
      query.view === 'table'
        ? null
        : buildScheduleTimeline(read, read.slots.map(slotToTimelineEntry), parseTimelineView(query, read.year), reader),
    earlier: await listUnfinishedEarlierAudits(deps.db, read.unitId, {year: read.year}, reader),
    asTimeline: scheduleYearPath(read.year),
  })
}

async function showComparison(ctx: Ctx, deps: Deps): Promise<void> {
  const {db} = deps
  const {ability, unit, year, span} = await resolveScheduleRequest(ctx, deps)
  const items = await listPlannedWorkload(db, unit.id, year)
  const read = {
    year,
    years: await listEngagementFiscalYears(db, ability, [unit.id]),
    planId: items[0]?.planId ?? null,
    quarters: totalWorkByQuarter({
      items,
      engagements: await listEngagementDates(db, ability, unit.id, span),
      hours: await sumWorkMinutesByDay(db, ability, unit.id, span),
      ...span,
    }),
  }
  const reader = getPageViewerContext(ctx, deps)
  const page = await addDestroyedDataNotice(
    quarterlyProgressPage(read, reader),
    db,
    {unitId: unit.id, from: span.fromDay},
    reader.t,
  )
  show(ctx, deps, 'audit/schedule/comparison', page)
}
