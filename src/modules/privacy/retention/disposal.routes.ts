import {can, type Deps, recordKinds, type Translate, translator} from '#core'
import {conflict, notFound, once} from '#lib'
import {findRootUnitId} from '#modules/compliance'
import {
  decisionPath,
  findRequestApproval,
  findVisibleDecision,
  listRecordDecisions,
  requestDocumentName,
  submissionDateField,
} from '#services/approvals'
import {buildDraftLinksNotice, showApprovedDocument, toBlockViews} from '#services/documents'
import {loadTimeline} from '#services/history'
import {serveList} from '#services/lists'
import {loadOfficeNames} from '#services/signatures'
import {bangkokDay, formatDay} from '#thai'
import {
  type Ctx,
  createRecordByIdLoader,
  fact,
  field,
  formGroup,
  pageHead,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {requiredCheckboxIdsSchema} from '#web/fields'
import * as act from './disposal.actions.ts'
import {disposalList} from './disposal.list.ts'
import {buildDisposalListTable, disposalListTitle} from './disposal.paper.ts'
import {disposals, listDisposalLines} from './retention.store.ts'
import {
  calculateRetentionEndDate,
  canSubmitDisposalList,
  type DisposalLineTable,
  type DisposalTable,
  disposalApprovalKindName,
  disposalBadge,
  disposalPath,
  disposalSubject,
  formatDisposalNumber,
  formatMinimumRetentionPeriod,
  isDisposalActive,
  loadDisposalOperations,
  maxDisposalLines,
  newDisposalPath,
  retentionCrumbs,
} from './retention.ts'

/** Builds the title of the form that puts expired records on a new disposal list. */
const listingTitle = (kind: string, t: Translate) => t('disposal.new.title', {kind: t(`retention.kind.${kind}`)})

const note = field.textarea(2000, {label: 'disposal.new.note', help: 'disposal.new.noteHelp', optional: true, rows: 3})

function listingRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {
    messages: 'disposal',
    keyOf: () => 'disposal.new',
    load: (ctx) => loadDisposalKind(ctx, deps),
    above: (_, t) => retentionCrumbs('retention', t),
  })
  form('new', {
    path: newDisposalPath(':kind'),
    fields: {
      records: field.custom(
        {kind: 'checkboxes', label: 'disposal.new.records', help: 'disposal.new.help'},
        requiredCheckboxIdsSchema(),
      ),
      proposedOn: submissionDateField,
      note,
      asDraft: field.checkbox({label: 'disposal.new.asDraft', help: 'disposal.new.asDraftHelp', optional: true}),
    },
    async widgets({expired}, t, {state}) {
      const options = (await expired()).records.map(({id, reference, endedOn}) => ({
        value: id,
        label: t('disposal.new.record', {reference, day: formatDay(endedOn, state.lang, 'short')}),
      }))
      return {records: {options}}
    },
    values: async ({expired}) => ({records: (await expired()).records.map(({id}) => id)}),
    async page({kind, expired}, t) {
      const {years, records} = await expired()
      const lead = t('disposal.new.lead', {years, count: records.length, most: maxDisposalLines})
      return {title: listingTitle(kind, t), lead: `${lead} ${formatMinimumRetentionPeriod(t)}`}
    },
    view: async ({expired}) => ((await expired()).records.length > 0 ? 'form' : 'privacy/retention/none-expired'),
    async model({kind, expired}, {page}, ctx) {
      const {years, records} = await expired()
      return records.length > 0 ? page() : noExpiredRecordsPage(kind, years, translatorFor(ctx))
    },
    run: (tx, {kind}, input) => act.createDisposalList(tx, deps, kind, input),
    redirect: disposalPath,
    created: true,
  })
}

/**
 * Reads the record type from the URL and checks the permission. The returned `expired` loads the expired records
 * lazily.
 */
