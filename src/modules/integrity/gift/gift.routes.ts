import {can, type Deps, type Translate} from '#core'
import {conflict, forbidden, type Problem} from '#lib'
import {showDeletedRecord} from '#services/disposal'
import {listDuplicateRegistryNumberQuestions, showIssuedDocument, signedDocumentPart} from '#services/documents'
import {listFileViews} from '#services/files'
import {loadTimeline} from '#services/history'
import {serveList} from '#services/lists'
import {
  buildScanOptions,
  createSignerWidgets,
  loadOfficeNames,
  loadSignerNotes,
  mistakenlyAttachedScansField,
} from '#services/signatures'
import {type Day, isSameFullName} from '#thai'
import {
  buildTranslatedOptions,
  type Ctx,
  correctionForm,
  correctionReason,
  createRecordByIdLoader,
  type FormViewContext,
  field,
  formGroup,
  getPageViewerContext,
  loadRecordPanels,
  type Routes,
  show,
  translatorFor,
  withdrawalForm,
} from '#web'
import {buildFieldError} from '#web/fields'
import {requireStateAllowsChange, validatePastActionDate} from '../record-changes.ts'
import * as act from './gift.actions.ts'
import * as fields from './gift.fields.ts'
import {giftInvariant} from './gift.invariants.ts'
import {giftList} from './gift.list.ts'
import {giftBadge, giftCrumbs, giftPage} from './gift.page.ts'
import {giftMemorandum} from './gift.paper.ts'
import {gifts, selectUnwithdrawnGifts} from './gift.store.ts'
import {
  giftFromPaperPath,
  giftName,
  giftPath,
  giftSubject,
  giftsPath,
  listMissingGiftReportDetails,
  parseGiftItems,
} from './gift.ts'
import {loadGiftLaw} from './law.ts'
import {canKeepGift, isGiftReportIssued, listPossibleGiftRulings} from './stage.ts'
import type {GiftOutcome, GiftTable} from './tables.ts'

const topCrumb = (t: Translate) => ({label: t('gift.nav'), href: giftsPath})

const problemIf = (isSo: unknown, field: string, key = 'form.required') => (isSo ? [buildFieldError(field, key)] : [])

type GiftDates = Parameters<typeof giftInvariant.check>[0] & {doneOn?: Day | undefined}

/** Validates the dates that a form enters. `gift` is omitted for a new declaration. */
const validateGiftDates = (dates: GiftDates, today: Day, gift?: GiftTable): Problem[] => [
  ...Object.entries(dates).flatMap(([name, day]) => validatePastActionDate(name, day as Day | null, today)),
  ...giftInvariant.listProblems(today, {...gift, ...dates, ...(dates.doneOn && {reportedOn: dates.doneOn})}, gift),
]

function validateGiftReport(
  input: Partial<fields.GiftReportInput> & GiftDates,
  today: Day,
  gift?: GiftTable,
): Problem[] {
  const {firstItem = [], furtherItems = [], receiver, relation, knownOn, receivedOn, doneOn} = input
  // An item needs both a name and a value. The first item is always required.
  const begun = [...firstItem, ...furtherItems.filter(({what, value}) => what !== null || value !== null)]
  return [
    ...begun.flatMap(({key, what, value}) => [
      ...problemIf(what === null, `what${key}`),
      ...problemIf(value === null, `value${key}`),
    ]),
    ...validateGiftDates({receivedOn, knownOn, doneOn}, today, gift),
    ...problemIf(receiver && relation === null, 'relation'),
    ...problemIf(receiver === null && (relation || knownOn), 'receiver'),
  ]
}

/**
 * Assigns the gift form's fields to its collapsed sections by field name. For example, names ending in 2 to 5 are the
 * additional gift items.
 */
const collapsedSections = {items: /[2-5]$/, family: /^(receiver|relation|knownOn)$/, giver: /^(giverAddress|files)$/}

async function reportModel(_: unknown, shown: FormViewContext, ctx: Ctx) {
  const page = await shown.page()
  const groupOf = (field: string) =>
    Object.entries(collapsedSections).find(([, names]) => names.test(field))?.[0] ?? 'main'
  const [first, ...folded] = [...Map.groupBy(page.form.list, ({name}) => groupOf(name))].map(([group, list]) => ({
    label: group === 'main' ? null : translatorFor(ctx)(`gift.folded.${group}`),
    list,
    isUsed: list.some(({name, value, error}) => error || (value !== '' && !name.startsWith('kind'))),
  }))
  return {...page, first, folded}
}

