import {can, canSome, type Deps, type Translate} from '#core'
import {forbidden, notFound, orNotFound} from '#lib'
import {buildUploadSuccessMessage, filesOfRecord, readFileName, readWholeFile} from '#services/files'
import {loadTimeline} from '#services/history'
import {fullName} from '#thai'
import {
  type Ctx,
  callout,
  correctionReason,
  field,
  formGroup,
  idParam,
  parseQueryParams,
  type Routes,
  show,
  toUntranslatedOptions,
  translatorFor,
} from '#web'
import {requiredChoice} from '#web/fields'
import {findMergedOrVoidedFileRedirect} from '../../duplicate/file-links.ts'
import {buildExistingFilesNotice} from '../../duplicate/namesake.ts'
import {withDerivedEducationLabel} from '../../entry/education.ts'
import {officialsByIds} from '../../order/order.store.ts'
import {appointNewcomerPath} from '../../order/order.ts'
import {acceptRequestAfterCorrection} from '../../owner/owner.actions.ts'
import {buildCorrectionRequestReply, loadCorrectionRequestPrefill} from '../../owner/request-answer.ts'
import {unitDirectory} from '../../unit/unit-directory.ts'
import {
  collectSectionFields,
  describePositionVacancyEffect,
  fillOmittedFileSectionFields,
  listFieldsOutsideFileSections,
  listFileSectionsToEdit,
  newOfficialPage,
  newOfficialSections,
  officialCorrectionPage,
  officialCorrectionSections,
  officialUnitOptions,
  readOfficialForm,
  toOfficialFormValues,
} from '../change/index.ts'
import {withdrawDatedRow} from '../dated-withdrawal.actions.ts'
import {withdrawFutureDatedChange} from '../forthcoming/index.ts'
import {parseAsOfDateParams} from '../moment/moment.page.ts'
import {assertCanCorrectOfficial, correctOfficial, createOfficial, revealNationalId} from '../official.actions.ts'
import {civilServant, officialPath, officialsPath} from '../official.ts'
import {listWithdrawableDatedRows, officialHistoryKinds} from '../official-correction.ts'
import {findVisibleOfficial, loadOfficialDatedRows} from '../official-file.store.ts'
import type {OfficialRow} from '../official-row.ts'
import {atWorkStatus, departureStatuses} from '../official-status.ts'
import {loadOverseers} from '../overseer.store.ts'
import {reclassifyOfficialDeparture} from '../reclassification.actions.ts'
import {
  attachDocuments,
  changeDocumentKind,
  removeDocument,
  removePhoto,
  replacePhoto,
  requirePersonnelDocument,
} from './documents.actions.ts'
import {personnelDocumentFields} from './documents.page.ts'
import {isPhoto, officialDocumentSubject} from './documents.ts'
import {officialPage, type PersonnelFileExtras, personnelFileAsOfPage} from './file.page.ts'
import {readMaskedNationalId, readOfficialFile, readOfficialSummary} from './read-file.ts'
import {recordPersonnelFileView} from './viewing.actions.ts'

const officialRoutePath = `${officialsPath}/:id`
const fileView = 'personnel/official/show'

