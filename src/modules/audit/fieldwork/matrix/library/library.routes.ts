import {can, canSome, type Deps, type Translate} from '#core'
import {forbidden, notFound} from '#lib'
import {type Ctx, confirmButton, formGroup, loadById, type PageReader, queryOf, type Routes, readerOf, show} from '#web'
import {ownAuditUnit} from '../../../own-unit.ts'
import {workTabs} from '../../engagement/work-tabs.ts'
import {checkControl, templateFields} from '../matrix.fields.ts'
import {withSubject} from '../matrix.ts'
import {textsShown} from '../matrix-text.ts'
import type {MatrixTemplateTable} from '../tables.ts'
import {addTemplate, changeTemplate, withdrawTemplate} from './library.actions.ts'
import {libraryOf, templates} from './library.store.ts'
import {type LibraryRow, type libraryFrom, libraryPath, startingRows, templatePath} from './library.ts'

const subjectPath = (subject: string): string => withSubject(libraryPath, subject)

/** Builds the library page: the list of subjects, and the entries of the selected subject, by default the first. */
function libraryPage(library: ReturnType<typeof libraryFrom>, wanted: string | undefined, reader: PageReader) {
  const {ability, t} = reader
  const {inUse, withdrawn} = library
  const bySubject = Map.groupBy([...inUse, ...withdrawn], ({subject}) => subject)
  const subject = wanted !== undefined && bySubject.has(wanted) ? wanted : (inUse[0]?.subject ?? '')
  const canEdit = canSome(ability, 'edit', 'MatrixTemplate')
  return {
    title: t('matrix.library.title'),
    ...workTabs('matrixLibrary', ability, t),
    lead: t('matrix.library.lead', {count: inUse.length}),
    add: canEdit ? withSubject(`${libraryPath}/new`, subject) : null,
    subject,
    subjects: [...bySubject].map(([name, some]) => ({
      label: name,
      note: t('matrix.library.rows', {count: some.filter(({own}) => own?.withdrawn !== 1).length}),
      href: subjectPath(name),
      current: name === subject,
    })),
    items: (bySubject.get(subject) ?? []).map((row) => itemOf(row, canEdit, reader)),
    total: inUse.length,
  }
}

function itemOf(row: LibraryRow, canEditAny: boolean, {ability, t}: PageReader) {
  const {id, own} = row
  const canEdit = own ? can(ability, 'edit', 'MatrixTemplate', own) : canEditAny
  const origin = own ? (own.withdrawn === 1 ? 'withdrawn' : 'own') : 'starting'
  return {
    id,
    ...textsShown(row, t),
    origin: {label: t(`matrix.library.${origin}`), tone: origin === 'own' ? 'info' : 'neutral'},
    edit: canEdit ? (own ? `${templatePath(id)}/edit` : `${libraryPath}/new?like=${id}`) : null,
    turn: canEdit && own ? turn(own, t) : null,
  }
}

function turn({id, risk, withdrawn}: MatrixTemplateTable, t: Translate) {
  const verb = withdrawn === 1 ? 'restoration' : 'withdrawal'
  const labels = {label: t(`programme.${verb}.label`), what: t(`programme.${verb}.what`, {subject: risk})}
  return confirmButton({action: `${templatePath(id)}/${verb}`, ...labels}, t)
}

const one = templatePath(':id')

/** The library of risks and controls, by subject. */
export function matrixLibraryRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {
    messages: 'matrix',
    above: (_, t) => [{label: t('matrix.library.title'), href: libraryPath}],
  })
  const templateForm = {
    fields: templateFields,
    async widgets(_: unknown, _t: Translate, ctx: Ctx) {
      const {inUse} = await libraryOf(deps.db, ctx.state.caller.ability, null)
      return {subject: {suggestions: [...new Set(inUse.map(({subject}) => subject))]}}
    },
    check: checkControl,
  }
  const ofTemplate = {
    load: loadById(deps, templates, 'edit'),
    redirect: (_: unknown, {id}: {id: string}) => templatePath(id),
  }
  router.get(libraryPath, (ctx) => showLibrary(ctx, deps))
  form('newTemplate', {
    path: `${libraryPath}/new`,
    postTo: libraryPath,
    load(ctx) {
      if (!canSome(ctx.state.caller.ability, 'edit', 'MatrixTemplate')) throw forbidden()
      // The `like` parameter is the id of a starter entry that the unit is adapting.
      const {like, subject = ''} = queryOf(ctx)
      return startingRows().find(({id}) => id === like) ?? {subject}
    },
    requireOpen: (_, {state}) => ownAuditUnit(deps.db, state.caller.ability, 'edit', 'MatrixTemplate'),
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
      addTemplate(tx, (await ownAuditUnit(tx.db, tx.ability, 'edit', 'MatrixTemplate')).id, input),
    redirect: templatePath,
    flash: 'programme.said.templateAdded',
    created: true,
  })
  router.get(one, (ctx) => showLibrary(ctx, deps))
  form('editTemplate', {
    path: `${one}/edit`,
    postTo: one,
    ...ofTemplate,
    ...templateForm,
    merges: true,
    values: (row) => row,
    version: (row) => row.version,
    page: ({subject}) => ({back: subjectPath(subject)}),
    run: (tx, {id}, input, {version}) => changeTemplate(tx, id, {...input, version}),
    flash: 'programme.said.templateChanged',
  })
  form('withdraw', {
    postTo: `${one}/withdrawal`,
    ...ofTemplate,
    run: (tx, {id}) => withdrawTemplate(tx, id, true),
    flash: 'programme.said.withdrawn',
  })
  form('restore', {
    postTo: `${one}/restoration`,
    ...ofTemplate,
    run: (tx, {id}) => withdrawTemplate(tx, id, false),
    flash: 'programme.said.restored',
  })
}

/** Shows the library. If the URL names an entry, the page opens at that entry's subject. */
async function showLibrary(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'MatrixTemplate')) throw notFound()
  const {subject} = ctx.params.id === undefined ? queryOf(ctx) : await loadById(deps, templates, 'read')(ctx)
  const page = libraryPage(await libraryOf(deps.db, ability, null), subject, readerOf(ctx, deps))
  show(ctx, deps, 'audit/matrix/library', page)
}