async function loadDisposalKind(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  const kind = String(ctx.params.kind)
  if (!can(ability, 'edit', disposalSubject, {kind, unitId: await findRootUnitId(deps.db)})) throw notFound()
  return {
    kind,
    expired: once(() => act.listDisposalCandidates(deps, {db: deps.db, ability, today: deps.clock.today()}, kind)),
  }
}

function noExpiredRecordsPage(kind: string, years: number, t: Translate) {
  const empty = {why: t('disposal.new.none', {years}), todo: t('disposal.new.noneWhy'), action: null}
  return {...pageHead(listingTitle(kind, t), ...retentionCrumbs('retention', t)), empty}
}

const disposalRoute = disposalPath(':id')

export function disposalRoutes(router: Routes, deps: Deps): void {
  listingRoutes(router, deps)
  serveList(router, deps, disposalList)
  router.get(disposalRoute, (ctx) => showList(ctx, deps))
  router.get(`${disposalRoute}/print`, (ctx) => showPrint(ctx, deps))
  const form = formGroup<DisposalTable>(router, deps, {
    messages: 'disposal',
    keyOf: (name) => `disposal.${name}`,
    load: createRecordByIdLoader(deps, disposals, 'edit'),
    above: (list, t) => [
      ...retentionCrumbs('disposal', t),
      {label: formatListTitle(list, t), href: disposalPath(list.id)},
    ],
  })
  const step = {
    version: (list: DisposalTable) => list.version,
    async lead(list: DisposalTable, t: Translate) {
      const {going, held} = await loadLineOutcomes(deps, list, t)
      return {going, held, what: t(`retention.note.${list.kind}`)}
    },
    page: () => ({grave: true as const}),
  }
  form('proposal', {
    path: `${disposalRoute}/proposal`,
    requireOpen(list) {
      if (!canSubmitDisposalList(list)) throw conflict('disposal.problem.proposed')
    },
    fields: {proposedOn: submissionDateField, note},
    version: step.version,
    page: ({id}, t) => ({callout: buildDraftLinksNotice(t, requestDocumentName(disposalApprovalKindName), id)}),
    run: (tx, {id}, input, {version}) => act.proposeDisposalList(tx, deps, id, {...input, version}),
  })
  form('destroy', {
    path: `${disposalRoute}/destroy`,
    ...step,
    requireOpen({state}) {
      if (state !== 'approved') throw conflict('disposal.problem.notApproved')
    },
    fields: {archives: field.textarea(1000, {help: 'disposal.destroy.help', rows: 3})},
    values: (list) => list,
    run: (tx, {id}, {archives}, {version}) => act.scheduleRecordDestruction(tx, id, {archives, version}),
    redirect: (jobId) => `/jobs/${jobId}`,
    flash: null,
  })
  form('give-up', {
    path: `${disposalRoute}/give-up`,
    ...step,
    requireOpen(list) {
      if (!isDisposalActive(list)) throw conflict('disposal.problem.over')
    },
    fields: {reason: field.textarea(1000, {help: 'disposal.give-up.help', rows: 3})},
    run: (tx, {id}, {reason}, {version}) => act.cancelDisposalList(tx, deps, id, {reason, version}),
  })
}

const formatListTitle = (list: DisposalTable, t: Translate) => t('disposal.title', {number: formatDisposalNumber(list)})

/**
 * Loads the lines of a disposal list, with each line's current outcome and its label, and counts the records to be
 * destroyed and those under a legal hold.
 */
async function loadLineOutcomes(deps: Deps, list: DisposalTable, t: Translate) {
  const lines = await listDisposalLines(deps.db, list.id)
  const waiting = isDisposalActive(list)
    ? lines.filter(({fate}) => fate === 'listed').map(({recordId}) => recordId)
    : []
  const held = await act.findIdsUnderLegalHold(deps, deps.db, list.kind, waiting)
  const fateOf = ({fate, recordId}: DisposalLineTable) =>
    held.has(recordId) ? 'held' : fate === 'listed' && !isDisposalActive(list) ? 'stays' : fate
  const textOf = (row: DisposalLineTable) => t(`disposal.fate.${fateOf(row)}`)
  return {lines, fateOf, textOf, going: waiting.length - held.size, held: held.size}
}