const reportValues = (gift: GiftTable) =>
  Object.assign(
    {...gift},
    ...parseGiftItems(gift).map(({what, kind, value}, at) => ({
      [`what${at + 1}`]: what,
      [`kind${at + 1}`]: kind,
      [`value${at + 1}`]: value,
    })),
  )

function giftReportRoutes(router: Routes, deps: Deps): void {
  const {db, clock} = deps
  const shared = {
    fields: fields.giftReportFields,
    adapt: async () => ({agencyId: fields.giverAgencyField(await fields.loadGiverAgencyOptions(db))}),
    widgets: (_: unknown, t: Translate) => ({
      ...{what1: {optional: false}, kind1: {optional: false}, value1: {optional: false}},
      occasion: {suggestions: t('gift.occasions').split(', ')},
      relation: {suggestions: t('gift.relations').split(', ')},
    }),
    view: 'integrity/gift/form',
    model: reportModel,
  }
  async function formLabels(title: string, verb: string, t: Translate) {
    const law = await loadGiftLaw(deps, db)
    const lead = t('gift.formLead', {baht: law('customaryBaht', clock.today()), days: law('reportDays', clock.today())})
    return {title: t(title), lead, verb: t(verb)}
  }
  const newForm = formGroup(router, deps, {messages: 'gift', above: (_, t) => [topCrumb(t)]})
  newForm('new', {
    path: `${giftsPath}/new`,
    load({state: {caller}}) {
      if (!can(caller.ability, 'report', giftSubject, caller.actor)) throw forbidden()
    },
    ...shared,
    values: () => ({receivedOn: clock.today()}),
    page: (_, t) => formLabels('gift.add', 'gift.send', t),
    check: (input) => validateGiftReport(input, clock.today()),
    run: (tx, _, input) => act.reportGift(tx, deps, input),
    redirect: giftPath,
    flash: 'gift.said.reported',
    created: true,
  })
  newForm('from-paper', {
    path: giftFromPaperPath(':id'),
    load: (ctx: Ctx) => act.requireGiftReporter(db, ctx.state.caller.ability, String(ctx.params.id), clock.today()),
    ...shared,
    fields: fields.paperGiftReportFields,
    lead: ({reporter}) => ({reporter}),
    check: (input) => validateGiftReport(input, clock.today()),
    run: (tx, {officialId}, input) => act.recordGiftReport(tx, deps, officialId, input),
    redirect: giftPath,
    created: true,
  })
  const form = formGroup(router, deps, {messages: 'gift', above: giftCrumbs})
  form('correction', {
    path: `${giftPath(':id')}/correction`,
    load: createRecordByIdLoader(deps, gifts, 'record'),
    ...shared,
    ...correctionForm(deps, act.giftReportCorrection),
    fields: {...fields.giftReportFields, wrongScans: mistakenlyAttachedScansField, reason: correctionReason},
    widgets: async (gift, t) => ({
      ...shared.widgets(gift, t),
      wrongScans: buildScanOptions(await act.listGiftAttachments(db, gift.id)),
    }),
    values: reportValues,
    check: (input, gift) => validateGiftReport(input, clock.today(), gift),
  })
  form('edit', {
    path: `${giftPath(':id')}/edit`,
    load: createRecordByIdLoader(deps, gifts, 'report'),
    ...shared,
    ...correctionForm(deps, act.ownGiftReportCorrection),
    values: reportValues,
    page: (_, t) => formLabels('gift.correct', 'gift.save', t),
    check: (input, gift) => validateGiftReport(input, clock.today(), gift),
    flash: 'gift.said.corrected',
  })
}

/**
 * Lists what the recipient may do with a gift after the ruling. If the ruling was to return the gift and that is
 * impossible, it may be handed to the recipient's agency instead (GF-04). If the ruling was to hand it to the agency,
 * there is no alternative.
 */
const listAllowedSettlements = ({ruling}: GiftTable): GiftOutcome[] =>
  ruling === 'handed-over' ? [ruling] : ['returned', 'handed-over']

