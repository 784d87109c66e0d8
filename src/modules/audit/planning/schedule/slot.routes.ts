import {can, canSome, type Deps, type Reader, rowById, type Translate, type Tx} from '#core'
import {forbidden, once, orNotFound} from '#lib'
import {holidayCalendar} from '#services/settings'
import {type Day, fiscalYearOf} from '#thai'
import {
  type Ctx,
  type FormModel,
  type FormState,
  field,
  formGroup,
  getPageViewerContext,
  type Input,
  idParam,
  parseQueryParams,
  type Routes,
  redirectAfterChange,
  show,
  translatorFor,
} from '#web'
import {
  buildFieldError,
  multipleChoiceSchema,
  optionalCheckboxValuesSchema,
  optionalText,
  requiredText,
} from '#web/fields'
import {engagements} from '../../fieldwork/engagement/engagement.store.ts'
import {isEngagementClosedOrCancelled} from '../../fieldwork/engagement/engagement.ts'
import {listUnopenedPlanItems} from '../../fieldwork/engagement/engagement-list.store.ts'
import {isRescheduleLetterDue, rescheduleLetterPath} from '../../fieldwork/engagement/reschedule-letter.paper.ts'
import {requireOwnAuditUnit} from '../../own-unit.ts'
import {createHasAuditorsCheck} from '../../set-up.ts'
import {validateDateRangeOrder} from '../auditor/auditor.fields.ts'
import {loadAuditorNames, visibleAuditors} from '../auditor/auditor.store.ts'
import {plansPath} from '../plan/annual-audit-plan.ts'
import {loadTeamSlotFormValues} from './first-free.ts'
import {buildSchedulableAuditOptions} from './placeable.ts'
import {listSchedulableEngagements} from './schedule.store.ts'
import {auditorField, buildAuditorSelectOptions, scheduleCrumbs, schedulePeriodFields} from './schedule-forms.ts'
import {
  listSlotsThatMoveTogether,
  moveSlot,
  removeSlot,
  resolveEngagementToSchedule,
  scheduleTeam,
  splitSlot,
} from './slot.actions.ts'
import {slotPage} from './slot.page.ts'
import {type SlotRow, visibleSlot} from './slot.store.ts'
import {
  calculateMovedSlotEnd,
  maxSlotPersonDays,
  type SlotWarning,
  schedulePath,
  scheduleYearPath,
  slotPath,
  slotWarningKinds,
} from './slot.ts'
import {parseTimelineView, timelineViewPath} from './timeline/timeline.ts'
import {changeSlotsWithUndo, didUndoLeaveAuditorUnscheduled, undoSlotChange} from './undo.actions.ts'
import {type SlotUndoData, scheduleUndoPath, slotUndoJsonSchema} from './undo.ts'
import {countSpanDays} from './working-time.ts'

const slots = `${schedulePath}/slots`
const slotRoute = `${slots}/:slot`

const placingFields = {
  ...auditorField,
  ...schedulePeriodFields,
  personDays: field.integer(1, maxSlotPersonDays, {
    label: 'schedule.slot.personDays',
    help: 'schedule.slot.personDaysHelp',
  }),
}

const warningFields = {
  accept: field.custom(
    {kind: 'checkboxes', label: 'schedule.slot.accept', help: 'schedule.slot.acceptHelp'},
    multipleChoiceSchema(slotWarningKinds),
  ),
  reason: field.withSchema(field.textarea(2000, {label: 'schedule.slot.reason', rows: 2}), optionalText(2000)),
}

const slotFields = {...placingFields, ...warningFields}

const teamFields = {
  // The value is `engagement.<id>`, or `item.<lineageId>` for a plan item whose engagement is opened on saving.
  what: field.custom({kind: 'select', label: 'schedule.slot.what'}, requiredText(60)),
  ...slotFields,
  officialId: field.custom(
    {kind: 'checkboxes', label: 'schedule.slot.auditor'},
    optionalCheckboxValuesSchema().refine((ids) => ids.length > 0, 'form.choiceRequired'),
  ),
  personDays: field.integer(1, maxSlotPersonDays, {
    label: 'schedule.slot.personDays',
    help: 'schedule.slot.teamDaysHelp',
  }),
}

