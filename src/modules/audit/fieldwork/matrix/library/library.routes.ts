import {can, canSome, type Deps, type Translate} from '#core'
import {forbidden, notFound} from '#lib'
import {
  type Ctx,
  confirmButton,
  createRecordByIdLoader,
  formGroup,
  getPageViewerContext,
  type PageViewerContext,
  parseQueryParams,
  type Routes,
  show,
} from '#web'
import {requireOwnAuditUnit} from '../../../own-unit.ts'
import {fieldworkTabs} from '../../engagement/work-tabs.ts'
import {matrixTemplateFields, validateControlDetails} from '../matrix.fields.ts'
import {withSubjectQuery} from '../matrix.ts'
import {formatMatrixRowTexts} from '../matrix-text.ts'
import type {MatrixTemplateTable} from '../tables.ts'
import {addMatrixTemplate, changeMatrixTemplate, setMatrixTemplateWithdrawn} from './library.actions.ts'
import {loadMatrixLibrary, matrixTemplates} from './library.store.ts'
import {
  type buildMatrixLibrary,
  loadBuiltInRiskControls,
  type MatrixLibraryEntry,
  matrixLibraryPath,
  matrixTemplatePath,
} from './library.ts'

const subjectPath = (subject: string): string => withSubjectQuery(matrixLibraryPath, subject)

/** Builds the library page: the list of subjects, and the entries of the selected subject, by default the first. */
function libraryPage(
  library: ReturnType<typeof buildMatrixLibrary>,
  wanted: string | undefined,
  reader: PageViewerContext,
) {
  const {ability, t} = reader
  const {inUse, withdrawn} = library
  const bySubject = Map.groupBy([...inUse, ...withdrawn], ({subject}) => subject)
  const subject = wanted !== undefined && bySubject.has(wanted) ? wanted : (inUse[0]?.subject ?? '')
  const canEdit = canSome(ability, 'edit', 'MatrixTemplate')
  return {
    title: t('matrix.library.title'),
    ...fieldworkTabs('matrixLibrary', ability, t),
    lead: t('matrix.library.lead', {count: inUse.length}),
    add: canEdit ? withSubjectQuery(`${matrixLibraryPath}/new`, subject) : null,
    subject,
    subjects: [...bySubject].map(([name, some]) => ({
      label: name,
      note: t('matrix.library.rows', {count: some.filter(({own}) => own?.withdrawn !== 1).length}),
      href: subjectPath(name),
      current: name === subject,
    })),
    items: (bySubject.get(subject) ?? []).map((row) => buildEntryRow(row, canEdit, reader)),
    total: inUse.length,
  }
}

function buildEntryRow(row: MatrixLibraryEntry, canEditAny: boolean, {ability, t}: PageViewerContext) {
  const {id, own} = row
  const canEdit = own ? can(ability, 'edit', 'MatrixTemplate', own) : canEditAny
  const origin = own ? (own.withdrawn === 1 ? 'withdrawn' : 'own') : 'starting'
  return {
    id,
    ...formatMatrixRowTexts(row, t),
    origin: {label: t(`matrix.library.${origin}`), tone: origin === 'own' ? 'info' : 'neutral'},
    edit: canEdit ? (own ? `${matrixTemplatePath(id)}/edit` : `${matrixLibraryPath}/new?like=${id}`) : null,
    turn: canEdit && own ? withdrawOrRestoreButton(own, t) : null,
  }
}

function withdrawOrRestoreButton({id, risk, withdrawn}: MatrixTemplateTable, t: Translate) {
  const verb = withdrawn === 1 ? 'restoration' : 'withdrawal'
  const labels = {label: t(`programme.${verb}.label`), what: t(`programme.${verb}.what`, {subject: risk})}
  return confirmButton({action: `${matrixTemplatePath(id)}/${verb}`, ...labels}, t)
}

const templateRoute = matrixTemplatePath(':id')

/** The library of risks and controls, by subject. */
export function matrixLibraryRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {
    messages: 'matrix',
    above: (_, t) => [{label: t('matrix.library.title'), href: matrixLibraryPath}],
  })
  const templateForm = {
    fields: matrixTemplateFields,
    async widgets(_: unknown, _t: Translate, ctx: Ctx) {
      const {inUse} = await loadMatrixLibrary(deps.db, ctx.state.caller.ability, null)
      return {subject: {suggestions: [...new Set(inUse.map(({subject}) => subject))]}}
    },
    check: validateControlDetails,
  }
  const ofTemplate = {
    load: createRecordByIdLoader(deps, matrixTemplates, 'edit'),
    redirect: (_: unknown, {id}: {id: string}) => matrixTemplatePath(id),
  }
  router.get(matrixLibraryPath, (ctx) => showLibrary(ctx, deps))
  form('newTemplate', {
    path: `${matrixLibraryPath}/new`,
    postTo: matrixLibraryPath,
    load(ctx) {
      if (!canSome(ctx.state.caller.ability, 'edit', 'MatrixTemplate')) throw forbidden()
      // The `like` query parameter is the id of a built-in library entry. That entry prefills the form, so that the
      // audit unit can save its own version.
      const {like, subject = ''} = parseQueryParams(ctx)
      return loadBuiltInRiskControls().find(({id}) => id === like) ?? {subject}
    },
    requireOpen: (_, {state}) => requireOwnAuditUnit(deps.db, state.caller.ability, 'edit', 'MatrixTemplate'),
    ...templateForm,
    values: (start) => start,
    page: (start, t) => ({
      back: subjectPath(start.subject),
      ...('risk' in start && {
        title: t('matrix.form.adaptTemplate.title'),
        lead: t('matrix.form.adaptTemplate.lead'),
        verb: t('matrix.form.adaptTemplate.submit'),
      }),
    }),
    run: async (tx, _, input) =>
      addMatrixTemplate(tx, (await requireOwnAuditUnit(tx.db, tx.ability, 'edit', 'MatrixTemplate')).id, input),
    redirect: matrixTemplatePath,
    flash: 'programme.said.templateAdded',
    created: true,
  })
  router.get(templateRoute, (ctx) => showLibrary(ctx, deps))
  form('editTemplate', {
    path: `${templateRoute}/edit`,
    postTo: templateRoute,
    ...ofTemplate,
    ...templateForm,
    merges: true,
    values: (row) => row,
    version: (row) => row.version,
    page: ({subject}) => ({back: subjectPath(subject)}),
    run: (tx, {id}, input, {version}) => changeMatrixTemplate(tx, id, {...input, version}),
    flash: 'programme.said.templateChanged',
  })
  form('withdraw', {
    postTo: `${templateRoute}/withdrawal`,
    ...ofTemplate,
    run: (tx, {id}) => setMatrixTemplateWithdrawn(tx, id, true),
    flash: 'programme.said.withdrawn',
  })
  form('restore', {
    postTo: `${templateRoute}/restoration`,
    ...ofTemplate,
    run: (tx, {id}) => setMatrixTemplateWithdrawn(tx, id, false),
    flash: 'programme.said.restored',
  })
}

/** Shows the library. If the URL names an entry, the page opens at that entry's subject. */
async function showLibrary(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'MatrixTemplate')) throw notFound()
  const {subject} =
    ctx.params.id === undefined
      ? parseQueryParams(ctx)
      : await createRecordByIdLoader(deps, matrixTemplates, 'read')(ctx)
  const page = libraryPage(await loadMatrixLibrary(deps.db, ability, null), subject, getPageViewerContext(ctx, deps))
  show(ctx, deps, 'audit/matrix/library', page)
}
