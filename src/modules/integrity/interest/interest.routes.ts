import {can, type Deps, type Translate} from '#core'
import {forbidden, idPattern} from '#lib'
import {unitDirectory} from '#modules/personnel'
import {findDeletionMarker, showDeletedRecord} from '#services/disposal'
import {listFileViews} from '#services/files'
import {loadTimeline} from '#services/history'
import {loadListPage} from '#services/lists'
import {buildScanOptions, mistakenlyAttachedScansField, removeScans} from '#services/signatures'
import {
  type Ctx,
  correctionForm,
  correctionReason,
  createRecordByIdLoader,
  field,
  formGroup,
  getPageViewerContext,
  type Input,
  loadRecordPanels,
  pageHead,
  parseQueryParams,
  type Routes,
  show,
} from '#web'
import {buildFieldError, checkboxFlag} from '#web/fields'
import {giftFilesField, giftReasonFields, giverAgencyField, loadGiverAgencyOptions} from '../gift/gift.fields.ts'
import {giftTabs} from '../gift/gift.page.ts'
import {loadGiftLaw} from '../gift/law.ts'
import {requireStateAllowsChange, validatePastActionDate} from '../record-changes.ts'
import * as act from './interest.actions.ts'
import {postChangeDateOrder} from './interest.invariants.ts'
import {postChangeList} from './interest.list.ts'
import {buildPostChangeBadge, interestsCard, postChangePage} from './interest.page.ts'
import {interests, listInterestsOfOfficials, postChanges} from './interest.store.ts'
import {
  interestPath,
  interestSubject,
  interestsPath,
  officialInterestsPath,
  postChangePath,
  postChangeSubject,
} from './interest.ts'
import type {PostChangeTable} from './tables.ts'

/**
 * A date field in HR's correction forms for an interest or a position change. Clearing the date undoes the step that it
 * records.
 */
const stepDateField = field.actDay({optional: true})

const interestCorrectionFields = {
  ...act.interestFields,
  declaredOn: field.actDay(),
  givenUpOn: stepDateField,
  remove: field.checkbox({optional: true}),
  reason: correctionReason,
}

const interestCorrection = interests.correction({
  action: 'correct',
  async apply(tx, interest, {remove, reason, ...input}: Input<typeof interestCorrectionFields>) {
    const changes = remove ? {withdrawnOn: tx.today} : input
    // Log every field of the interest, even unchanged ones. When the interest is later destroyed, its audit events are
    // found by matching those values.
    const after = interests.fieldsOf({...interest, ...changes})
    await interests.change(tx, interest, changes, remove ? 'removed' : 'changed', {after, reason})
  },
})

const postChangeCorrectionFields = {
  declaredOn: stepDateField,
  naccToldOn: stepDateField,
  naccLetter: field.text(120, {optional: true}),
  wrongScans: mistakenlyAttachedScansField,
  reason: correctionReason,
}

const postChangeCorrection = postChanges.correction({
  action: 'correct',
  async apply(tx, change, {reason, wrongScans, ...input}: Input<typeof postChangeCorrectionFields>) {
    await removeScans(tx, postChangeSubject, change.id, {wrongScans, reason})
    await postChanges.change(tx, change, {...input, naccLetter: input.naccToldOn && input.naccLetter}, 'corrected', {
      reason,
    })
  },
})

export function interestRoutes(router: Routes, deps: Deps): void {
  router.get(interestsPath, (ctx) => showListOrOwnInterests(ctx, deps))
  router.get(officialInterestsPath(':id'), (ctx) => showById(ctx, deps))
  interestFormRoutes(router, deps)
  router.get(postChangePath(':id'), (ctx) => showPostChange(ctx, deps))
  postChangeFormRoutes(router, deps)
}