function validateSlotDays({
  officialId,
  fromDay,
  toDay,
  personDays = 0,
}: Partial<Input<typeof slotFields> | Input<typeof teamFields>>) {
  const people = [officialId].flat().length
  const tooFew =
    personDays < people ? [buildFieldError('personDays', 'schedule.problem.fewerThanPeople', {people})] : []
  if (!fromDay || !toDay) return tooFew
  if (toDay < fromDay) return [...tooFew, ...validateDateRangeOrder({fromDay, toDay})]
  const count = countSpanDays({fromDay, toDay})
  return personDays > count * people
    ? [buildFieldError('personDays', 'schedule.problem.moreThanDays', {count})]
    : tooFew
}

/**
 * Builds a checkbox for accepting each type of warning, and the reason field. Both are hidden if there are no warnings.
 */
function warningWidgets({detail}: FormState, t: Translate) {
  const options = [...Map.groupBy((detail.warnings ?? []) as SlotWarning[], ({kind}) => kind)].map(
    ([kind, warnings]) => ({
      value: kind,
      label: warnings.map(({message}) => t(message.key, message.values)).join(' · '),
    }),
  )
  if (options.length === 0) return {accept: null, reason: null}
  return {accept: {options}, reason: typeof detail.recordedReason === 'string' ? {initial: detail.recordedReason} : {}}
}

/**
 * Adjusts the slot form when it was rejected because of scheduling warnings. The error summary lists each warning that
 * the user has not yet accepted, and the `accept` field explains how to save anyway.
 */
function explainWarnings<Page extends {form: FormModel}>(page: Page, {problems}: FormState, t: Translate) {
  const {form} = page
  const isWarning = ({href}: FormModel['errors'][number]) => href?.startsWith('#f-accept') === true
  const link = form.errors.find(isWarning)
  if (!link || !form.fields.accept) return page
  const warnings = problems
    .filter((problem) => problem.field === 'accept')
    .map(({message}) => ({href: link.href, text: t(message.key, message.values)}))
  const items = [...form.errors.filter((error) => !isWarning(error)), ...warnings]
  const accept = {...form.fields.accept, error: t('schedule.slot.acceptMissing')}
  return {
    ...page,
    // Hides the callout above the form, so that the warnings are visible without scrolling.
    callout: null,
    form: {
      ...form,
      summary: {title: t('schedule.slot.warned'), items},
      fields: {...form.fields, accept},
      list: form.list.map((each) => (each.name === 'accept' ? accept : each)),
    },
  }
}

/**
 * The result of saving a slot. `letter` is the path of the letter that informs an already notified agency of the new
 * dates, if that letter is needed.
 */
type SlotSaveResult = {location: string; undo: SlotUndoData; letter: string | null; messageKey?: string}

async function findRescheduleLetterPath(tx: Tx, engagementId: string): Promise<string | null> {
  return (await isRescheduleLetterDue(tx.db, await engagements.locked(tx, engagementId, null), tx.today))
    ? rescheduleLetterPath(engagementId)
    : null
}

/**
 * Builds the response options of a slot form. The timeline chart submits the same forms with `chart=yes` and stays on
 * its page, so it receives the message and undo data instead of a redirect.
 */
const slotFormResponse = (key: string, created = false) => ({
  redirect: ({location}: SlotSaveResult) => location,
  async respond({location, undo, letter, messageKey = key}: SlotSaveResult, _: unknown, ctx: Ctx) {
    if (ctx.query.chart !== 'yes') return redirectAfterChange(ctx, location, {key: messageKey}, created)
    ctx.body = {message: translatorFor(ctx)(messageKey), undo, letter}
  },
})

function requireLeader({state}: Ctx): void {
  if (!canSome(state.caller.ability, 'lead', 'Engagement')) throw forbidden()
}