/** The pages of one official. Register them after those of the list, because `:id` matches any word. */
export function officialFileRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'official'})('new', {
    path: `${officialsPath}/new`,
    postTo: officialsPath,
    load(ctx: Ctx) {
      if (!canSome(ctx.state.caller.ability, 'create', 'Official')) throw forbidden()
    },
    fields: collectSectionFields(newOfficialSections),
    widgets: async (_, __, ctx) => ({unitId: {options: officialUnitOptions(await contextOf(ctx, deps), null)}}),
    async values(_, ctx) {
      const units = officialUnitOptions(await contextOf(ctx, deps), null)
      return {
        sex: '',
        personnelType: civilServant,
        status: atWorkStatus,
        unitId: units.length === 1 ? units[0]?.value : '',
      }
    },
    view: 'personnel/official/form',
    async model(_, shown, ctx) {
      const page = newOfficialPage(ctx.state.lang, shown)
      const {values} = readOfficialForm(shown.state.values ?? {}, deps.clock.today(), true)
      const known = await buildExistingFilesNotice(deps, ctx.state.caller.ability, values, translatorFor(ctx))
      const {ability} = ctx.state.caller
      const hint =
        canSome(ability, 'draft', 'Order') && !shown.state.values ? buildAppointmentHint(translatorFor(ctx)) : null
      return {...page, refused: page.refused ?? known ?? hint}
    },
    run: (tx, _, __, {ctx}) => createOfficial(tx, deps.keys, ctx.state.body),
    redirect: officialPath,
    flash: 'official.said.created',
    created: true,
  })
  router.get(officialRoutePath, async (ctx) => {
    const {ability} = ctx.state.caller
    const id = idParam(ctx)
    const row = await findVisibleOfficial(deps.db, ability, id)
    if (row) return showFile(ctx, deps, row)
    const moved = orNotFound(await findMergedOrVoidedFileRedirect(deps.db, ability, id))
    ctx.status = 303
    ctx.redirect(moved + ctx.search)
  })

  const form = formGroup<OfficialRow>(router, deps, {
    messages: 'official',
    flashOf: (name) => `official.said.${name}`,
    load: (ctx) => requireOfficial(ctx, deps),
    back: ({id}) => officialPath(id),
  })
  const withDegree = async (row: OfficialRow) => (await withDerivedEducationLabel(deps.db, [row]))[0] ?? row
  form('corrected', {
    path: `${officialRoutePath}/correction`,
    async load(ctx: Ctx) {
      const row = await withDegree(await officialToCorrect(ctx, deps))
      if (ctx.method === 'POST')
        fillOmittedFileSectionFields(
          ctx.state.body,
          listFileSectionsToEdit(parseQueryParams(ctx).card),
          toOfficialFormValues(row, ctx.state.lang),
        )
      return row
    },
    fields: collectSectionFields(officialCorrectionSections),
    widgets: async (row, _, ctx, {values, problems}) => ({
      unitId: {options: officialUnitOptions(await contextOf(ctx, deps), row.unitId)},
      ...Object.fromEntries(
        listFieldsOutsideFileSections(listFileSectionsToEdit(parseQueryParams(ctx).card, problems)).map((name) => [
          name,
          null,
        ]),
      ),
      // The order number field appears only after validation has asked for an order and explained why.
      orderNumber: values?.orderNumber || problems.some(({field}) => field === 'orderNumber') ? {} : null,
    }),
    values: (row, ctx) => toOfficialFormValues(row, ctx.state.lang),
    suggest: async (row, ctx) => (await loadCorrectionRequestPrefill(ctx, deps, row.id))?.values,
    version: (row) => row.version,
    merges: true,
    follows: describePositionVacancyEffect,
    view: 'personnel/official/form',
    async model(row, shown, ctx) {
      const {caller, lang} = ctx.state
      await recordPersonnelFileView(deps, caller, row)
      const history = shown.state.refused ? await loadTimeline(deps, caller, 'Official', row.id, lang) : null
      const meanwhile = history?.events.find(({tone}) => tone === 'neutral') ?? null
      const asks = await loadCorrectionRequestPrefill(ctx, deps, row.id)
      const cards = listFileSectionsToEdit(parseQueryParams(ctx).card, shown.state.problems)
      const context = {
        ...(await contextOf(ctx, deps)),
        maskedId: readMaskedNationalId(deps, row),
        meanwhile,
        asks,
        cards,
      }
      return officialCorrectionPage(row, context, shown)
    },
    async run(tx, {id}, _, {ctx}) {
      await correctOfficial(tx, deps.keys, id, ctx.state.body)
      return acceptRequestAfterCorrection(tx, id, buildCorrectionRequestReply(ctx))
    },
    flash: (answers) => (answers ? 'entry.owner.saidCorrected' : 'official.said.corrected'),
  })
  form('revealed', {
    postTo: `${officialRoutePath}/revelation`,
    run: (tx, {id}) => revealNationalId(tx, deps.keys, id),
    // this is the only page that shows the national id
    respond: (revealed, row, ctx) => showFile(ctx, deps, row, {revealed}),
  })
  form('withdrawn', {
    postTo: `${officialRoutePath}/forthcoming/:row/withdrawal`,
    run: (tx, {id}, _, {param}) => withdrawFutureDatedChange(tx, id, param('row')),
  })
  form('mistake', {
    path: `${officialRoutePath}/changes/:row/withdrawal`,
    load: (ctx: Ctx) => officialToCorrect(ctx, deps),
    fields: {reason: correctionReason},
    page: (row) => ({above: [{label: fullName(row), href: officialPath(row.id)}], grave: true}),
    async follows(db, {id}, t) {
      const rows = await loadOfficialDatedRows(db, id)
      const row = (await officialsByIds(db, [id])).get(id)
      const offices = row ? (await loadOverseers(db, deps.clock.today())).now(row).map(({key}) => t(key)) : []
      const changes = officialHistoryKinds.map((kind) => ({
        label: t(`official.dated.${kind}`),
        value:
          listWithdrawableDatedRows(rows[kind])
            .map(({validFrom}) => t('personnel.mistake.on', {day: validFrom ?? ''}))
            .join(', ') || null,
      }))
      return [...changes, {label: t('official.overseer.offices'), value: offices.join(', ') || null}]
    },
    run: (tx, {id}, {reason}, {param}) => withdrawDatedRow(tx, id, param('row'), reason),
    flash: 'official.form.mistake.said',
  })
  form('reclassification', {
    path: `${officialRoutePath}/changes/:row/reclassification`,
    load: (ctx: Ctx) => officialToCorrect(ctx, deps),
    fields: {
      status: field.custom(
        {kind: 'radios', options: toUntranslatedOptions(departureStatuses)},
        requiredChoice(departureStatuses),
      ),
      reason: correctionReason,
    },
    page: (row) => ({above: [{label: fullName(row), href: officialPath(row.id)}]}),
    run: (tx, {id}, input, {param}) => reclassifyOfficialDeparture(tx, id, param('row'), input),
    flash: 'official.form.reclassification.said',
  })
  form('attached', {
    path: `${officialRoutePath}/documents`,
    fields: personnelDocumentFields,
    view: fileView,
    model: (row, {state}, ctx) => filePage(ctx, deps, row, {upload: state}),
    run: (tx, {id}, input) => attachDocuments(tx, deps, id, input),
    flash: (attached) => buildUploadSuccessMessage('official.said.attached', attached),
  })
  form('removed', {
    postTo: `${officialRoutePath}/documents/:file/removal`,
    run: (tx, {id}, _, {param}) => removeDocument(tx, id, param('file')),
  })
  documentRoutes(router, deps)
}