async function showList(ctx: Ctx, deps: Deps): Promise<void> {
  const list = await createRecordByIdLoader(deps, disposals, 'read')(ctx)
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
  const [{lines, fateOf, textOf}, [paper], history, {subject}] = await Promise.all([
    loadLineOutcomes(deps, list, t),
    listRecordDecisions(deps.db, disposalSubject, list.id),
    loadTimeline(deps, caller, disposalSubject, list.id, lang),
    loadDisposalOperations(deps, list.kind),
  ])
  const path = disposalPath(list.id)
  const canEdit = can(caller.ability, 'edit', disposalSubject, list)
  const hrefOf = canEdit ? recordKinds(deps).get(subject)?.href : undefined
  const isKnown = paper && (await findVisibleDecision(deps.db, caller.ability, paper.id))
  const day = (on: string | null) => on && formatDay(on, lang, 'long')
  const facts = {
    kind: t(`retention.kind.${list.kind}`),
    years: t('retention.years', {years: list.years}),
    approvedOn: day(list.approvedOn),
    archives: list.archives,
    destroyedOn: day(list.destroyedOn),
  }
  show(ctx, deps, 'privacy/retention/disposal', {
    id: list.id,
    version: list.version,
    state: list.state,
    title: formatListTitle(list, t),
    crumbs: [...retentionCrumbs('disposal', t), {label: formatDisposalNumber(list), href: null}],
    badge: disposalBadge(list, t),
    lead: t(`disposal.next.${list.state}`),
    propose: canEdit && canSubmitDisposalList(list) ? `${path}/proposal` : null,
    destroy: canEdit && list.state === 'approved' ? `${path}/destroy` : null,
    menu: [
      {label: t('disposal.print'), href: `${path}/print`, icon: 'printer'},
      ...(isKnown ? [{label: t('disposal.paper'), href: decisionPath(paper.id), icon: 'file'}] : []),
      ...(canEdit && isDisposalActive(list)
        ? [{label: t('disposal.give-up.title'), href: `${path}/give-up`, icon: 'close'}]
        : []),
    ],
    facts: Object.entries(facts).map(([name, value]) =>
      fact(t(`disposal.field.${name}`), value, {note: name === 'years' ? formatMinimumRetentionPeriod(t) : null}),
    ),
    lines: lines.map((row) => ({
      reference: row.reference,
      href: hrefOf?.(row.recordId) ?? null,
      endedOn: row.endedOn,
      keptUntil: calculateRetentionEndDate(row.endedOn, list.years),
      fate: fateOf(row),
      badge: {
        label: textOf(row),
        tone: fateOf(row) === 'held' ? 'attention' : row.fate === 'destroyed' ? 'good' : 'neutral',
      },
    })),
    history: history.events,
  })
}

async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const list = await createRecordByIdLoader(deps, disposals, 'read')(ctx)
  const thai = translator('th')
  const {lines, textOf} = await loadLineOutcomes(deps, list, thai)
  const long = (day: string | null) => day && formatDay(day, 'th', 'long')
  const [request] = await listRecordDecisions(deps.db, disposalSubject, list.id)
  const model = {
    title: disposalListTitle(list),
    crumbs: [],
    back: disposalPath(list.id),
    office: (await loadOfficeNames(deps, deps.db, list.unitId)).office,
    kind: thai(`retention.kind.${list.kind}`),
    years: list.years,
    listed: long(bangkokDay(list.recordedAt)),
    approved: long(list.approvedOn),
    destroyed: long(list.destroyedOn),
    state: thai(`disposal.state.${list.state}`),
    blocks: toBlockViews([buildDisposalListTable(list, lines, textOf)]),
    signer: list.recordedByName,
  }
  await showApprovedDocument(ctx, deps, 'privacy/retention/print', model, await findRequestApproval(deps.db, request))
}