export function slotRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'schedule', above: (_, t) => scheduleCrumbs(t)})('place', {
    path: `${slots}/new`,
    postTo: slots,
    load(ctx) {
      requireLeader(ctx)
      // The options load lazily: once when the form is shown, and not at all when it is submitted.
      return once(() => readChoices(ctx, deps))
    },
    requireOpen: createHasAuditorsCheck(deps),
    view: 'audit/schedule/place',
    async model(offer, {page, form, state}, ctx) {
      const t = translatorFor(ctx)
      const {placeables, found, year} = await offer()
      const shown = {
        ...explainWarnings(await page(), state, t),
        find: {action: `${slots}/new`, year, found},
        hasWarnings: 'accept' in form.fields,
      }
      if (shown.refused || placeables.length > 0) return shown
      const items = [{text: t('auditStart.plan.label'), href: plansPath}]
      return {...shown, refused: {tone: 'info', title: t('schedule.problem.nothingToPlace'), text: null, items}}
    },
    fields: teamFields,
    async widgets(offer, t, _, state) {
      const {placeables, auditors} = await offer()
      return {what: {options: placeables}, ...buildAuditorSelectOptions(auditors), ...warningWidgets(state, t)}
    },
    values: async (offer) => (await offer()).values,
    check: validateSlotDays,
    async run(tx, _, {officialId, ...input}): Promise<SlotSaveResult> {
      const id = await resolveEngagementToSchedule(tx, input.what)
      const undo = await changeSlotsWithUndo(tx, id, () =>
        scheduleTeam(tx, officialId, {...input, what: `engagement.${id}`}),
      )
      return {
        location: scheduleYearPath(fiscalYearOf(input.fromDay)),
        undo,
        letter: await findRescheduleLetterPath(tx, id),
      }
    },
    ...slotFormResponse('schedule.said.placed', true),
  })
  formGroup(router, deps, {messages: 'schedule', load: requireLeader})('undo', {
    postTo: scheduleUndoPath,
    fields: {undo: field.hidden(slotUndoJsonSchema)},
    async run(tx, _, {undo: sent}): Promise<SlotSaveResult> {
      const undo = await changeSlotsWithUndo(tx, sent.engagementId, () => undoSlotChange(tx, sent))
      const saved = {location: schedulePath, undo, letter: await findRescheduleLetterPath(tx, sent.engagementId)}
      return (await didUndoLeaveAuditorUnscheduled(tx, sent)) ? {...saved, messageKey: 'schedule.said.undone'} : saved
    },
    ...slotFormResponse('schedule.said.restored'),
  })
  router.get(slotRoute, (ctx) => showSlot(ctx, deps))
  changeRoutes(router, deps)
}

function changeRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<SlotRow>(router, deps, {
    messages: 'schedule',
    async load(ctx) {
      const slot = await loadRequestedSlot(ctx, deps)
      if (!can(ctx.state.caller.ability, 'lead', 'Engagement', slot)) throw forbidden()
      return slot
    },
    above: (slot, t) => [...scheduleCrumbs(t), {label: slot.title, href: slotPath(slot.id)}],
  })
  const ofSlot = {
    requireOpen(slot: SlotRow) {
      if (isEngagementClosedOrCancelled(slot)) throw forbidden('engagement.problem.over')
    },
    version: (slot: SlotRow) => slot.version,
  }
  form('move', {
    path: `${slotRoute}/edit`,
    postTo: slotRoute,
    ...ofSlot,
    // The warnings come first, so that they appear directly below the error summary.
    fields: {
      ...warningFields,
      ...placingFields,
      toDay: field.date({label: 'schedule.slot.toDay', help: 'schedule.moving.toDayHelp', optional: true}),
      alone: field.checkbox({label: 'schedule.slot.alone', help: 'schedule.slot.aloneHelp'}),
    },
    widgets: async ({unitId, fromDay, toDay}, t, ctx, state) => ({
      toDay: {values: {fromDay, toDay}},
      ...buildAuditorSelectOptions(await listUnitAuditors(ctx, deps, unitId)),
      ...warningWidgets(state, t),
    }),
    lead: ({title}) => ({title}),
    page: async (slot, t) => ({callout: await followersNotice(deps, slot, t)}),
    model: async (_, {page, state}, ctx) => explainWarnings(await page(), state, translatorFor(ctx)),
    values: (slot) => slot,
    // The end date starts empty, so that a user who enters only a new start date moves the slot without changing
    // its length.
    suggest: () => ({toDay: null}),
    async check({toDay, ...input}, slot) {
      const end = toDay === null && input.fromDay ? await defaultEnd(deps, slot, input.fromDay) : toDay
      return validateSlotDays({...input, ...(end && {toDay: end})})
    },
    async run(tx, slot, input, {version, ctx}): Promise<SlotSaveResult> {
      const {id, engagementId} = slot
      const toDay = input.toDay ?? (await defaultEnd(tx, slot, input.fromDay))
      const undo = await changeSlotsWithUndo(tx, engagementId, () => moveSlot(tx, id, {...input, toDay, version}))
      const letter = await findRescheduleLetterPath(tx, engagementId)
      // A form that was sent from the view of a month leads back to that month.
      return {
        location: letter ?? timelineViewPath(parseTimelineView(parseQueryParams(ctx), fiscalYearOf(input.fromDay))),
        undo,
        letter,
      }
    },
    ...slotFormResponse('schedule.said.moved'),
  })
  form('split', {
    path: `${slotRoute}/split`,
    ...ofSlot,
    fields: {onDay: field.date({label: 'schedule.slot.splitDay', help: 'schedule.slot.splitHelp'})},
    run: (tx, {id}, {onDay}, {version}) => splitSlot(tx, id, {onDay, version}),
    redirect: (location) => location,
    flash: 'schedule.said.split',
  })
  form('removal', {
    postTo: `${slotRoute}/removal`,
    ...ofSlot,
    run: (tx, {id}, _, {version}) => removeSlot(tx, id, version),
    redirect: (location) => location,
    flash: 'schedule.said.removed',
  })
}