/**
 * Loads the official named in the URL.
 * @throws Refusal `not-found` if the user may not see the official
 */
async function requireOfficial(ctx: Ctx, deps: Deps): Promise<OfficialRow> {
  return orNotFound(await findVisibleOfficial(deps.db, ctx.state.caller.ability, idParam(ctx)))
}

async function officialToCorrect(ctx: Ctx, deps: Deps): Promise<OfficialRow> {
  const row = await requireOfficial(ctx, deps)
  assertCanCorrectOfficial(ctx.state.caller, row)
  return row
}

/** Points HR from the form for a new file to the appointment order, which opens a newcomer's file itself. */
const buildAppointmentHint = (t: Translate) => ({
  ...callout('info', t('newcomer.hint')),
  items: [{text: t('newcomer.form.draft.title'), href: appointNewcomerPath}],
})

const showFile = async (ctx: Ctx, deps: Deps, row: OfficialRow, shown: PersonnelFileExtras = {}) =>
  show(ctx, deps, fileView, await filePage(ctx, deps, row, shown))

async function filePage(ctx: Ctx, deps: Deps, row: OfficialRow, shown: PersonnelFileExtras) {
  const {caller, lang} = ctx.state
  const reader = {caller, lang, today: deps.clock.today()}
  const params = parseAsOfDateParams(parseQueryParams(ctx), reader.today)
  const {moment} = params
  const pageOf = async () =>
    moment
      ? personnelFileAsOfPage(await readOfficialSummary(deps, caller, row, moment.asOf), moment, reader, params)
      : officialPage(await readOfficialFile(deps, caller, row, lang), reader, params, shown)
  const [page] = await Promise.all([pageOf(), recordPersonnelFileView(deps, caller, row)])
  return page
}

async function contextOf(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  const directory = await unitDirectory(deps.db)
  return {ability, directory, lang: ctx.state.lang, today: deps.clock.today()}
}

/**
 * Routes for an official's photo and for changing a document's type. Documents are uploaded on the personnel file's
 * page.
 */
function documentRoutes(router: Routes, deps: Deps): void {
  // The photo is not served through `/files`: more users may see it than the documents, and displaying it is not logged
  // as a download.
  router.get(`${officialRoutePath}/photo`, async (ctx) => {
    const row = await requireOfficial(ctx, deps)
    const photo = (await filesOfRecord(deps.db, officialDocumentSubject, row.id)).findLast(isPhoto)
    if (!photo || !can(ctx.state.caller.ability, 'read', 'Official', row, 'photo')) throw notFound()
    ctx.body = Buffer.from(await readWholeFile(deps, photo.id))
    ctx.type = photo.mediaType
  })
  const form = formGroup<OfficialRow>(router, deps, {
    messages: 'official',
    load: (ctx) => officialToCorrect(ctx, deps),
    above: (row) => [{label: fullName(row), href: officialPath(row.id)}],
  })
  form('photo', {
    path: `${officialRoutePath}/photo/change`,
    fields: {photo: field.file({accept: 'image/*', help: true})},
    view: 'personnel/official/photo',
    run: (tx, {id}, {photo}) => replacePhoto(tx, deps, id, photo),
  })
  form('photoRemoval', {postTo: `${officialRoutePath}/photo/removal`, run: (tx, {id}) => removePhoto(tx, id)})
  const addressed = ({id}: OfficialRow, ctx: Ctx) => requirePersonnelDocument(deps, id, String(ctx.params.file))
  form('documentKind', {
    path: `${officialRoutePath}/documents/:file/kind`,
    fields: {kind: personnelDocumentFields.kind},
    lead: async (row, _, ctx) => ({name: readFileName(deps, await addressed(row, ctx))}),
    values: async (row, ctx) => ({kind: (await addressed(row, ctx)).category}),
    run: (tx, {id}, {kind}, {param}) => changeDocumentKind(tx, id, param('file'), kind),
    redirect: (_, {id}) => `${officialPath(id)}#documents`,
  })
}