function interestFormRoutes(router: Routes, deps: Deps): void {
  const {db, clock} = deps
  formGroup(router, deps, {messages: 'interest', keyOf: () => 'interest'})('new', {
    path: `${officialInterestsPath(':id')}/new`,
    async load(ctx) {
      const {ability} = ctx.state.caller
      const holder = await act.requireInterestHolder(db, ability, String(ctx.params.id), clock.today())
      if (!can(ability, 'declare', interestSubject, holder)) throw forbidden()
      const from = readReturnPostChangeId(ctx)
      return {...holder, from, back: from ? postChangePath(from) : officialInterestsPath(holder.officialId)}
    },
    fields: {...act.interestFields, declaredOn: act.declarationDateField},
    adapt: async (holder, {state}) => ({
      agencyId: giverAgencyField(await loadGiverAgencyOptions(db)),
      ...(!can(state.caller.ability, 'correct', interestSubject, holder) && {declaredOn: null}),
    }),
    check: (input) => validatePastActionDate('declaredOn', input.declaredOn, clock.today()),
    values: () => ({heldBy: 'self'}),
    page: ({officialId, name, from, back}, t) => ({
      title: t('interest.add'),
      above: [{label: t('interest.of', {name}), href: officialInterestsPath(officialId)}],
      verb: t('gift.save'),
      action: `${officialInterestsPath(officialId)}/new${from ? `?from=${from}` : ''}`,
      back,
    }),
    run: (tx, {officialId}, input) => act.declareInterest(tx, officialId, input),
    redirect: (_, {back}) => back,
    created: true,
  })
  const form = formGroup(router, deps, {
    messages: 'interest',
    load: createRecordByIdLoader(deps, interests, 'declare'),
    above: ({officialId}, t) => [{label: t('interest.many'), href: officialInterestsPath(officialId)}],
  })
  form('end', {
    path: `${interestPath(':id')}/end`,
    requireOpen: (interest) => requireStateAllowsChange(act.interestActionDefinitions.all.end, interest),
    fields: act.interestDivestmentFields,
    suggest: () => ({givenUpOn: clock.today()}),
    version: ({version}) => version,
    page: ({party}, t) => ({lead: `${party} · ${t('interest.form.end.lead')}`}),
    check: ({givenUpOn}) => validatePastActionDate('givenUpOn', givenUpOn, clock.today()),
    run: (tx, {id}, input, {version}) => act.recordInterestDivestment(tx, id, {...input, version}),
  })
  form('correction', {
    path: `${interestPath(':id')}/correction`,
    load: createRecordByIdLoader(deps, interests, 'correct'),
    ...correctionForm(deps, interestCorrection),
    fields: interestCorrectionFields,
    adapt: async () => ({agencyId: giverAgencyField(await loadGiverAgencyOptions(db))}),
    check: ({declaredOn, givenUpOn}) => [
      ...validatePastActionDate('declaredOn', declaredOn, clock.today()),
      ...validatePastActionDate('givenUpOn', givenUpOn, clock.today()),
    ],
  })
}

function postChangeFormRoutes(router: Routes, deps: Deps): void {
  const {all} = act.postChangeSteps
  const form = formGroup<PostChangeTable>(router, deps, {
    messages: 'postChange',
    above: ({id, name}, t) => [
      {label: t('interest.many'), href: interestsPath},
      {label: name, href: postChangePath(id)},
    ],
  })
  const step = (name: keyof typeof all) => ({
    path: `${postChangePath(':id')}/${name}`,
    load: createRecordByIdLoader(deps, postChanges, all[name].action),
    requireOpen: (change: PostChangeTable) => requireStateAllowsChange<PostChangeTable>(all[name], change),
    version: ({version}: PostChangeTable) => version,
    page: (change: PostChangeTable, t: Translate) => ({
      lead: `${change.name} ${change.postTaken ?? change.postLeft} · ${t(`postChange.form.${name}.lead`)}`,
    }),
  })
  const checkDates = (
    input: {[Name in 'declaredOn' | 'naccToldOn']?: string | null | undefined},
    change: PostChangeTable,
  ) => [
    ...validatePastActionDate('declaredOn', input.declaredOn, deps.clock.today()),
    ...validatePastActionDate('naccToldOn', input.naccToldOn, deps.clock.today()),
    ...postChangeDateOrder.listProblems(deps.clock.today(), {...change, ...input}, change),
  ]
  form('declaration', {
    ...step('declaration'),
    fields: {
      affirmed: field.custom({kind: 'checkbox'}, checkboxFlag().refine(Boolean, 'postChange.affirm.needed')),
      declaredOn: act.declarationDateField,
      files: giftFilesField,
    },
    adapt: (change, {state}) =>
      can(state.caller.ability, 'correct', postChangeSubject, change) ? {} : {declaredOn: null},
    check: checkDates,
    async widgets(change) {
      const parties = (await act.listCurrentInterestParties(deps.db, change)).join(', ')
      return {affirmed: {label: `postChange.affirm.${parties ? 'these' : 'none'}`, values: {parties}}}
    },
    run: (tx, {id}, input, {version}) =>
      act.confirmDeclaredInterestsComplete(tx, id, input.files, version, input.declaredOn ?? tx.today),
  })
  form('notice', {
    ...step('notice'),
    fields: act.naccNoticeFields,
    suggest: () => ({naccToldOn: deps.clock.today()}),
    check: checkDates,
    run: (tx, {id}, input, {version}) => act.recordNaccNotice(tx, id, {...input, version}),
  })
  for (const name of ['waiver', 'revival'] as const)
    form(name, {
      ...step(name),
      fields: giftReasonFields,
      run: (tx, {id}, input, {version}) => act.setNaccDeclarationExemption(tx, name, id, {...input, version}),
    })
  form('correction', {
    path: `${postChangePath(':id')}/correction`,
    load: createRecordByIdLoader(deps, postChanges, 'correct'),
    ...correctionForm(deps, postChangeCorrection),
    fields: postChangeCorrectionFields,
    adapt: ({declaredOn, naccToldOn}) => ({
      ...(!declaredOn && {declaredOn: null}),
      ...(!naccToldOn && {naccToldOn: null, naccLetter: null}),
    }),
    widgets: async ({id}, t) => ({wrongScans: buildScanOptions(await listFileViews(deps, postChangeSubject, id, t))}),
    page: ({id, name}) => ({above: [{label: name, href: postChangePath(id)}]}),
    check: (input, change) => [
      ...checkDates(input, change),
      ...(input.naccToldOn && input.naccLetter === null ? [buildFieldError('naccLetter', 'form.required')] : []),
    ],
  })
}