const defaultEnd = async ({db}: {db: Reader}, slot: SlotRow, fromDay: Day): Promise<Day> =>
  calculateMovedSlotEnd(slot, fromDay, await holidayCalendar(db))

/**
 * Builds the notice above the form for moving a slot, which names the team members whose slots would move too. Returns
 * null if no other slot would move.
 */
async function followersNotice({db, clock}: Deps, slot: SlotRow, t: Translate) {
  const engagement = orNotFound(await rowById(db, 'engagement', slot.engagementId))
  const followers = await listSlotsThatMoveTogether({db, today: clock.today()}, engagement, slot)
  if (followers.length === 0) return null
  const names = await loadAuditorNames(
    db,
    followers.map(({officialId}) => officialId),
  )
  const items = followers.map(({officialId, fromDay, toDay}) => ({
    text: t('schedule.moving.follower', {name: names.get(officialId) ?? '', fromDay, toDay}),
    href: null,
  }))
  return {tone: 'info', title: t('schedule.moving.followers'), text: t('schedule.moving.followersHelp'), items}
}

async function loadRequestedSlot(ctx: Ctx, {db, clock}: Deps): Promise<SlotRow> {
  return orNotFound(await visibleSlot(db, ctx.state.caller.ability, idParam(ctx, 'slot'), clock.today()))
}

async function listUnitAuditors(ctx: Ctx, {db}: Deps, ofUnit: string) {
  const all = await visibleAuditors(db, ctx.state.caller.ability)
  return all.filter(({unitId}) => unitId === ofUnit)
}

async function showSlot(ctx: Ctx, deps: Deps): Promise<void> {
  const slot = await loadRequestedSlot(ctx, deps)
  show(
    ctx,
    deps,
    'audit/schedule/slot',
    slotPage(slot, await holidayCalendar(deps.db), getPageViewerContext(ctx, deps)),
  )
}

/** Loads the unit's auditors and the work that can be scheduled in the current, next and requested fiscal years. */
async function readChoices(ctx: Ctx, deps: Deps) {
  const {db, clock} = deps
  const {ability} = ctx.state.caller
  const unit = await requireOwnAuditUnit(db, ability, 'lead', 'Engagement')
  const now = fiscalYearOf(clock.today())
  const requested = Number(ctx.query.year)
  const first = Number.isInteger(requested) && requested > 2400 ? requested : now
  const unopened = []
  for (const year of new Set([first, now, now + 1]))
    unopened.push(...(await listUnopenedPlanItems(db, unit.id, year)).map((row) => ({...row, year})))
  const toPlace = await listSchedulableEngagements(db, ability, unit.id, null, clock.today())
  const placeables = buildSchedulableAuditOptions(toPlace, unopened, clock.today(), translatorFor(ctx))
  const offer = {unitId: unit.id, year: first, placeables, auditors: await listUnitAuditors(ctx, deps, unit.id)}
  return {...offer, ...(await loadTeamSlotFormValues(ctx, deps, offer))}
}
