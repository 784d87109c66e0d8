import {can, type Deps, translator} from '#core'
import {conflict, forbidden, notFound, Refusal} from '#lib'
import {showDocument} from '#services/documents'
import {holidayCalendar} from '#services/settings'
import {fullName, type Lang} from '#thai'
import {
  buildFormWidgets,
  type Ctx,
  correctionReason,
  type FormViewContext,
  field,
  formGroup,
  formModel,
  isHtmxRequest,
  pageHead,
  parseFields,
  parseQueryParams,
  type Routes,
  show,
  translatorFor,
  withQuery,
} from '#web'
import {buildFieldError, thaiDate} from '#web/fields'
import {unitDirectory} from '../unit/unit-directory.ts'
import {offerDecisionApprovers, offerPaperLeaveApprovers} from './approver.field.ts'
import {buildLeavePreview, formatLeaveSpan} from './count.page.ts'
import {countLeaveCalendarDays, countLeaveDaysIfKnown, withLeaveInterruptions} from './days.ts'
import {listLeaveQuestions} from './effects.ts'
import {leaveGridRoutes} from './grid/grid.routes.ts'
import {loadLeaveLaw} from './law.ts'
import {cancelLeave, correctLeave, decideLeave, recordLeave, requestLeave, withdrawLeaveEntry} from './leave.actions.ts'
import {
  type LeaveInput,
  leaveCancellationFields,
  leaveDayCalculatorFields,
  leaveDecisionFields,
  leaveFields,
  leaveKindFields,
  leavePayFields,
  leaveSignatureFields,
  paperLeaveFields,
  toLeaveColumns,
  toLeaveFormValues,
  toLeaveRuleColumns,
  validateDecisionDate,
  validateLeaveDates,
  validateLeaveForm,
  validateOwnLeaveForm,
} from './leave.fields.ts'
import {
  hasPrintableLeaveForm,
  leaveCrumbs,
  leaveDocument,
  leavePage,
  listLeaveWarningsForSigner,
  offerLeaveSigners,
  officialLeaveCrumbs,
} from './leave.page.ts'
import {recordLeaveView, requireOfficialLeaveProfile, requireVisibleLeave} from './leave.read.ts'
import type {LeaveRow} from './leave.store.ts'
import {leaveDayCalculatorPath, leavePath, leavesPath, officialLeavePath} from './leave.ts'
import {leaveOverviewRoutes} from './overview.routes.ts'
import {loadOfficialLeaveProfiles} from './person.store.ts'
import {findLastServiceBreak, findUnitAtLeaveDecision, omitLeaveFromProfile} from './person.ts'
import {leaveTotalsRoutes} from './totals.routes.ts'
import {
  canCancelOwnLeave,
  canDecideLeave,
  canSeeLeaveReason,
  hasLeavePermission,
  isLeaveAwaitingDecision,
} from './waiting.ts'

const fields = {...leaveDayCalculatorFields, ...leaveKindFields}

/**
 * Parses the query string of the leave day calculator. Invalid input is returned as field errors for a full page. The
 * live preview shows no errors, because a date may be only half typed.
 */
function parseCountQuery(ctx: Ctx) {
  const query = parseQueryParams(ctx)
  try {
    return {input: ctx.querystring === '' ? null : parseFields(fields, query, validateLeaveDates), problems: []}
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    return {input: null, problems: isHtmxRequest(ctx) ? [] : error.problems}
  }
}

/**
 * The route that counts leave days, open to all users. The parameter `official` adds that official's balance, and
 * `except` excludes a leave that is being corrected. With `decidedOn`, the approver is that of the unit on that date.
 */
function countRoutes(router: Routes, deps: Deps): void {
  router.get(leaveDayCalculatorPath, async (ctx) => {
    const {caller, lang} = ctx.state
    const t = translatorFor(ctx)
    const query = parseQueryParams(ctx)
    const {input, problems} = parseCountQuery(ctx)
    const decidedOn = thaiDate().safeParse(query.decidedOn).data ?? null
    const request = input && {...toLeaveRuleColumns(input), askedOn: decidedOn ?? deps.clock.today()}
    const calendar = await holidayCalendar(deps.db)
    const inARow = request && countLeaveCalendarDays(request)
    const [found] =
      request && query.official ? (await loadOfficialLeaveProfiles(deps.db, [query.official])).values() : []
    const isSeen = found && can(caller.ability, 'read', 'OfficialLeave', found)
    const person = isSeen && {
      ...omitLeaveFromProfile(found, query.except),
      unitId: findUnitAtLeaveDecision(found, decidedOn),
    }
    const split = request && withLeaveInterruptions(request, person ? person.leaves : [])
    const counted = split && countLeaveDaysIfKnown(split, calendar)
    const days =
      counted === null ? t('leave.problem.noHolidays') : t('leave.count.days', {counted, inARow: inARow ?? 0})
    const count = {
      tone: 'info',
      title: request && days,
      text: request ? null : t('leave.count.waits'),
      items: null,
      ...(request && person && (await buildLeavePreview(deps, person, request, lang))),
    }
    const form = formModel(
      {fields: buildFormWidgets(leaveDayCalculatorFields, 'leave', t).visible, submission: null},
      query,
      problems,
      t,
    )
    const model = {...pageHead(t('leave.count.title')), count, form}
    show(ctx, deps, 'personnel/leave/count', model, problems.length > 0 ? 422 : 200)
  })
}