function giftChangeRoutes(router: Routes, deps: Deps): void {
  const {db, clock} = deps
  const form = formGroup(router, deps, {messages: 'gift', above: giftCrumbs})
  const change = (name: keyof typeof act.giftActionDefinitions.all) => ({
    path: `${giftPath(':id')}/${name}`,
    load: createRecordByIdLoader(deps, gifts, act.giftActionDefinitions.all[name].action),
    requireOpen: (gift: GiftTable) => requireStateAllowsChange<GiftTable>(act.giftActionDefinitions.all[name], gift),
    version: ({version}: GiftTable) => version,
    page: ({reporter, giver, amount, items}: GiftTable, t: Translate) => ({
      lead: `${t('gift.about', {reporter, giver, amount, what: giftName({items})})} · ${t(`gift.form.${name}.lead`)}`,
    }),
  })
  /**
   * Returns the rulings that may be made on this gift, and the message that explains why other rulings are unavailable.
   */
  async function rulings(gift: GiftTable) {
    const law = await loadGiftLaw(deps, db)
    const why = gift.outcome ? 'gift.problem.settled' : canKeepGift(gift, law) ? null : 'gift.problem.notCustomary'
    return {possible: listPossibleGiftRulings(gift, law), why, values: {baht: law('customaryBaht', gift.receivedOn)}}
  }
  async function rulingWidgets(gift: GiftTable, t: Translate) {
    const {possible, why, values} = await rulings(gift)
    return {ruling: {options: buildTranslatedOptions(possible, 'gift.ruling', t), ...(why && {help: why, values})}}
  }
  async function rulingProblems({ruling}: {ruling?: GiftOutcome}, gift: GiftTable): Promise<Problem[]> {
    const {possible, why, values} = await rulings(gift)
    return why && ruling && !possible.includes(ruling) ? [buildFieldError('ruling', why, values)] : []
  }
  form('decision', {
    ...change('decision'),
    fields: fields.giftRulingFields,
    widgets: rulingWidgets,
    check: rulingProblems,
    run: (tx, {id}, input, {version}) => act.recordGiftRuling(tx, deps, id, {...input, version}),
  })
  form('sending', {
    ...change('sending'),
    fields: fields.giftReportForwardingFields,
    part: signedDocumentPart(deps, giftMemorandum, {day: 'sentUpOn', number: 'sentUpLetter'}),
    widgets: (_, t) => ({sentUpTo: {suggestions: [t('gift.aboveGovernor')]}}),
    suggest: () => ({sentUpOn: clock.today()}),
    check: ({sentUpOn}, gift) => validateGiftDates({sentUpOn}, clock.today(), gift),
    run: (tx, {id}, input, {version}) => act.sendGiftReportToMinistry(tx, deps, id, {...input, version}),
  })
  form('paper-decision', {
    ...change('paper-decision'),
    fields: fields.paperGiftRulingFields,
    adapt: ({sentUpLetter}) => ({...(sentUpLetter !== null && {letter: null})}),
    questions: ({id, reportedOn}, {letter}) =>
      listDuplicateRegistryNumberQuestions(db, letter, reportedOn, {kind: giftMemorandum.name, subjectId: id}),
    widgets: async (gift, t, ctx) => ({
      ...(await rulingWidgets(gift, t)),
      decidedByName: (await createSignerWidgets(deps, 'gift-ruled', 'decidedOn')(gift, t, ctx)).signer,
    }),
    async check({decidedByName: name, decidedOn, ...input}, gift) {
      const isOwn = name && (isSameFullName(name, gift.reporter) || name === gift.reporter || name === gift.post)
      return [
        ...(await rulingProblems(input, gift)),
        ...problemIf(isOwn, 'decidedByName', 'gift.problem.ownGift'),
        ...validateGiftDates({decidedOn}, clock.today(), gift),
      ]
    },
    run: (tx, {id}, input, {version}) => act.recordGiftRulingFromPaper(tx, deps, id, {...input, version}),
  })
  form('settlement', {
    ...change('settlement'),
    fields: fields.giftReturnOrHandoverFields,
    widgets: (gift, t) => ({
      outcome: {
        options: buildTranslatedOptions(listAllowedSettlements(gift), 'gift.outcome', t),
        ...(gift.ruling && {help: `gift.ordered.${gift.ruling}`}),
      },
      settledWords: {optional: gift.ruling !== 'handed-over'},
    }),
    suggest: () => ({settledOn: clock.today()}),
    check: ({outcome, settledOn, settledWords}, gift) => [
      ...problemIf(outcome && !listAllowedSettlements(gift).includes(outcome), 'outcome', 'gift.ordered.handed-over'),
      ...validateGiftDates({settledOn}, clock.today(), gift),
      ...problemIf(outcome === 'handed-over' && settledWords === null, 'settledWords', 'gift.help.settledWords'),
    ],
    run: (tx, {id}, input, {version}) => act.recordGiftReturnOrHandover(tx, deps, id, {...input, version}),
  })
  form('completeness', {
    ...change('completeness'),
    fields: fields.giftReportMissingDetailsFields,
    values: (gift) => ({itemsMissing: listMissingGiftReportDetails(gift), completedOn: gift.completedOn}),
    check: ({itemsMissing, completedOn}, gift) => [
      ...problemIf(completedOn && itemsMissing?.length === 0, 'itemsMissing', 'form.choiceRequired'),
      ...validateGiftDates({completedOn}, clock.today(), gift),
    ],
    run: (tx, {id}, input, {version}) => act.recordGiftReportCompleteness(tx, id, {...input, version}),
  })
  form('withdrawal', {
    ...change('withdrawal'),
    fields: fields.giftReasonFields,
    run: (tx, {id}, input, {version}) => act.withdrawGift(tx, id, {...input, version}),
  })
  form('mistake', {
    path: `${giftPath(':id')}/mistake`,
    async load(ctx: Ctx) {
      const gift = await createRecordByIdLoader(deps, gifts, 'read')(ctx)
      return {...gift, steps: await act.listWithdrawableGiftSteps(db, ctx.state.caller.ability, gift)}
    },
    ...withdrawalForm(deps, act.giftStepWithdrawal),
    requireOpen({steps}) {
      if (steps.length === 0) throw conflict('gift.problem.movedOn')
    },
    fields: {step: field.radios(act.giftStepNames, 'gift.step'), reason: correctionReason},
    widgets: ({steps}, t) => ({step: {options: buildTranslatedOptions(steps, 'gift.step', t)}}),
    async follows(db, {id}, t) {
      const gift = await selectUnwithdrawnGifts(db).where('id', '=', id).executeTakeFirst()
      return [{label: t('gift.standing'), value: gift ? giftBadge(gift, t).label : t('gift.stands.withdrawn')}]
    },
  })
}

