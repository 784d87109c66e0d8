import {can, canSome, type Deps, recordReadAccess} from '#core'
import {forbidden, notFound, orNotFound, type Problem, pluckIds} from '#lib'
import {loadRolesEverGranted} from '#services/accounts'
import {listFileViewsByRecord} from '#services/files'
import {type Day, fullName} from '#thai'
import {
  type Ctx,
  correctionReason,
  formGroup,
  getPageViewerContext,
  idParam,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {certificatesPanel, listVisibleCertificatesOfOfficial} from '../certificate/certificate.page.ts'
import {withDerivedEducationLabel} from '../entry/education.ts'
import {buildDetailRowsField, buildEntryKindFields, entryFields} from '../entry/entry.fields.ts'
import {filterValidEntryIds, findCurrentEntry, listOfficialEntries} from '../entry/entry.store.ts'
import {validateFileEntry} from '../entry/entry-input.ts'
import {entryKinds, findEntryKind} from '../entry/entry-kind.ts'
import {
  type OfficialFormBody,
  officialContactFields,
  personalDetailFields,
  readOfficialForm,
} from '../official/change/index.ts'
import {officialPath} from '../official/official.ts'
import {findVisibleOfficial} from '../official/official-file.store.ts'
import type {OfficialRow} from '../official/official-row.ts'
import {buildHrRepliesMarkedReadEvent, countUnreadHrRequestReplies} from '../requests.store.ts'
import {type UnitDirectory, unitDirectory} from '../unit/unit-directory.ts'
import {correctableFileSections, correctionRequestableFields, correctionRequestsPath} from './correction-request.ts'
import {
  answerCorrectionRequest,
  assertCorrectionRequestAnswered,
  certifyFile,
  correctionAnswerFields,
  correctionRequestFields,
  reopenCorrectionRequest,
  requestFileCorrection,
  withdrawCertification,
} from './owner.actions.ts'
import {buildCorrectionRequestItem, correctionRequestsPage, fileOwnerPage} from './owner.page.ts'
import {
  type CorrectionRequestRow,
  countFileChangesSince,
  findCorrectionRequest,
  findLatestFileCertification,
  listCorrectionRequests,
  listPersonnelFileAccesses,
} from './owner.store.ts'
import {
  buildCorrectionRequestFormValues,
  correctionRequestFormHeader,
  formatFileSectionName,
  newCorrectionRequestPage,
} from './request.page.ts'

const base = '/personnel/officials/:id/correction-requests'

const personal = {...personalDetailFields, ...officialContactFields}
const fileFields = {
  details: buildDetailRowsField(Object.fromEntries(correctionRequestableFields.map((name) => [name, personal[name]]))),
  validFrom: null,
  validTo: null,
}

/** The pages on which an official asks for a correction of his file. */
function correctionRequestRoutes(router: Routes, deps: Deps): void {
  router.get(`${base}/new`, (ctx) => showParts(ctx, deps))
  const form = formGroup(router, deps, {messages: 'official'})
  for (const path of [`${base}/:about`, `${base}/:about/:entry`])
    form('ask', {
      path,
      async load(ctx: Ctx) {
        const {row, about, entry} = await loadRequestTarget(ctx, deps)
        return {
          row,
          about,
          entry,
          kind: findEntryKind(about),
          stood: buildCorrectionRequestFormValues(row, about, entry, getPageViewerContext(ctx, deps)),
        }
      },
      fields: {...entryFields, ...correctionRequestFields},
      adapt: ({kind}) => (kind ? buildEntryKindFields(kind) : fileFields),
      values: ({stood}) => stood,
      page: ({row, about, entry}, t) => correctionRequestFormHeader(row, about, entry, t),
      check(input, {row, kind, stood}, ctx) {
        const today = deps.clock.today()
        return kind
          ? validateFileEntry(kind, input, {birthDate: row.birthDate, today})
          : checkFile(stood, ctx.state.body, today)
      },
      run(tx, {row, about, entry, stood}, {request, document}, {ctx}) {
        const sent = {typed: ctx.state.body, request, document, keys: deps.keys}
        return requestFileCorrection(tx, row.id, {about, entryId: entry?.entryId ?? null, stood}, sent)
      },
      redirect: (_, {row}) => `${officialPath(row.id)}/owner`,
      flash: 'entry.owner.saidAsked',
      created: true,
    })
}

/** Validates the values that an official requests, using the same rules as HR's correction form. */
function checkFile(stood: OfficialFormBody, body: OfficialFormBody, today: Day): Problem[] {
  const typed = Object.fromEntries(
    Object.entries(body).filter(([name]) => correctionRequestableFields.some((each) => each === name)),
  )
  return readOfficialForm({...stood, ...typed}, today, false).problems.filter(({field}) => field in typed)
}

/**
 * Loads the personnel file named in the URL, which must be the user's own.
 * @throws Refusal `not-found` or `forbidden`
 */
async function requireOwnFile(ctx: Ctx, deps: Deps): Promise<OfficialRow> {
  const {ability} = ctx.state.caller
  const row = orNotFound(await findVisibleOfficial(deps.db, ability, idParam(ctx)))
  if (!can(ability, 'certify', 'Official', row) || row.id !== ctx.state.caller.actor.officialId) throw forbidden()
  return row
}

/** Loads the personnel file section and the entry that the URL identifies. */
async function loadRequestTarget(ctx: Ctx, deps: Deps) {
  const stored = await requireOwnFile(ctx, deps)
  const [row = stored] = await withDerivedEducationLabel(deps.db, [stored])
  const about = orNotFound(correctableFileSections.find((each) => each === ctx.params.about))
  const entryId = ctx.params.entry
  if (entryId === undefined) {
    const kind = findEntryKind(about)
    if (kind?.of && kind.of !== row.personnelType) throw notFound()
    return {row, about, entry: null}
  }
  const entry = orNotFound(await findCurrentEntry(deps.db, row.id, about, entryId))
  return {row, about, entry}
}

async function showParts(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await requireOwnFile(ctx, deps)
  const kinds = entryKinds.filter(({narrow}) => !narrow).map(({name}) => name)
  const entries = await listOfficialEntries(deps.db, row.id, kinds)
  show(
    ctx,
    deps,
    'personnel/owner/ask',
    newCorrectionRequestPage(row, entries, deps.clock.today(), getPageViewerContext(ctx, deps)),
  )
}

const officialRoutePath = '/personnel/officials/:id'
const ownerPath = (id: string) => `${officialPath(id)}/owner`
const maxShownItems = 100

/** Routes for the owner of a personnel file (overview, certification and correction requests), and for HR's answers. */
export function fileOwnerRoutes(router: Routes, deps: Deps): void {
  router.get(`${officialRoutePath}/owner`, (ctx) => showOwner(ctx, deps))
  const form = formGroup(router, deps, {messages: 'entry.owner', back: () => correctionRequestsPath})
  form('certify', {
    postTo: `${officialRoutePath}/certification`,
    load: (ctx: Ctx) => requireOwnFile(ctx, deps),
    run: (tx, {id}) => certifyFile(tx, id),
    redirect: (_, {id}) => ownerPath(id),
    flash: 'entry.owner.saidCertified',
  })
  form('uncertify', {
    path: `${officialRoutePath}/certifications/:row/withdrawal`,
    load: (ctx: Ctx) => requireOwnFile(ctx, deps),
    fields: {reason: correctionReason},
    page: (row, t) => ({above: [{label: t('entry.owner.title'), href: ownerPath(row.id)}], back: ownerPath(row.id)}),
    run: (tx, {id}, {reason}, {param}) => withdrawCertification(tx, id, param('row'), reason),
    redirect: (_, {id}) => ownerPath(id),
  })
  correctionRequestRoutes(router, deps)
  router.get(correctionRequestsPath, async (ctx) =>
    show(ctx, deps, 'personnel/owner/index', await loadInbox(ctx, deps)),
  )
  form('reopening', {
    path: `${correctionRequestsPath}/:id/reopening`,
    load: (ctx: Ctx) => requestToAnswer(ctx, deps),
    requireOpen: assertCorrectionRequestAnswered,
    fields: {reason: correctionReason},
    version: ({version}) => version,
    page: (_, t) => ({above: [{label: t('entry.owner.inbox'), href: correctionRequestsPath}]}),
    run: (tx, {id}, {reason}, {version}) => reopenCorrectionRequest(tx, id, reason, version),
  })
  form('answer', {
    path: `${correctionRequestsPath}/:id/answer`,
    load: (ctx: Ctx) => requestToAnswer(ctx, deps),
    fields: correctionAnswerFields,
    version: ({version}) => version,
    page: (row, t) => ({
      title: t('entry.owner.answerTitle', {name: fullName(row)}),
      above: [{label: t('entry.owner.inbox'), href: correctionRequestsPath}],
      lead: `${formatFileSectionName(row.about, t)}${t('layout.colon')}${row.request}`,
      verb: t('entry.owner.answerSubmit'),
    }),
    requireVersion: true,
    run: (tx, {id}, input, {version}) => answerCorrectionRequest(tx, id, {...input, version}),
    flash: 'entry.owner.saidAnswered',
  })
}

async function showOwner(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await requireOwnFile(ctx, deps)
  const {caller} = ctx.state
  const t = translatorFor(ctx)
  if ((await countUnreadHrRequestReplies(deps.db, row.id, deps.clock.now())) > 0)
    await recordReadAccess(deps, caller, async (tx) =>
      tx.record({...buildHrRepliesMarkedReadEvent(row.id), unitId: row.unitId}),
    )
  const certified = await findLatestFileCertification(deps.db, row.id)
  const above = unitsAbove(await unitDirectory(deps.db), row.unitId)
  const looks = await listPersonnelFileAccesses(deps.db, row.id, above, caller.actor.accountId, maxShownItems)
  const roles = await loadRolesEverGranted(
    deps.db,
    looks.flatMap(({accountId}) => accountId ?? []),
  )
  const requests = await listCorrectionRequests(deps.db, caller.ability, row.id, maxShownItems)
  const model = {
    row,
    certified,
    changes: certified ? await countFileChangesSince(deps.db, row.id, certified.certifiedAt) : 0,
    looks: looks.map(({at, type, accountId}) => ({
      at,
      what: t(`event.${type}`),
      who: (roles.get(accountId ?? '') ?? []).map((role) => t(`role.${role}`)).join(', ') || t('entry.owner.somebody'),
    })),
    requests: await itemsOf(ctx, deps, requests),
    panels: certificatesPanel(
      await listVisibleCertificatesOfOfficial(deps.db, caller.ability, row),
      caller,
      row,
      ctx.state.lang,
    ),
  }
  show(ctx, deps, 'personnel/owner/show', fileOwnerPage(model, t))
}

function unitsAbove(directory: UnitDirectory, unitId: string): string[] {
  const above: string[] = []
  for (let unit = directory.get(unitId); unit && !above.includes(unit.id); unit = directory.get(unit.parentId ?? ''))
    above.push(unit.id)
  return above.length > 0 ? above : [unitId]
}

async function itemsOf(ctx: Ctx, deps: Deps, rows: readonly CorrectionRequestRow[]) {
  const t = translatorFor(ctx)
  const files = await listFileViewsByRecord(deps, 'CorrectionRequest', pluckIds(rows), t)
  const {ability} = ctx.state.caller
  const waiting = rows.filter(({state}) => state === 'waiting')
  const existing = await filterValidEntryIds(
    deps.db,
    waiting.flatMap(({entryId}) => entryId ?? []),
  )
  return rows.map((row) => {
    const answers = can(ability, 'answer', 'CorrectionRequest', {id: row.officialId, unitId: row.unitId})
    const gone = row.entryId !== null && !existing.has(row.entryId)
    return buildCorrectionRequestItem(row, {files: files.get(row.id) ?? [], answers, gone}, t)
  })
}

async function loadInbox(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'answer', 'CorrectionRequest')) throw notFound()
  const rows = await listCorrectionRequests(deps.db, ability, null, maxShownItems)
  return correctionRequestsPage(await itemsOf(ctx, deps, rows), translatorFor(ctx))
}

async function requestToAnswer(ctx: Ctx, deps: Deps): Promise<CorrectionRequestRow> {
  const {ability, actor} = ctx.state.caller
  const row = orNotFound(await findCorrectionRequest(deps.db, ability, idParam(ctx)))
  if (can(ability, 'answer', 'CorrectionRequest', {id: row.officialId, unitId: row.unitId})) return row
  throw row.officialId === actor.officialId ? forbidden('official.file.ownFile') : forbidden()
}