const leaveRoutePath = leavePath(':id')
const view = 'personnel/leave/form'

/**
 * Builds the leave form's model with the URL of its live day count. The common leave fields appear before the count,
 * and `rest` holds the other fields.
 */
async function withCount({db}: Deps, {page}: FormViewContext, official: string, except?: string) {
  const shown = await page()
  const rest = {list: shown.form.list.filter(({name}) => !(name in leaveFields))}
  const hasReturned =
    findLastServiceBreak((await loadOfficialLeaveProfiles(db, [official])).get(official)!) !== undefined
  const isSigned = 'decidedOn' in shown.form.fields
  return {...shown, rest, hasReturned, isSigned, count: withQuery(leaveDayCalculatorPath, {official, except})}
}

type ConfirmationOptions = {lang: Lang; isApproved: boolean; askedOn?: string; except?: string}

async function listWarningsToConfirm(
  deps: Deps,
  officialId: string,
  input: LeaveInput,
  {lang, isApproved, askedOn = deps.clock.today(), except}: ConfirmationOptions,
) {
  const person = omitLeaveFromProfile((await loadOfficialLeaveProfiles(deps.db, [officialId])).get(officialId)!, except)
  const request = {...toLeaveColumns(input), askedOn}
  return listLeaveQuestions(person, request, await loadLeaveLaw(deps, deps.db), {lang, isApproved})
}

export function leaveRoutes(router: Routes, deps: Deps): void {
  leaveOverviewRoutes(router, deps)
  countRoutes(router, deps)
  leaveTotalsRoutes(router, deps)
  leaveGridRoutes(router, deps)
  newLeaveRoutes(router, deps)
  oneLeaveRoutes(router, deps)
}

function newLeaveRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {messages: 'leave'})
  form('ask', {
    path: `${leavesPath}/new`,
    load: (ctx: Ctx) => requireOfficialLeaveProfile(ctx, deps, ctx.state.caller.actor.officialId ?? ''),
    fields: leaveFields,
    page: (_, t) => ({above: [{label: t('leave.many'), href: leavesPath}], back: leavesPath}),
    view,
    model: ({id}, shown) => withCount(deps, shown, id),
    check: validateOwnLeaveForm,
    questions: ({id}, input, {state: {lang}}) => listWarningsToConfirm(deps, id, input, {lang, isApproved: false}),
    run: (tx, {id}, input, {ctx}) => requestLeave(tx, {...deps, lang: ctx.state.lang}, id, input),
    redirect: leavePath,
    created: true,
  })
  form('paper', {
    path: `${officialLeavePath(':official')}/paper`,
    async load(ctx: Ctx) {
      const person = await requireOfficialLeaveProfile(ctx, deps)
      if (!can(ctx.state.caller.ability, 'record', 'OfficialLeave', person)) throw forbidden()
      return person
    },
    fields: paperLeaveFields,
    widgets: (person, _, ctx) => offerPaperLeaveApprovers(deps, ctx, person),
    lead: ({name}) => ({name}),
    page: (person, t) => ({above: officialLeaveCrumbs(person, t), back: officialLeavePath(person.id)}),
    view,
    model: ({id}, shown) => withCount(deps, shown, id),
    check: (input) => [...validateLeaveForm(input), ...validateDecisionDate(input.decidedOn, deps.clock.today())],
    questions: ({id}, input, {state: {lang}}) =>
      listWarningsToConfirm(deps, id, input, {lang, isApproved: true, askedOn: input.decidedOn}),
    run: (tx, {id}, input, {ctx}) => recordLeave(tx, {...deps, lang: ctx.state.lang}, id, input),
    redirect: leavePath,
    created: true,
  })
}