export function giftRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, giftList)
  giftReportRoutes(router, deps)
  router.get(giftPath(':id'), (ctx) => showGift(ctx, deps))
  router.get(`${giftPath(':id')}/print`, (ctx) => showPrint(ctx, deps))
  giftChangeRoutes(router, deps)
}

async function showGift(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const reader = getPageViewerContext(ctx, deps)
  const gift = await gifts.one(deps.db, caller.ability, String(ctx.params.id))
  if (!gift) return showDeletedRecord(ctx, deps, giftSubject, topCrumb(reader.t))
  const agency = gift.agencyId && (await loadOfficeNames(deps, deps.db, gift.agencyId, gift.receivedOn)).unit
  const note = (await loadSignerNotes(deps.db, [gift.id], reader.t))(gift.decidedByName, gift.decidedOn)
  const page = giftPage({...gift, ...(note && {decidedByName: `${gift.decidedByName} · ${note}`})}, agency, reader)
  if ((await act.listWithdrawableGiftSteps(deps.db, caller.ability, gift)).length > 0)
    page.menu.push({label: reader.t('gift.form.mistake.title'), href: `${giftPath(gift.id)}/mistake`, icon: 'close'})
  show(ctx, deps, 'integrity/gift/show', {
    ...page,
    files: await listFileViews(deps, giftSubject, gift.id, reader.t),
    panels: await loadRecordPanels(deps, caller, {subject: giftSubject, id: gift.id}, lang),
    history: (await loadTimeline(deps, caller, giftSubject, gift.id, lang)).events,
  })
}

async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const gift = await createRecordByIdLoader(deps, gifts, 'read')(ctx)
  await showIssuedDocument(ctx, deps, giftMemorandum, gift.id, {drafting: !isGiftReportIssued(gift), isProposed: true})
}
