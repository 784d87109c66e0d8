import {can, canSome, type Deps} from '#core'
import {forbidden, notFound, orNotFound} from '#lib'
import {attachedFlash, fileName, filesOfRecord, wholeFile} from '#services/files'
import {timelineFor} from '#services/history'
import {fullName} from '#thai'
import {
  type Ctx,
  correctionReason,
  field,
  formGroup,
  idParam,
  plainOptions,
  queryOf,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {choice} from '#web/fields'
import {pathOfFormer} from '../../duplicate/file-links.ts'
import {knownFilesNotice} from '../../duplicate/namesake.ts'
import {withEducation} from '../../entry/education.ts'
import {officialsByIds} from '../../order/order.store.ts'
import {answerOf, asksOf} from '../../owner/asks-answered.ts'
import {answerByCorrection} from '../../owner/owner.actions.ts'
import {unitDirectory} from '../../unit/unit-directory.ts'
import {
  cardsToShow,
  completeBody,
  correctionPage,
  correctionSections,
  fieldsOf,
  fieldsOutside,
  newOfficialPage,
  newSections,
  readOfficialForm,
  readPostHolding,
  storedValues,
  unitChoices,
} from '../change/index.ts'
import {withdrawDated} from '../dated-withdrawal.actions.ts'
import {withdraw} from '../forthcoming/index.ts'
import {readMoment} from '../moment/moment.page.ts'
import {correctOfficial, createOfficial, requireCorrect, revealNationalId} from '../official.actions.ts'
import {civilServant, officialPath, officialsPath} from '../official.ts'
import {datedKinds, pastChanges} from '../official-correction.ts'
import {datedRowsOf, visibleOfficial} from '../official-file.store.ts'
import type {OfficialRow} from '../official-row.ts'
import {atWork, exits} from '../official-status.ts'
import {overseersIn} from '../overseer.store.ts'
import {reclassifyExit} from '../reclassification.actions.ts'
import {
  attachDocuments,
  changeDocumentKind,
  documentOf,
  removeDocument,
  removePhoto,
  replacePhoto,
} from './documents.actions.ts'
import {documentFields} from './documents.page.ts'
import {documentSubject, isPhoto} from './documents.ts'
import {officialPage, officialPageThen, type Shown} from './file.page.ts'
import {maskedIdOf, readOfficialFile, readOfficialSummary} from './read-file.ts'
import {noteFileViewed} from './viewing.actions.ts'

const one = `${officialsPath}/:id`
const fileView = 'personnel/official/show'

/** The pages of one official. Register them after those of the list, because `:id` matches any word. */
export function officialFileRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'official'})('new', {
    path: `${officialsPath}/new`,
    postTo: officialsPath,
    load(ctx: Ctx) {
      if (!canSome(ctx.state.caller.ability, 'create', 'Official')) throw forbidden()
    },
    fields: fieldsOf(newSections),
    widgets: async (_, __, ctx) => ({unitId: {options: unitChoices(await contextOf(ctx, deps), null)}}),
    async values(_, ctx) {
      const units = unitChoices(await contextOf(ctx, deps), null)
      return {sex: '', personnelType: civilServant, status: atWork, unitId: units.length === 1 ? units[0]?.value : ''}
    },
    view: 'personnel/official/form',
    async model(_, shown, ctx) {
      const page = newOfficialPage(ctx.state.lang, shown)
      const {values} = readOfficialForm(shown.state.values ?? {}, deps.clock.today(), true)
      const known = await knownFilesNotice(deps, ctx.state.caller.ability, values, translatorFor(ctx))
      return {...page, refused: page.refused ?? known}
    },
    run: (tx, _, __, {ctx}) => createOfficial(tx, deps.keys, ctx.state.body),
    redirect: officialPath,
    flash: 'official.said.created',
    created: true,
  })
  router.get(one, async (ctx) => {
    const {ability} = ctx.state.caller
    const id = idParam(ctx)
    const row = await visibleOfficial(deps.db, ability, id)
    if (row) return showFile(ctx, deps, row)
    const moved = orNotFound(await pathOfFormer(deps.db, ability, id))
    ctx.status = 303
    ctx.redirect(moved + ctx.search)
  })

  const form = formGroup<OfficialRow>(router, deps, {
    messages: 'official',
    flashOf: (name) => `official.said.${name}`,
    load: (ctx) => officialOf(ctx, deps),
    back: ({id}) => officialPath(id),
  })
  const withDegree = async (row: OfficialRow) => (await withEducation(deps.db, [row]))[0] ?? row
  form('corrected', {
    path: `${one}/correction`,
    async load(ctx: Ctx) {
      const row = await withDegree(await officialToCorrect(ctx, deps))
      if (ctx.method === 'POST')
        completeBody(ctx.state.body, cardsToShow(queryOf(ctx).card), storedValues(row, ctx.state.lang))
      return row
    },
    fields: fieldsOf(correctionSections),
    widgets: async (row, _, ctx, {values, problems}) => ({
      unitId: {options: unitChoices(await contextOf(ctx, deps), row.unitId)},
      ...Object.fromEntries(fieldsOutside(cardsToShow(queryOf(ctx).card, problems)).map((name) => [name, null])),
      // The order number field appears only after validation has asked for an order and explained why.
      orderNumber: values?.orderNumber || problems.some(({field}) => field === 'orderNumber') ? {} : null,
    }),
    values: (row, ctx) => storedValues(row, ctx.state.lang),
    suggest: async (row, ctx) => (await asksOf(ctx, deps, row.id))?.values,
    version: (row) => row.version,
    merges: true,
    follows: readPostHolding,
    view: 'personnel/official/form',
    async model(row, shown, ctx) {
      const {caller, lang} = ctx.state
      await noteFileViewed(deps, caller, row)
      const history = shown.state.refused ? await timelineFor(deps, caller, 'Official', row.id, lang) : null
      const meanwhile = history?.events.find(({tone}) => tone === 'neutral') ?? null
      const asks = await asksOf(ctx, deps, row.id)
      const cards = cardsToShow(queryOf(ctx).card, shown.state.problems)
      const context = {...(await contextOf(ctx, deps)), maskedId: maskedIdOf(deps, row), meanwhile, asks, cards}
      return correctionPage(row, context, shown)
    },
    async run(tx, {id}, _, {ctx}) {
      await correctOfficial(tx, deps.keys, id, ctx.state.body)
      return answerByCorrection(tx, id, answerOf(ctx))
    },
    flash: (answers) => (answers ? 'entry.owner.saidCorrected' : 'official.said.corrected'),
  })
  form('revealed', {
    postTo: `${one}/revelation`,
    run: (tx, {id}) => revealNationalId(tx, deps.keys, id),
    // this is the only page that shows the national id
    respond: (revealed, row, ctx) => showFile(ctx, deps, row, {revealed}),
  })
  form('withdrawn', {
    postTo: `${one}/forthcoming/:row/withdrawal`,
    run: (tx, {id}, _, {param}) => withdraw(tx, id, param('row')),
  })
  form('mistake', {
    path: `${one}/changes/:row/withdrawal`,
    load: (ctx: Ctx) => officialToCorrect(ctx, deps),
    fields: {reason: correctionReason},
    page: (row) => ({above: [{label: fullName(row), href: officialPath(row.id)}], grave: true}),
    async follows(db, {id}, t) {
      const rows = await datedRowsOf(db, id)
      const row = (await officialsByIds(db, [id])).get(id)
      const offices = row ? (await overseersIn(db, deps.clock.today())).now(row).map(({key}) => t(key)) : []
      const changes = datedKinds.map((kind) => ({
        label: t(`official.dated.${kind}`),
        value:
          pastChanges(rows[kind])
            .map(({validFrom}) => t('personnel.mistake.on', {day: validFrom ?? ''}))
            .join(', ') || null,
      }))
      return [...changes, {label: t('official.overseer.offices'), value: offices.join(', ') || null}]
    },
    run: (tx, {id}, {reason}, {param}) => withdrawDated(tx, id, param('row'), reason),
    flash: 'official.form.mistake.said',
  })
  form('reclassification', {
    path: `${one}/changes/:row/reclassification`,
    load: (ctx: Ctx) => officialToCorrect(ctx, deps),
    fields: {
      status: field.custom({kind: 'radios', options: plainOptions(exits)}, choice(exits)),
      reason: correctionReason,
    },
    page: (row) => ({above: [{label: fullName(row), href: officialPath(row.id)}]}),
    run: (tx, {id}, input, {param}) => reclassifyExit(tx, id, param('row'), input),
    flash: 'official.form.reclassification.said',
  })
  form('attached', {
    path: `${one}/documents`,
    fields: documentFields,
    view: fileView,
    model: (row, {state}, ctx) => filePage(ctx, deps, row, {upload: state}),
    run: (tx, {id}, input) => attachDocuments(tx, deps, id, input),
    flash: (attached) => attachedFlash('official.said.attached', attached),
  })
  form('removed', {
    postTo: `${one}/documents/:file/removal`,
    run: (tx, {id}, _, {param}) => removeDocument(tx, id, param('file')),
  })
  documentRoutes(router, deps)
}