function oneLeaveRoutes(router: Routes, deps: Deps): void {
  /** Loads the leave named in the URL, with the user's permissions on it. */
  async function leaveOf(ctx: Ctx) {
    const {ability} = ctx.state.caller
    const row = await requireVisibleLeave(deps, ability, String(ctx.params.id))
    const directory = await unitDirectory(deps.db)
    return {
      ...row,
      cancels: canCancelOwnLeave(ability, row),
      records: hasLeavePermission(ability, 'record', row),
      decides: canDecideLeave(ability, row, directory),
      seesReason: await canSeeLeaveReason(deps.db, ctx.state.caller, row, directory),
    }
  }
  type Loaded = Awaited<ReturnType<typeof leaveOf>>
  const loadIf = (allows: (row: Loaded) => boolean) => async (ctx: Ctx) => {
    const row = await leaveOf(ctx)
    if (!allows(row)) throw forbidden()
    return row
  }
  const form = formGroup<Loaded>(router, deps, {
    messages: 'leave',
    load: loadIf((it) => it.records),
    above: leaveCrumbs,
  })
  const version = (row: LeaveRow) => row.version
  const about = (row: LeaveRow, ctx: Ctx) => {
    const t = translatorFor(ctx)
    return {name: fullName(row), kind: t(`leave.kind.${row.kind}`), when: formatLeaveSpan(row, ctx.state.lang, t)}
  }
  function requireActive({state}: LeaveRow) {
    if (state !== 'waiting' && state !== 'approved') throw conflict('leave.problem.notApproved')
  }

  router.get(leaveRoutePath, async (ctx) => {
    const {caller, lang} = ctx.state
    const row = await leaveOf(ctx)
    await recordLeaveView(deps, caller, row)
    show(ctx, deps, 'personnel/leave/show', await leavePage(deps, caller, row, lang, translatorFor(ctx)))
  })
  router.get(`${leaveRoutePath}/print`, async (ctx) => {
    const row = await loadIf((it) => it.seesReason)(ctx)
    if (!hasPrintableLeaveForm(row)) throw notFound()
    const signers = row.records || row.decides ? await offerLeaveSigners(ctx, deps, row) : []
    await showDocument(
      ctx,
      deps,
      'personnel/leave/print',
      await leaveDocument(deps, ctx.state.caller, row, translator('th')),
      [...(await listLeaveWarningsForSigner(deps, row, ctx.state.lang)), ...signers],
    )
  })
  form('decision', {
    path: `${leaveRoutePath}/decision`,
    load: loadIf((it) => it.decides || it.records),
    requireOpen(row) {
      if (!isLeaveAwaitingDecision(row)) throw conflict('leave.problem.decided')
    },
    fields: leaveDecisionFields,
    adapt: ({decides, cancelFrom}) => ({
      ...(decides && {decidedOn: null, decidedByName: null}),
      ...((decides || cancelFrom !== null) && {signedAs: null}),
    }),
    widgets: async (row, _, ctx) => (row.decides ? {} : offerDecisionApprovers(deps, ctx, row)),
    version,
    page: ({decides}, t) => (decides ? {} : {title: t('leave.signed.title')}),
    lead: (row, _, ctx) => about(row, ctx),
    view: 'personnel/leave/decision',
    async model(row, {page}, ctx) {
      const {notices, facts, law} = await leavePage(deps, ctx.state.caller, row, ctx.state.lang, translatorFor(ctx))
      return {...(await page()), notices, facts, met: 0, law: law.filter(({outcome}) => outcome !== 'met')}
    },
    check: ({outcome, remark}) =>
      outcome === 'refuse' && remark === null ? [buildFieldError('remark', 'form.required')] : [],
    run: (tx, {id}, input, {version}) => decideLeave(tx, deps, id, {...input, version}),
  })
  form('cancellation', {
    path: `${leaveRoutePath}/cancellation`,
    load: loadIf((it) => it.cancels || it.records),
    requireOpen: requireActive,
    fields: leaveCancellationFields,
    adapt: ({state}) => (state === 'approved' ? {} : {cancelFrom: null, cancelFromNoon: null}),
    suggest: ({fromDay}) => ({cancelFrom: fromDay}),
    version,
    lead: (row, _, ctx) => about(row, ctx),
    page: (row, t, ctx) =>
      row.state === 'approved'
        ? {}
        : {
            title: t('leave.withdrawal.title'),
            verb: t('leave.withdrawal.title'),
            lead: t('leave.withdrawal.lead', about(row, ctx)),
          },
    run: (tx, {id}, input, {version}) => cancelLeave(tx, id, {...input, version}),
    flash: (_, {state}) => (state === 'approved' ? 'leave.form.cancellation.said' : 'leave.withdrawal.said'),
  })
  form('correction', {
    path: `${leaveRoutePath}/correction`,
    requireOpen: requireActive,
    fields: {...leaveFields, ...leavePayFields, signedAs: leaveSignatureFields.signedAs, why: correctionReason},
    adapt: ({state}) => (state === 'approved' ? {} : {signedAs: null}),
    widgets: () => ({why: {label: 'leave.field.correctionReason'}}),
    merges: true,
    values: toLeaveFormValues,
    version,
    view,
    model: ({id, officialId}, shown) => withCount(deps, shown, officialId, id),
    check: validateLeaveForm,
    questions: ({id, officialId, state, askedOn}, input, ctx) =>
      listWarningsToConfirm(deps, officialId, input, {
        lang: ctx.state.lang,
        isApproved: state === 'approved',
        askedOn,
        except: id,
      }),
    run: (tx, {id}, input, {version, ctx}) =>
      correctLeave(tx, {...deps, lang: ctx.state.lang}, id, {...input, version}),
  })
  form('mistake', {
    path: `${leaveRoutePath}/mistake`,
    fields: {wrong: field.radios(['decision', 'leave'], 'leave.wrong'), why: correctionReason},
    version,
    lead: (row, _, ctx) => about(row, ctx),
    page: () => ({grave: true}),
    run: (tx, {id}, input, {version}) => withdrawLeaveEntry(tx, id, {...input, version}),
    redirect: (_, {officialId}) => officialLeavePath(officialId),
  })
}