function readReturnPostChangeId(ctx: Ctx): string | null {
  const {from} = parseQueryParams(ctx)
  return typeof from === 'string' && idPattern.test(from) ? from : null
}

const interestsView = 'integrity/interest/show'

/**
 * Loads the list of position changes and interests. A user who may not see that list gets their own interests instead.
 */
async function showListOrOwnInterests(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability, actor} = ctx.state.caller
  if (actor.officialId && !postChangeList.allows(ability, actor))
    return show(ctx, deps, interestsView, await loadInterests(ctx, deps, actor.officialId))
  const {model, status} = await loadListPage(ctx, deps, postChangeList)
  show(ctx, deps, 'lists/page', model, status)
}

/**
 * Shows an official's interests. The ID in the URL is that of the official or, in links from a disposal list, that of
 * one of the interests.
 */
async function showById(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability, t} = getPageViewerContext(ctx, deps)
  const id = String(ctx.params.id)
  if (await findDeletionMarker(deps.db, interestSubject, id))
    return showDeletedRecord(ctx, deps, interestSubject, {label: t('interest.many'), href: interestsPath})
  const officialId = (await interests.one(deps.db, ability, id))?.officialId ?? id
  show(ctx, deps, interestsView, await loadInterests(ctx, deps, officialId))
}

async function loadInterests(ctx: Ctx, deps: Deps, officialId: string) {
  const reader = getPageViewerContext(ctx, deps)
  const {db} = deps
  const {ability, lang, t} = reader
  const holder = await act.requireInterestHolder(db, ability, officialId, deps.clock.today())
  const rows = await listInterestsOfOfficials(db, [officialId])
  const changes = await postChanges
    .all(db, ability)
    .where('officialId', '=', officialId)
    .orderBy('effectiveOn', 'desc')
    .execute()
  return {
    ...pageHead(t('interest.of', {name: holder.name})),
    ...giftTabs(interestsPath, reader),
    interests: interestsCard(holder, rows, await unitDirectory(db), reader),
    changes: changes.map((change) => {
      const {tone, label: note} = buildPostChangeBadge(change, rows, t)
      return {label: change.postTaken ?? change.postLeft, href: postChangePath(change.id), tone, note}
    }),
    history: (await loadTimeline(deps, ctx.state.caller, interestSubject, officialId, lang)).events,
  }
}

async function showPostChange(ctx: Ctx, deps: Deps): Promise<void> {
  const reader = getPageViewerContext(ctx, deps)
  const {caller, lang} = ctx.state
  const {db} = deps
  const change = await createRecordByIdLoader(deps, postChanges, 'read')(ctx)
  const {id, officialId} = change
  const rows = await listInterestsOfOfficials(db, [officialId])
  show(ctx, deps, 'integrity/interest/post-change', {
    ...postChangePage(change, rows, await loadGiftLaw(deps, db), reader),
    interests: interestsCard(change, rows, await unitDirectory(db), reader, id),
    files: await listFileViews(deps, postChangeSubject, id, reader.t),
    panels: await loadRecordPanels(deps, caller, {subject: postChangeSubject, id}, lang),
    history: (await loadTimeline(deps, caller, postChangeSubject, id, lang)).events,
  })
}