/**
 * Loads the official named in the URL.
 * @throws Refusal `not-found` if the user may not see the official
 */
async function officialOf(ctx: Ctx, deps: Deps): Promise<OfficialRow> {
  return orNotFound(await visibleOfficial(deps.db, ctx.state.caller.ability, idParam(ctx)))
}

async function officialToCorrect(ctx: Ctx, deps: Deps): Promise<OfficialRow> {
  const row = await officialOf(ctx, deps)
  requireCorrect(ctx.state.caller, row)
  return row
}

const showFile = async (ctx: Ctx, deps: Deps, row: OfficialRow, shown: Shown = {}) =>
  show(ctx, deps, fileView, await filePage(ctx, deps, row, shown))

async function filePage(ctx: Ctx, deps: Deps, row: OfficialRow, shown: Shown) {
  const {caller, lang} = ctx.state
  const reader = {caller, lang, today: deps.clock.today()}
  const params = readMoment(queryOf(ctx), reader.today)
  const {moment} = params
  const pageOf = async () =>
    moment
      ? officialPageThen(await readOfficialSummary(deps, caller, row, moment.asOf), moment, reader, params)
      : officialPage(await readOfficialFile(deps, caller, row, lang), reader, params, shown)
  const [page] = await Promise.all([pageOf(), noteFileViewed(deps, caller, row)])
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
  router.get(`${one}/photo`, async (ctx) => {
    const row = await officialOf(ctx, deps)
    const photo = (await filesOfRecord(deps.db, documentSubject, row.id)).findLast(isPhoto)
    if (!photo || !can(ctx.state.caller.ability, 'read', 'Official', row, 'photo')) throw notFound()
    ctx.body = Buffer.from(await wholeFile(deps, photo.id))
    ctx.type = photo.mediaType
  })
  const form = formGroup<OfficialRow>(router, deps, {
    messages: 'official',
    load: (ctx) => officialToCorrect(ctx, deps),
    above: (row) => [{label: fullName(row), href: officialPath(row.id)}],
  })
  form('photo', {
    path: `${one}/photo/change`,
    fields: {photo: field.file({accept: 'image/*', help: true})},
    view: 'personnel/official/photo',
    run: (tx, {id}, {photo}) => replacePhoto(tx, deps, id, photo),
  })
  form('photoRemoval', {postTo: `${one}/photo/removal`, run: (tx, {id}) => removePhoto(tx, id)})
  const addressed = ({id}: OfficialRow, ctx: Ctx) => documentOf(deps, id, String(ctx.params.file))
  form('documentKind', {
    path: `${one}/documents/:file/kind`,
    fields: {kind: documentFields.kind},
    lead: async (row, _, ctx) => ({name: fileName(deps, await addressed(row, ctx))}),
    values: async (row, ctx) => ({kind: (await addressed(row, ctx)).category}),
    run: (tx, {id}, {kind}, {param}) => changeDocumentKind(tx, id, param('file'), kind),
    redirect: (_, {id}) => `${officialPath(id)}#documents`,
  })
}
