import {can, canSome, type Deps} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {officeNames, postOf} from '#services/approvals'
import {showDocument} from '#services/documents'
import {sendSheet} from '#services/lists'
import {type Day, fiscalYearOf, fiscalYearStart} from '#thai'
import {type Ctx, field, formGroup, queryOf, type Routes, readerOf, show, translatorFor} from '#web'
import {chiefAuditorName} from '../../chief-auditor.store.ts'
import {hasGap, sayingGap} from '../../disposal/gap.store.ts'
import {engagementYears} from '../../fieldwork/engagement/engagement-list.store.ts'
import {earlierAudits} from '../../fieldwork/engagement/still-open.ts'
import {requireAuditors} from '../../set-up.ts'
import {notesForSigner} from '../../signer-notes.ts'
import {checkPeriod} from '../auditor/auditor.fields.ts'
import {visibleAuditor, visibleAuditors} from '../auditor/auditor.store.ts'
import {changeLeave, recordLeave, removeLeave} from './leave.actions.ts'
import {type Absence, leaveKinds, leavesPath, seesNote} from './leave.ts'
import {proposalOffers} from './proposal/proposal.offers.ts'
import {proposalRoutes} from './proposal/proposal.routes.ts'
import {quartersPage} from './quarters.page.ts'
import {quartersOf} from './quarters.ts'
import {readRequest, readSchedule} from './read-schedule.ts'
import {schedulePage, scheduleSheet, scheduleWarnings} from './schedule.page.ts'
import {scheduleWorkbook} from './schedule.sheet.ts'
import {engagementDays, leaveById, minutesByDay, plannedItems} from './schedule.store.ts'
import {aboveSchedule, auditorChoice, auditorField, onlyAuditor, spanFields} from './schedule-forms.ts'
import {slotRoutes} from './slot.routes.ts'
import {scheduleOf, schedulePath} from './slot.ts'
import {timelineOf} from './timeline/timeline.page.ts'
import {entryOf, viewOf} from './timeline/timeline.ts'

const oneLeave = `${leavesPath}/:leave`

const leaveFields = {
  kind: field.radios(leaveKinds, 'schedule.leave.kind', {label: 'schedule.leave.kindLabel'}),
  ...spanFields,
  note: field.text(240, {label: 'schedule.leave.note', help: 'schedule.leave.noteHelp', optional: true}),
}

const scheduleOn = (day: Day) => scheduleOf(fiscalYearOf(day))

function leaveRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {messages: 'schedule', above: (_, t) => aboveSchedule(t)})
  const load = (ctx: Ctx) => leaveOf(ctx, deps)
  form('leave', {
    path: `${leavesPath}/new`,
    postTo: leavesPath,
    async load(ctx) {
      const {ability} = ctx.state.caller
      if (!canSome(ability, 'leave', 'Auditor')) throw forbidden()
      return (await visibleAuditors(deps.db, ability)).filter((row) => can(ability, 'leave', 'Auditor', row))
    },
    requireOpen: requireAuditors(deps),
    fields: {...auditorField, ...leaveFields},
    widgets: auditorChoice,
    values: onlyAuditor,
    check: checkPeriod,
    run: (tx, _, input) => recordLeave(tx, input).then(() => input.fromDay),
    redirect: scheduleOn,
    flash: 'schedule.said.leaveRecorded',
    created: true,
  })
  form('leaveChange', {
    path: `${oneLeave}/edit`,
    postTo: oneLeave,
    load,
    fields: leaveFields,
    values: (leave) => leave,
    version: (leave) => leave.version,
    check: checkPeriod,
    run: (tx, {id}, input, {version}) => changeLeave(tx, id, {...input, version}).then(() => input.fromDay),
    redirect: scheduleOn,
    flash: 'schedule.said.leaveChanged',
  })
  form('leaveRemoval', {
    postTo: `${oneLeave}/removal`,
    load,
    run: (tx, {id}, _, {version}) => removeLeave(tx, id, version),
    redirect: (_, {fromDay}) => scheduleOn(fromDay),
    flash: 'schedule.said.leaveRemoved',
  })
}

/**
 * Loads the absence whose ID is in the URL, hiding a private note.
 * @throws Refusal not-found; forbidden: the absence is another auditor's and the user is not the chief audit executive
 */
async function leaveOf(ctx: Ctx, {db}: Deps): Promise<Absence> {
  const {leave: id = ''} = ctx.params
  const {ability} = ctx.state.caller
  const leave = idPattern.test(id) ? await leaveById(db, id) : undefined
  const auditor = leave && (await visibleAuditor(db, ability, leave.officialId))
  if (!leave || !auditor) throw notFound()
  if (!can(ability, 'leave', 'Auditor', auditor)) throw forbidden('schedule.problem.notOwnLeave')
  return seesNote(ability, leave) ? leave : {...leave, note: null}
}

export function scheduleRoutes(router: Routes, deps: Deps): void {
  router.get(schedulePath, (ctx) => showSchedule(ctx, deps))
  router.get(`${schedulePath}/print`, async (anyCtx) => {
    const ctx = anyCtx as Ctx
    const read = await readSchedule(ctx, deps)
    const signer = postOf('unit-head', await officeNames(deps, deps.db, read.unitId))
    const signerName = await chiefAuditorName(deps.db, read.unitId, deps.clock.today())
    const gap = await hasGap(deps.db, {unitId: read.unitId, from: fiscalYearStart(read.year)})
    const notes = await notesForSigner(ctx, (t, lang) => scheduleWarnings(read, {...readerOf(ctx, deps), lang, t}))
    await showDocument(ctx, deps, 'audit/schedule/print', {...scheduleSheet(read, gap), signer, signerName}, notes)
  })
  router.get(`${schedulePath}/export.xlsx`, async (ctx) =>
    sendSheet(ctx, deps, scheduleWorkbook(await readSchedule(ctx, deps), translatorFor(ctx))),
  )
  router.get(`${schedulePath}/comparison`, (ctx) => showComparison(ctx, deps))
  proposalRoutes(router, deps)
  slotRoutes(router, deps)
  leaveRoutes(router, deps)
}

async function showSchedule(ctx: Ctx, deps: Deps): Promise<void> {
  const read = await readSchedule(ctx, deps)
  const reader = readerOf(ctx, deps)
  const {t} = reader
  const query = queryOf(ctx)
  const since = {unitId: read.unitId, from: fiscalYearStart(read.year)}
  const page = {...(await sayingGap(schedulePage(read, reader), deps.db, since, t)), ...proposalOffers(read, reader)}
  const more = [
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
      query.view === 'table' ? null : timelineOf(read, read.slots.map(entryOf), viewOf(query, read.year), reader),
    earlier: await earlierAudits(deps.db, read.unitId, {year: read.year}, reader),
    asTimeline: scheduleOf(read.year),
  })
}

async function showComparison(ctx: Ctx, deps: Deps): Promise<void> {
  const {db} = deps
  const {ability, unit, year, span} = await readRequest(ctx, deps)
  const items = await plannedItems(db, unit.id, year)
  const read = {
    year,
    years: await engagementYears(db, ability, [unit.id]),
    planId: items[0]?.planId ?? null,
    quarters: quartersOf({
      items,
      engagements: await engagementDays(db, ability, unit.id, span),
      hours: await minutesByDay(db, ability, unit.id, span),
      ...span,
    }),
  }
  const reader = readerOf(ctx, deps)
  const page = await sayingGap(quartersPage(read, reader), db, {unitId: unit.id, from: span.fromDay}, reader.t)
  show(ctx, deps, 'audit/schedule/comparison', page)
}
